import type { ChatClient } from '../../client/chat-client.js';
import type { ChatModel } from '../../client/chat-model.js';
import { printable } from '../../client/display-text/printable.js';
import { InteractionClient } from '../../client/rpc/interaction-client.js';
import { ReminderClient, reminderTag } from '../../client/rpc/reminder-client.js';
import { ScheduledClient } from '../../client/rpc/scheduled-client.js';
import { LiveList, type ListChange } from '../../client/state/live-list.js';
import { describe } from '../panels/account/sessions-panel.js';
import type { Look } from '../render/row.js';

export type ListNoticesDependencies = {
  readonly client: ChatClient;
  readonly model: ChatModel;
  /** Whether this device may have encryption keys. */
  readonly hasKeys: () => Promise<boolean>;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

type ListNotice<T> = {
  readonly load: (signal: AbortSignal) => Promise<readonly T[]>;
  readonly changed: ListChange;
  readonly keyOf: (item: T) => string;
  /** Called when the list has items that it did not have before, with the last of these. */
  readonly announce: (added: T, all: readonly T[]) => void;
};

/** Announces new devices, requests for approval, unsent scheduled messages, due reminders and replies from bots, until `stop` aborts. */
export function startListNotices(
  { client, model, say, hasKeys }: ListNoticesDependencies,
  stop: AbortSignal,
): void {
  const follow = <T>({ load, changed, keyOf, announce }: ListNotice<T>): void => {
    let known = new Set<string>();
    const onItems = (items: readonly T[]) => {
      const added = items.findLast((item) => !known.has(keyOf(item)));
      known = new Set(items.map(keyOf));
      if (added !== undefined) announce(added, items);
    };
    new LiveList(load, { signal: stop, onItems }).start(model, changed);
  };
  follow({
    // One at a time: the next device is announced once this one is confirmed or signed out.
    load: async (signal) =>
      (await client.listSessions({ signal })).filter(({ isNew, current }) => isNew && !current).slice(0, 1),
    changed: 'devicesChanged',
    keyOf: ({ id }) => id,
    announce: (session) => say(`New sign-in: ${describe(session)}. Not you? Ctrl-O, then d.`, 'bad'),
  });
  follow({
    load: async (signal) => {
      if (!(await hasKeys().catch(() => false))) return [];
      const { EncryptionClient } = await import('../../client/encryption/encryption-client.js');
      const { devices } = await EncryptionClient.of(client).overview({ signal });
      return devices.filter(({ requestTime, isCurrent }) => requestTime && !isCurrent);
    },
    changed: 'encryptionChanged',
    keyOf: ({ deviceId, requestTime }) => `${deviceId} ${requestTime}`,
    announce: () => say('A new device is asking for your encryption keys. Press Ctrl-O, then x.'),
  });
  follow({
    load: async (signal) =>
      (await ScheduledClient.of(client).list({ signal })).filter(({ refusal }) => refusal),
    changed: 'scheduledChanged',
    keyOf: ({ id }) => id,
    announce: (_, { length }) => {
      const what = length === 1 ? 'A scheduled message was' : `${length} scheduled messages were`;
      say(`${what} not sent. To review, press Ctrl-O, then l.`, 'bad');
    },
  });
  follow({
    load: async (signal) => (await ReminderClient.of(client).list({ signal })).filter(({ due }) => due),
    changed: 'remindersChanged',
    keyOf: reminderTag,
    announce: (_, { length }) =>
      say(`${length === 1 ? 'A reminder is' : `${length} reminders are`} due. Press Ctrl-O, then e.`),
  });
  follow({
    load: async (signal) => InteractionClient.of(client).listEphemeral({ signal }),
    changed: 'ephemeralChanged',
    // A bot can replace the text of a reply.
    keyOf: ({ id, text }) => `${id} ${text}`,
    announce: ({ bot, text }) =>
      say(printable(`Only visible to you (Ctrl-O, then b): ${bot}: ${text.slice(0, 200)}`)),
  });
}
