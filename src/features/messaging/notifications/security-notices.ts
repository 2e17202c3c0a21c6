import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NewDevice } from '../../../chat/auth/sessions/session-opening.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { keysResetEmail, newDeviceEmail } from './email/email-templates.js';
import type { Recipient } from './email/email-templates.js';
import type { Email } from './email/mail-service.js';
import type { Mailer } from './email/mailer.js';
import { readMailBox } from './email/mail-store.js';
import type { DevicePush } from './push/device-push.js';

/** Milliseconds before each further attempt to tell somebody. */
const pauses = [5_000, 60_000, 600_000];
/** Seconds for which a push service keeps the notice. */
const lifetime = 7 * 24 * 3_600;
/** Notices that wait at the same time. Beyond, only open clients are told. */
const mostWaiting = 1_000;

/** `keptUntil`: set if it was done without the keys, which are kept until then. */
export type KeysReset = NewDevice & { readonly address: string; readonly keptUntil: Time | undefined };

/** Asked before each attempt. Undefined: the notice is no longer needed. */
type Notice = () => Promise<
  { readonly payload: PushPayload; readonly email: (to: Recipient) => Email } | undefined
>;

/**
 * Tells an account's owner by push and by mail that somebody has signed in on a new device, or has reset the encryption
 * keys. Open clients learn of it from the event stream, and later ones from their list of sessions or their encryption
 * status. So a notice is only kept in memory, and lost with its node.
 */
export class SecurityNotices {
  private readonly stopping = new AbortController();
  private readonly running = new Set<Promise<void>>();

  constructor(
    private readonly context: ChatContext,
    private readonly devicePush: DevicePush,
    private readonly mailer: Mailer,
  ) {}

  /** Returns at once. */
  tellNewDevice({ accountId, username, sessionId }: NewDevice): void {
    this.tell(accountId, sessionId.slice(0, 32), 'a sign-in from a new device', async () => {
      const session = await this.read(accountId, sessionId);
      if (!session?.isNew) return undefined;
      const { deviceName, address, createTime } = session;
      return {
        payload: { id: 'device', seq: createTime, device: { name: deviceName, address } },
        email: (to) => newDeviceEmail({ username, ...session }, to, this.mailer.pages()),
      };
    });
  }

  /** Returns at once. The notice is also sent if the session ends, or else an intruder could prevent it by signing out. */
  tellKeysReset({ accountId, username, sessionId, address, keptUntil }: KeysReset): void {
    const createTime = this.context.now();
    this.tell(accountId, randomUUID().replaceAll('-', ''), 'a reset of their encryption keys', async () => {
      const { deviceName = '' } = (await this.read(accountId, sessionId)) ?? {};
      return {
        payload: { id: 'keys', seq: createTime, device: { name: deviceName, address }, keysReset: true },
        email: (to) => keysResetEmail({ username, deviceName, address, createTime, keptUntil }, to),
      };
    });
  }

  /** Gives up what waits. The services are closed by their other users. */
  async close(): Promise<void> {
    this.stopping.abort();
    await Promise.all(this.running);
  }

  /** `id`: as in `Email`. */
  private tell(accountId: string, id: string, subject: string, notice: Notice): void {
    if (this.running.size >= mostWaiting) return;
    for (const work of [this.push(accountId, notice), this.mail(accountId, id, notice)]) {
      const done = work.catch((error: unknown) => {
        if (!this.stopping.signal.aborted)
          this.context.logger.warn({ err: error }, `could not notify someone of ${subject}`);
      });
      this.running.add(done);
      void done.then(() => this.running.delete(done));
    }
  }

  private async push(accountId: string, notice: Notice): Promise<void> {
    const { devicePush } = this;
    await Promise.all(
      (await devicePush.devices(accountId)).map(async (to) =>
        this.repeat(async () => {
          const { payload } = (await notice()) ?? {};
          if (!payload) return true;
          return typeof (await devicePush.send(to, payload, { urgent: true, lifetime })) === 'string';
        }),
      ),
    );
  }

  private async mail(accountId: string, id: string, notice: Notice): Promise<void> {
    const { mailer } = this;
    if (!mailer.isAvailable) return;
    await this.repeat(async () => {
      const box = await readMailBox(this.context.store, accountId);
      const email = box && (await notice())?.email({ ...box, id });
      if (!email) return true;
      const { result } = await mailer.send(email);
      return result === 'accepted' || result === 'refused';
    });
  }

  /** Until it is done, or has failed several times. */
  private async repeat(attempt: () => Promise<boolean>): Promise<void> {
    const { signal } = this.stopping;
    for (const pause of [...pauses, 0]) {
      if (signal.aborted || (await attempt()) || pause === 0) return;
      await sleep(pause, undefined, { signal, ref: false });
    }
  }

  /** Undefined if the session has ended meanwhile. */
  private async read(accountId: string, sessionId: string) {
    return (await readRow(this.context.store, tables.session.at(accountId, sessionId)))?.record;
  }
}
