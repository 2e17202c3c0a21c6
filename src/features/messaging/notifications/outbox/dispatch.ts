import type { Core } from '../../../../chat/chat-host.js';
import type { DeliveryMethod, DeliveryResult } from '../../../../model/content/urgent-timeline.js';
import type { PushPayload } from '../../../../model/push-payload.js';
import { withReadBarrier } from '../../../../storage/kv/read-barrier.js';
import type { Email } from '../email/mail-service.js';
import { readMailBox } from '../email/mail-store.js';
import type { MailBoxRecord } from '../email/mail-tables.js';
import type { Mailer } from '../email/mailer.js';
import type { DevicePush, PushDevice } from '../push/device-push.js';
import type { PushServices } from '../push/push-service.js';
import { isQuiet } from '../quiet-hours/is-quiet.js';
import { allOf, type Attempts, type Destination, type ResultListener, type SendOutcome } from './attempts.js';
import { hashOf } from './deliveries.js';
import { notificationKinds, ruleOf } from './kinds.js';
import type { SendQueues } from './send-queues.js';

/** `cause`: the mail server's response to a failed attempt. */
export type PersonResult = {
  readonly accountId: string;
  readonly method: DeliveryMethod;
  readonly result: DeliveryResult;
  readonly cause: string;
};

export type People = {
  readonly accountIds: readonly string[];
  /** False during the person's quiet hours. Default: no exception for a message applies to them. */
  readonly mayRing?: (accountId: string) => Promise<boolean>;
  /** These people get nothing, but have the results that they would have had. That keeps a block private. */
  readonly muted?: ReadonlySet<string>;
  /** Called for each person as soon as a result is known. Must not throw. */
  readonly onResult?: (result: PersonResult) => void;
};

export type PushContent = {
  /** Seconds for which a push service keeps the notification. */
  readonly lifetime: number;
  readonly payload: (to: PushDevice) => PushPayload | Promise<PushPayload>;
  /** Default: all devices. */
  readonly only?: (to: PushDevice) => boolean;
  /** Gets the people whose devices are about to be notified. */
  readonly before?: (accountIds: readonly string[]) => Promise<void>;
};

/** Called when it is the person's turn, which can take minutes. Undefined: the email is no longer needed. */
export type EmailContent = (
  to: MailBoxRecord & { readonly id: string },
  accountId: string,
) => Email | undefined | Promise<Email | undefined>;

export type DispatchDependencies = Pick<Core, 'context' | 'live'> & {
  readonly devicePush: DevicePush;
  readonly pushServices: PushServices | undefined;
  readonly mailer: Mailer;
};

type Dependencies = DispatchDependencies & { readonly queues: SendQueues; readonly signal: AbortSignal };

/**
 * Sends a notification to people. Each method leaves out the deliveries that have ended or aren't due, so a notification
 * just names everybody again for a retry. Methods throw only if the store fails.
 */
export class Dispatch {
  constructor(
    private readonly dependencies: Dependencies,
    private readonly attempts: Attempts,
    private readonly mayContinue: () => boolean,
  ) {}

  /** Aborted when the node closes. */
  get signal(): AbortSignal {
    return this.dependencies.signal;
  }

  /** Whether a provider has accepted the notification for anybody, now or earlier. */
  get isReached(): boolean {
    return this.attempts.isReached;
  }

  /** False once the person's result for this method is final. */
  isOpen(accountId: string, method: DeliveryMethod): boolean {
    return this.attempts.isOpen(accountId, method);
  }

  /** Ask before each part of a long job. True: this node closes or its turn has ended, so the rest is left to another node. */
  stopsEarly(): boolean {
    if (this.mayContinue()) return false;
    this.attempts.isPostponed = true;
    return true;
  }

  /** Sends nothing, because an open app rings by itself. Reveals no more than presence does. */
  async app(people: People): Promise<void> {
    for (const accountId of await this.dependencies.live.connected(people.accountIds))
      if (!people.muted?.has(accountId) && (await this.mayRing(people, accountId)))
        this.attempts.settle(accountId, 'app', 'accepted', listenerOf(people, accountId, 'app'));
  }

  async push(people: People, { lifetime, payload, before, only = () => true }: PushContent): Promise<void> {
    const { devicePush, queues } = this.dependencies;
    const { kind, id } = this.attempts.subject;
    const { urgency } = notificationKinds[kind];
    const options = { lifetime, urgent: urgency !== 'ordinary', skipsBackoff: urgency === 'page' };
    const destinationOf = (to: PushDevice): Destination => ({
      name: to.sessionId,
      async send() {
        const content = await payload(to);
        const outcome = await queues.push(id, to.endpoint, async () => devicePush.send(to, content, options));
        if (typeof outcome === 'string') return { result: outcome === 'accepted' ? outcome : 'refused' };
        return { result: 'failed', retryAfter: options.skipsBackoff ? 0 : outcome };
      },
    });
    const find = async (accountId: string): Promise<Found> => {
      const devices = (await devicePush.devices(accountId)).filter(only);
      return devices.length > 0 ? devices.map(destinationOf) : 'noDevice';
    };
    await this.toPeople(people, 'push', find, before);
  }

  /** Takes a notification off these people's devices, except browsers that punish a push which shows nothing. */
  async withdraw(accountIds: readonly string[], payload: PushPayload, lifetime: number): Promise<void> {
    const only = ({ endpoint }: PushDevice): boolean =>
      this.dependencies.pushServices?.mayWithdraw(endpoint) === true;
    await this.push({ accountIds }, { lifetime, only, payload: () => payload });
  }

  async email(people: People, content: EmailContent): Promise<void> {
    const { context, mailer, queues } = this.dependencies;
    const { kind, id } = this.attempts.subject;
    const send = async (accountId: string): Promise<SendOutcome | undefined> => {
      if (this.stopsEarly()) return undefined;
      // The address can have changed while the email was queued.
      const box = await readMailBox(context.store, accountId);
      const email = box && (await content({ ...box, id: hashOf(`${id} ${accountId}`) }, accountId));
      if (!email) return undefined;
      const { result, answer } = await mailer.send(email);
      const cause = answer.replaceAll(email.to, '…');
      return { result: result === 'accepted' || result === 'refused' ? result : 'failed', cause };
    };
    const find = async (accountId: string): Promise<Found> => {
      if (!(await readMailBox(context.store, accountId))) return 'noAddress';
      const queued = async () =>
        queues.email(kind, id, async () => withReadBarrier(async () => send(accountId)));
      return [{ name: '', send: queued }];
    };
    if (mailer.isAvailable) await this.toPeople(people, 'email', find);
    else
      for (const accountId of people.accountIds)
        this.attempts.settle(accountId, 'email', 'noMailServer', listenerOf(people, accountId, 'email'));
  }

  /** For the methods of other features. `find`: a person's destinations, or the result if there are none. */
  async toPeople(
    people: People,
    method: DeliveryMethod,
    find: (accountId: string) => Found | Promise<Found>,
    before?: PushContent['before'],
  ): Promise<void> {
    const { attempts } = this;
    const { quietHours } = ruleOf(attempts.subject.kind, method);
    const plan = async (
      accountId: string,
    ): Promise<{ readonly accountId: string; readonly found: Found }> => {
      const isHeld = quietHours !== 'ignored' && !(await this.mayRing(people, accountId));
      const found = isHeld ? 'quietHours' : await find(accountId);
      return {
        accountId,
        found: typeof found !== 'string' && people.muted?.has(accountId) ? 'accepted' : found,
      };
    };
    const open = people.accountIds.filter((accountId) => attempts.isOpen(accountId, method));
    const [plans] = await Promise.all([Promise.all(open.map(plan)), attempts.load()]);
    await before?.(plans.flatMap(({ accountId, found }) => (typeof found === 'string' ? [] : accountId)));
    await allOf(
      plans.map(async ({ accountId, found }) => {
        const onResult = listenerOf(people, accountId, method);
        if (typeof found !== 'string') await attempts.deliver(accountId, method, found, onResult);
        else if (found === 'quietHours' && quietHours === 'delay') attempts.isPostponed = true;
        else attempts.settle(accountId, method, found, onResult);
      }),
    );
  }

  async toHook(hookId: string, send: Destination['send'], onResult: ResultListener): Promise<void> {
    await this.attempts.deliver(hookId, 'hook', [{ name: '', send }], onResult);
  }

  private async mayRing({ mayRing }: People, accountId: string): Promise<boolean> {
    const { kind } = this.attempts.subject;
    const occasion = {
      isUrgent: notificationKinds[kind].urgency === 'page',
      isEscalation: kind === 'urgent-notice',
    };
    return mayRing ? mayRing(accountId) : !(await isQuiet(this.dependencies.context, accountId, occasion));
  }
}

type Found = readonly Destination[] | DeliveryResult;

function listenerOf({ onResult }: People, accountId: string, method: DeliveryMethod): ResultListener {
  return (result, cause) => onResult?.({ accountId, method, result, cause });
}
