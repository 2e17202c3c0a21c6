import { onlyGroupOf, reaches } from '../context/reach.js';
import type { Key } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { records } from '../records/records.js';
import { readRange } from '../store-access/read-all.js';
import type { EventBody } from '../context/types.js';
import type { Accesses } from '../membership/access.js';
import { readEntryPages } from '../membership/conversation-entries.js';
import { readOwnDirects } from '../membership/own-directs.js';
import { readOwnGroups } from '../membership/own-groups.js';
import { scheduledKeys } from '../records/scheduled-records.js';
import { drillKeys } from '../store-keys/drill-keys.js';
import { emojiKeys } from '../store-keys/emoji-keys.js';
import { folderKeys } from '../store-keys/folder-keys.js';
import { interactionKeys } from '../store-keys/interaction-keys.js';
import { keys } from '../store-keys/keys.js';
import { noticeKeys } from '../store-keys/notice-keys.js';
import { reminderKeys } from '../store-keys/reminder-keys.js';
import type { Feed } from './feed.js';
import type { Subscriber } from './subscriber.js';

// Finds what a subscriber has missed.

type Dependencies = { readonly context: ChatContext; readonly feed: Feed; readonly accesses: Accesses };

/**
 * The events for the user's own lists, such as blocks and drafts. `changed`: revision of the last change; 0:
 * never.
 */
export async function changedLists(
  { context }: Pick<Dependencies, 'context'>,
  { caller, personal }: Subscriber,
) {
  const { accountId } = caller;
  const homeId = onlyGroupOf(caller);
  const lists: { readonly body: EventBody; readonly key: Key }[] = [
    { body: { type: 'blocksChanged' }, key: keys.blocking(accountId) },
  ];
  if (personal) {
    lists.push({ body: { type: 'draftsChanged' }, key: keys.drafting(accountId) });
    lists.push({ body: { type: 'savedChanged' }, key: keys.saving(accountId) });
    lists.push({ body: { type: 'scheduledChanged' }, key: scheduledKeys.count(accountId) });
    lists.push({ body: { type: 'stickersChanged' }, key: keys.stickerHead(accountId) });
    lists.push({ body: { type: 'remindersChanged' }, key: reminderKeys.head(accountId) });
    lists.push({ body: { type: 'noticesChanged' }, key: noticeKeys.head(accountId) });
    lists.push({ body: { type: 'ephemeralChanged' }, key: interactionKeys.replyHead(accountId) });
    if (homeId === undefined)
      lists.push({ body: { type: 'pressesChanged' }, key: interactionKeys.pressHead(accountId) });
    lists.push({ body: { type: 'emojiChanged' }, key: emojiKeys.head() });
    lists.push({ body: { type: 'foldersChanged' }, key: folderKeys.head(accountId) });
    lists.push({ body: { type: 'devicesChanged' }, key: keys.devices(accountId) });
    lists.push({ body: { type: 'quietChanged' }, key: keys.quiet(accountId) });
    lists.push({ body: { type: 'keywordsChanged' }, key: keys.keywords(accountId) });
    lists.push({ body: { type: 'securityChanged' }, key: keys.factors(accountId) });
    lists.push({ body: { type: 'preferencesChanged' }, key: keys.preferences(accountId) });
  }
  const { results } = await context.store.read([
    ...lists.map(({ key }) => ({ key })),
    ...(personal ? [drillKeys.drills()] : []),
  ]);
  // A drill's row changes once its people are listed.
  const bodies: readonly EventBody[] = [...lists.map(({ body }) => body), { type: 'drillChanged' }];
  const changes = bodies.map((body, i) => ({
    body,
    changed: Math.max(0, ...(results[i] ?? []).map(({ revision }) => revision)),
  }));
  if (personal && homeId !== undefined) {
    const presses = await readRange(context.store, interactionKeys.presses(accountId));
    const atHome = presses.filter(({ value }) => records.press.decode(value).conversationId === homeId);
    const changed = Math.max(0, ...atHome.map(({ revision }) => revision));
    changes.push({ body: { type: 'pressesChanged' }, changed });
  }
  return changes;
}

/** Registers the subscriber for the changes of all its conversations. */
export async function joinAll({ context, feed }: Dependencies, subscriber: Subscriber): Promise<void> {
  const { accountId } = subscriber.caller;
  if (subscriber.starts.direct !== undefined) {
    for await (const { ids } of readEntryPages(context.store, keys.entries(accountId))) {
      for (const id of ids) feed.join(id, subscriber);
    }
  }
  if (!subscriber.groups) return;
  for await (const { ids } of readEntryPages(context.store, keys.groupEntries(accountId))) {
    // Deliver nothing yet: `readOwn` checks next whether the account is still a member.
    for (const id of ids) feed.join(id, subscriber, { revision: 0, readable: [] });
  }
}

/** The user's conversations with the revision of the last change in each, as of `revision` or later. */
export async function readOwn({ context, feed, accesses }: Dependencies, subscriber: Subscriber) {
  const { accountId } = subscriber.caller;
  const found: { readonly id: string; readonly newest: number }[] = [];
  let since: number | undefined;
  if (subscriber.starts.direct !== undefined) {
    const { conversations, revision } = await readOwnDirects(context.store, accountId);
    since = revision;
    for (const { id, state, revision: entry } of conversations) {
      found.push({ id, newest: Math.max(state.info.revision, state.head.revision, entry) });
    }
  }
  if (subscriber.groups) {
    const { groups, former, revision } = await readOwnGroups(context.store, accesses, accountId);
    since ??= revision;
    for (const { id, access, revision: entry } of groups) {
      const { memberRevision, readable, member } = access;
      feed.join(id, subscriber, {
        revision: memberRevision,
        readable,
        number: member.number,
        moderates: member.role !== 'member',
      });
      found.push({ id, newest: Math.max(access.memberRevision, access.headRevision, entry) });
    }
    for (const { id, revision: left } of former) {
      feed.leave(id, subscriber, revision);
      found.push({ id, newest: left });
    }
  }
  return { conversations: found.filter(({ id }) => reaches(subscriber.caller, id)), revision: since ?? 0 };
}
