import type {
  PendingUrgent,
  UrgentDetails,
  UrgentReach,
  UrgentRecipient,
  UrgentTarget,
} from '../../model/content/urgent.js';
import { quietEffect } from '../../model/quiet-hours.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller, Message } from '../context/types.js';
import { quietRules } from '../notifications/quiet-hours/quiet-periods.js';
import type { PresenceTracker } from '../presence/presence-tracker.js';
import type { PushSubscriptionRecord } from '../records/push-records.js';
import { records } from '../records/records.js';
import { readRecord } from '../store-access/optimistic.js';
import { readRange } from '../store-access/read-all.js';
import { keys } from '../store-keys/keys.js';
import { pushKeys } from '../store-keys/push-keys.js';
import type { UrgentMessages } from '../urgent/urgent-messages.js';

const maxDevices = 10;

export type PushDevice = PushSubscriptionRecord & Pick<Caller, 'accountId' | 'sessionId'>;

/** Whether and where an urgent message can reach a person. */
export class Reachability {
  constructor(
    private readonly context: ChatContext,
    private readonly urgent: UrgentMessages,
    private readonly live: PresenceTracker,
    private readonly hasPush: boolean,
  ) {}

  /** Tells the sender each recipient's reach. */
  async details(caller: Caller, target: UrgentTarget): Promise<UrgentDetails> {
    const { message, ...details } = await this.urgent.get(caller, target);
    if (message.senderId !== caller.accountId || details.urgent.state !== 'open') return details;
    const ids = details.recipients.map(({ accountId }) => accountId);
    const online = new Set(await this.live.online(caller, ids, ids.length));
    const reachOf = async (id: string): Promise<UrgentReach> => {
      if (!(await this.mayRing(id, message))) return 'quietHours';
      if ((await this.devices(id)).length > 0) return 'push';
      return online.has(id) ? 'connected' : 'noDevice';
    };
    const recipients: UrgentRecipient[] = [];
    for (const one of details.recipients) recipients.push({ ...one, reach: await reachOf(one.accountId) });
    return { ...details, recipients };
  }

  async pending(caller: Caller): Promise<readonly PendingUrgent[]> {
    const messages = await this.urgent.listPending(caller);
    return Promise.all(
      messages.map(async (message) => ({ message, mayRing: await this.mayRing(caller.accountId, message) })),
    );
  }

  /** Unlike other messages, an urgent one rings once the quiet hours are over. */
  async mayRing(accountId: string, message: Message): Promise<boolean> {
    const { store } = this.context;
    const quiet = (await readRecord(store, keys.quiet(accountId), records.quiet))?.record;
    if (!quiet || quiet.urgent === true) return true;
    const now = this.context.now();
    const username =
      (await readRecord(store, keys.profile(accountId), records.profile))?.record.username ?? '';
    const rules = quietRules(quiet, now, now, message.conversationId);
    return quietEffect(rules, { ...message, editTime: now }, { username, now }) !== 'silent';
  }

  /** The newest subscriptions whose logins are valid. */
  async devices(accountId: string): Promise<readonly PushDevice[]> {
    if (!this.hasPush) return [];
    const { store, now } = this.context;
    const devices: PushDevice[] = [];
    for (const { key, value } of await readRange(store, pushKeys.subscriptionsOf(accountId))) {
      const sessionId = String(decodeKey(key).at(-1));
      const session = await readRecord(store, keys.session(accountId, sessionId), records.session);
      if (session && session.record.expireTime > now())
        devices.push({ ...records.pushSubscription.decode(value), accountId, sessionId });
    }
    return devices.sort((a, b) => b.createTime - a.createTime).slice(0, maxDevices);
  }
}
