import type {
  UrgentDetails,
  UrgentReach,
  UrgentRecipient,
  UrgentTarget,
} from '../../model/content/urgent.js';
import type { PendingUrgent } from '../../model/types.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Caller, Message } from '../../chat/context/types.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import { mayRing } from '../notifications/quiet-hours/may-ring.js';
import type { PresenceTracker } from '../../chat/presence/presence-tracker.js';
import type { UrgentMessages } from '../../chat/urgent/urgent-messages.js';

/** Whether and where an urgent message can reach a person. */
export class Reachability {
  constructor(
    private readonly context: ChatContext,
    private readonly urgent: UrgentMessages,
    private readonly live: PresenceTracker,
    private readonly devicePush: DevicePush,
  ) {}

  /** Tells the sender and the channel's owners each recipient's reach. */
  async details(caller: Caller, target: UrgentTarget): Promise<UrgentDetails> {
    const { message, seesDeliveries, ...details } = await this.urgent.get(caller, target);
    if (!seesDeliveries || details.urgent.state !== 'open') return details;
    const reachOf = async (id: string): Promise<UrgentReach> => {
      if (!(await this.mayRing(id, message))) return 'quietHours';
      if ((await this.devicePush.devices(id)).length > 0) return 'push';
      // Reveals no more than the person's presence does.
      const [presence] = await this.live.presence(caller, [id]);
      return presence === 'offline' ? 'noDevice' : 'connected';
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

  async mayRing(accountId: string, message: Message): Promise<boolean> {
    return mayRing(this.context, accountId, message);
  }
}
