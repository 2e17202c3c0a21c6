import type { PushPayload } from '../../model/push-payload.js';
import { reminderTag } from '../../model/reminder.js';
import type { Reminder } from '../../model/reminder.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import { lruCache } from '../concurrency/lru-cache.js';
import type { ChatContext } from '../context/chat-context.js';
import { records } from '../records/records.js';
import { isSuspended } from '../service/suspension.js';
import { readRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';
import { pushKeys } from '../store-keys/push-keys.js';
import { pushContent } from './push/push-content.js';
import type { PushKeyPair, PushServices } from './push/push-service.js';

/** Seconds for which a push service keeps a reminder. */
const lifetime = 24 * 3_600;

/** Pushes a due reminder to a person's devices. The person has chosen the time, so muting and quiet hours do not apply. */
export class ReminderPush {
  /** Keeps the retries for one device from reaching the others. */
  private readonly sent = lruCache<string, string>(10_000);

  constructor(
    private readonly context: ChatContext,
    private readonly services: PushServices,
    private readonly keyPair: () => Promise<PushKeyPair>,
  ) {}

  /** False if a device has to be tried again. */
  async send(accountId: string, reminder: Reminder): Promise<boolean> {
    const { store } = this.context;
    const [entries = []] = (await store.read([pushKeys.subscriptionsOf(accountId)])).results;
    if (entries.length === 0 || (await isSuspended(store, accountId))) return true;
    const pair = await this.keyPair();
    const subject = reminderTag(reminder);
    const outcomes = await Promise.all(
      entries.map(async ({ key, value }) => {
        const sessionId = String(decodeKey(key).at(-1));
        const id = `${sessionId} ${subject} ${reminder.remindTime}`;
        if (
          this.sent.get(id) !== undefined ||
          !(await readRecord(store, keys.session(accountId, sessionId), records.session))
        )
          return true;
        const to = records.pushSubscription.decode(value);
        if (this.services.pause(to.endpoint) > 0) return false;
        const text = JSON.stringify(payloadOf(reminder, to.withText));
        const outcome = await this.services.send(to, { text, subject, urgent: true, lifetime }, pair);
        if (typeof outcome === 'number') return false;
        this.sent.set(id, outcome);
        return true;
      }),
    );
    return outcomes.every(Boolean);
  }
}

function payloadOf(reminder: Reminder, withText: boolean): PushPayload {
  const { conversationId, seq, remindTime, message } = reminder;
  return {
    id: reminderTag(reminder),
    seq: remindTime,
    reminder: { conversationId, seq },
    ...(message?.threadSeq !== undefined && { thread: message.threadSeq }),
    // Workers of 0.3 show this as the title.
    sender: 'Reminder',
    ...(message && !message.deleted && pushContent(message, withText)),
  };
}
