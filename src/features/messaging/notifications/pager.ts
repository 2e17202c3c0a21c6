import { createHash } from 'node:crypto';
import type { Core } from '../../../chat/chat-host.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { DeliveryMethod, DeliveryResult } from '../../../model/content/urgent-timeline.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { Email } from './email/mail-service.js';
import type { Mailer } from './email/mailer.js';
import { readMailBox } from './email/mail-store.js';
import type { MailBoxRecord } from './email/mail-tables.js';
import type { DevicePush, PushDevice } from './push/device-push.js';
import type { PushServices } from './push/push-service.js';

/** Requests of one round to one service at a time, so that a large round queues no other behind it. */
const maxPushes = 64;
const maxEmails = 3;

/** Milliseconds before each retry of a method. After the last retry, the method is given up. */
export const retryDelays: readonly number[] = [1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 60_000, 120_000];

export type PageResult = {
  readonly accountId: string;
  readonly method: DeliveryMethod;
  readonly result: DeliveryResult;
};

/** One round of notifications that must wake people: an attempt of an urgent message, or a drill. */
export type PageRound = {
  /** The same for each retry, on each node. */
  readonly id: string;
  readonly accountIds: readonly string[];
  /** False during the person's quiet hours. */
  readonly mayRing: (accountId: string) => Promise<boolean>;
  /** These people get nothing, but have the results that they would have had. That keeps a block private. */
  readonly muted?: ReadonlySet<string>;
  /** Called for each person as soon as the result is known. Must not throw. */
  readonly onResult: (result: PageResult) => void;
};

export type PushContent = {
  /** Seconds for which a push service keeps the notification. */
  readonly lifetime: number;
  readonly payload: (to: PushDevice) => Promise<PushPayload>;
  /** Default: all devices. */
  readonly only?: (to: PushDevice) => boolean;
  /** Gets the people whose devices are about to be notified. */
  readonly before?: (accountIds: readonly string[]) => Promise<void>;
};

/** Called when it is the person's turn. Undefined: the email is no longer needed. */
export type EmailContent = (
  accountId: string,
  to: MailBoxRecord & { readonly id: string },
) => Promise<Email | undefined>;

type Dependencies = Pick<Core, 'context' | 'live'> & {
  readonly devicePush: DevicePush;
  readonly pushServices: PushServices | undefined;
  readonly mailer: Mailer;
};

/** Pages people by one method at a time. Methods return false if something needs a retry, and throw only if the store fails. */
export class Pager {
  /** Keeps a retry from reaching the people who have the round already. */
  private readonly settled = lruCache<string, DeliveryResult>(50_000);

  constructor(private readonly parts: Dependencies) {}

  /** Sends nothing, because an open app rings by itself. Reveals no more than presence does. */
  async app({ accountIds, mayRing, muted, onResult }: PageRound): Promise<boolean> {
    for (const accountId of await this.parts.live.connected(accountIds))
      if (!muted?.has(accountId) && (await mayRing(accountId)))
        onResult({ accountId, method: 'app', result: 'accepted' });
    return true;
  }

  /** A person's result is the best one among their devices. */
  async push(
    round: PageRound,
    { lifetime, payload, before, only = () => true }: PushContent,
  ): Promise<boolean> {
    const { devicePush } = this.parts;
    const people = await Promise.all(
      round.accountIds.map(async (accountId) => ({
        accountId,
        isMuted: round.muted?.has(accountId) === true,
        devices: (await round.mayRing(accountId))
          ? (await devicePush.devices(accountId)).filter(only)
          : undefined,
      })),
    );
    await before?.(people.flatMap((one) => (one.devices?.length && !one.isMuted ? one.accountId : [])));
    const services = new Map<string, Semaphore>();
    const send = async (to: PushDevice): Promise<DeliveryResult> => {
      const { origin } = new URL(to.endpoint);
      const slots = services.get(origin) ?? new Semaphore(maxPushes);
      services.set(origin, slots);
      const content = await payload(to);
      const options = { urgent: true, lifetime, skipsBackoff: true };
      const outcome = await slots.run(async () => devicePush.send(to, content, options));
      return typeof outcome === 'number' ? 'failed' : outcome === 'accepted' ? outcome : 'refused';
    };
    return allDone(
      people.map(async ({ accountId, isMuted, devices }) => {
        const report = (result: DeliveryResult): void =>
          round.onResult({ accountId, method: 'push', result });
        if (!devices?.length || isMuted) {
          report(!devices ? 'quietHours' : devices.length === 0 ? 'noDevice' : 'accepted');
          return true;
        }
        const results: DeliveryResult[] = [];
        const isDone = await allDone(
          devices.map(async (to) => {
            const result = await this.once(`${round.id} ${accountId} ${to.sessionId}`, async () => send(to));
            // A device that hangs must not hold back the result of one that works.
            if (result === 'accepted' && !results.includes(result)) report(result);
            results.push(result);
            return result !== 'failed';
          }),
        );
        if (!results.includes('accepted')) report(isDone ? 'refused' : 'failed');
        return isDone;
      }),
    );
  }

  /**
   * Takes a notification off these people's devices, except browsers that punish a push which shows nothing. `id`: the same
   * for each retry.
   */
  async silence(
    id: string,
    accountIds: readonly string[],
    payload: PushPayload,
    lifetime: number,
  ): Promise<boolean> {
    return this.push(
      { id, accountIds, mayRing: () => Promise.resolve(true), onResult: () => undefined },
      {
        lifetime,
        payload: () => Promise.resolve(payload),
        only: ({ endpoint }) => this.parts.pushServices?.mayWithdraw(endpoint) === true,
      },
    );
  }

  async email(round: PageRound, content: EmailContent, signal: AbortSignal): Promise<boolean> {
    const { context, mailer } = this.parts;
    const slots = new Semaphore(maxEmails);
    const resultOf = async (accountId: string): Promise<DeliveryResult | undefined> => {
      if (!mailer.isAvailable) return 'noMailServer';
      if (!(await round.mayRing(accountId))) return 'quietHours';
      if (!(await readMailBox(context.store, accountId))) return 'noAddress';
      if (round.muted?.has(accountId)) return 'accepted';
      const name = `${round.id} ${accountId}`;
      const send = async (): Promise<DeliveryResult | undefined> => {
        // An email can queue for minutes.
        const box = await readMailBox(context.store, accountId);
        if (!box) return 'noAddress';
        const id = createHash('sha256').update(name).digest('hex').slice(0, 32);
        const email = await content(accountId, { ...box, id });
        if (!email) return undefined;
        const { result } = await mailer.send(email);
        return result === 'accepted' || result === 'refused' ? result : 'failed';
      };
      return this.once(name, async () =>
        slots.run(async () => (signal.aborted ? 'failed' : withReadBarrier(send))),
      );
    };
    return allDone(
      round.accountIds.map(async (accountId) => {
        const result = await resultOf(accountId);
        if (result) round.onResult({ accountId, method: 'email', result });
        return result !== 'failed';
      }),
    );
  }

  /** Repeats `send` only after a failure. */
  async once<T extends DeliveryResult | undefined>(
    name: string,
    send: () => Promise<T>,
  ): Promise<T | DeliveryResult> {
    const result = this.settled.get(name) ?? (await send());
    if (result !== undefined && result !== 'failed') this.settled.set(name, result);
    return result;
  }
}

/** Waits for all, even if one throws. */
async function allDone(sends: readonly Promise<boolean>[]): Promise<boolean> {
  await Promise.allSettled(sends);
  return (await Promise.all(sends)).every(Boolean);
}
