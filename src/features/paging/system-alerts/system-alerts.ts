import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import type { ConditionDelivery } from '../../../model/content/condition-delivery.js';
import { clientIdPattern } from '../../../model/limits.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { readMailBox } from '../../messaging/notifications/email/mail-store.js';
import type { DevicePush } from '../../messaging/notifications/push/device-push.js';
import type { ContactMethods } from '../contact-methods/contact-methods.js';
import { AlertChannel, type Person } from './alert-channel.js';
import { readDelivery } from './alert-delivery.js';
import { AlertJob, type AlertJobOptions } from './alert-job.js';
import { AlertPosts, isOpen, isRowOf } from './alert-posts.js';
import { isAboutChannel, type Condition } from './health.js';
import type { Alerts } from '../alerts/alerts.js';

/** `push` and `email`: whether the person can be notified that way. */
export type AlertRecipient = Person & {
  readonly push: boolean;
  readonly email: boolean;
  readonly contact: boolean;
};

type Dependencies = { readonly alerts: Alerts } & Pick<
  Core,
  'context' | 'changes' | 'handles' | 'members' | 'writers'
> & {
    readonly contactMethods: ContactMethods;
    readonly devicePush: DevicePush;
    readonly mailer: Mailer;
    readonly isMyTurn: () => boolean;
  };

/** The private channel in which Holdfast tells owners and admins about its own problems (docs/admin/monitoring.md). */
export class SystemAlerts {
  /** Undefined without health conditions. */
  readonly job: AlertJob | undefined;
  private readonly channel: AlertChannel;
  private readonly posts: AlertPosts;

  constructor(
    private readonly parts: Dependencies,
    health: AlertJobOptions | undefined,
  ) {
    this.channel = new AlertChannel(parts);
    this.posts = new AlertPosts(parts);
    const { channel, posts } = this;
    const reachesAnyone = async (): Promise<boolean> =>
      (await this.recipients()).some(({ push, email, contact }) => push || email || contact);
    this.job =
      health &&
      new AlertJob(
        { context: parts.context, isMyTurn: parts.isMyTurn, channel, posts, reachesAnyone },
        health,
      );
  }

  /** The channel's own failures, for the list of health conditions. */
  get conditions(): readonly Condition[] {
    return this.job?.conditions ?? [];
  }

  /** The channel's ID, if it exists. Checks no permission. */
  async find(): Promise<string | undefined> {
    return this.channel.find();
  }

  /** The progress of the alert about each of these conditions. Checks no permission. */
  async deliveries(conditions: readonly Pick<Condition, 'id' | 'nodeId'>[]): Promise<ConditionDelivery[]> {
    const [groupId = '', rows] = await Promise.all([this.channel.find(), this.posts.rows()]);
    return Promise.all(
      conditions.map(async (condition) => {
        const post = rows.find((row) => isOpen(row) && isRowOf(row, condition))?.record;
        return isAboutChannel(condition)
          ? 'undelivered'
          : readDelivery(this.parts.context.store, groupId, post);
      }),
    );
  }

  /** Creates the channel if needed, and returns its ID. Throws ADMINISTRATORS_ONLY or SYSTEM_CHANNEL_NO_OWNER. */
  async open(actor: Actor): Promise<string> {
    await requireAdministrator(this.parts.context.store, actor);
    return this.channel.provide();
  }

  /** The channel's members who can sign in, even before it exists. Checks no permission. */
  async recipients(): Promise<readonly AlertRecipient[]> {
    const { context, contactMethods, devicePush, mailer } = this.parts;
    const staff = await this.channel.staff();
    const ids = staff.map(({ accountId }) => accountId);
    const [suspended, withMethod] = await Promise.all([
      readSuspensions(context.store, ids),
      contactMethods.withMethod(ids),
    ]);
    return Promise.all(
      staff
        .filter(({ accountId }) => !suspended.has(accountId))
        .map(async (person) => ({
          ...person,
          push: (await devicePush.devices(person.accountId)).length > 0,
          email: mailer.isAvailable && (await readMailBox(context.store, person.accountId)) !== undefined,
          contact: withMethod.has(person.accountId),
        })),
    );
  }

  /** Pages as a critical condition does, once for each `clientMessageId`. Throws as `open` does. */
  async test(actor: Actor, clientMessageId: string): Promise<{ conversationId: string; seq: number }> {
    const staff = await requireAdministrator(this.parts.context.store, actor);
    if (!clientIdPattern.test(clientMessageId)) throw new ChatError('CLIENT_MESSAGE_ID_INVALID');
    const conversationId = await this.channel.provide();
    const requester = actor.kind === 'account' ? staff.nameOf(actor.accountId) : 'The server operator';
    return { conversationId, seq: await this.posts.test(conversationId, clientMessageId, requester) };
  }
}
