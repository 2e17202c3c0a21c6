import { randomUUID } from 'node:crypto';
import type { NewDevice } from '../../../chat/auth/sessions/session-opening.js';
import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { DurableTimers, type TimerOutcome } from '../../../chat/tasks/durable-timers.js';
import { keysResetEmail, newDeviceEmail } from './email/email-templates.js';
import type { Mailer } from './email/mailer.js';
import type { Dispatch } from './outbox/dispatch.js';
import type { Notification, Outbox } from './outbox/outbox.js';
import {
  securityMethods,
  securityTables,
  type SecurityEvent,
  type SecurityTimer,
} from './security-tables.js';

const { securityNotice } = securityTables;

/** Seconds for which a push service keeps the notice. */
const lifetime = 7 * 24 * 3_600;

/** `keptUntil`: set if it was done without the keys, which are kept until then. */
export type KeysReset = NewDevice & {
  readonly address: string;
  readonly keptUntil: Time | undefined;
};

type Dependencies = Pick<Core, 'context' | 'isMyTurn'> & { readonly outbox: Outbox; readonly mailer: Mailer };

/** Tells an account's owner by push and by email that somebody has signed in on a new device, or has reset the encryption keys. */
export class SecurityNotices {
  readonly timers: DurableTimers<SecurityTimer>;

  constructor(private readonly dependencies: Dependencies) {
    const { context, isMyTurn } = dependencies;
    this.timers = new DurableTimers({
      context,
      isMyTurn,
      name: 'security_notices',
      table: securityNotice,
      isPrompt: true,
      fire: async (...timer) => this.fire(timer),
    });
  }

  /** Call it before the new session's token is handed out. Never throws. */
  async tellNewDevice({ accountId, sessionId }: NewDevice): Promise<void> {
    await this.tell({ type: 'device', accountId, sessionId, address: '', keptUntil: 0 });
  }

  /**
   * Call it before the reset is committed. Never throws. The notice is also sent if the session ends, or else an intruder
   * could prevent it by signing out.
   */
  async tellKeysReset({ accountId, sessionId, address, keptUntil = 0 }: KeysReset): Promise<void> {
    await this.tell({ type: 'keys', accountId, sessionId, address, keptUntil });
  }

  private async tell(event: SecurityEvent): Promise<void> {
    const { context, outbox } = this.dependencies;
    const [time, ticket] = [Math.floor(context.now()), randomUUID()];
    const timers = securityMethods.map((method): SecurityTimer => [time, ticket, method]);
    try {
      await transact(context.store, (tx) => {
        for (const timer of timers) tx.put(securityNotice.at(...timer), event);
        tx.useReserve();
      });
    } catch {
      // While the store fails, only this node knows of the notice.
      for (const timer of timers) void outbox.add({ ...this.notificationOf(timer, event), isUnstored: true });
    }
  }

  private async fire(timer: SecurityTimer): Promise<TimerOutcome> {
    const { context, outbox } = this.dependencies;
    const event = (await readRow(context.store, securityNotice.at(...timer)))?.record;
    return event ? async (onEnd) => outbox.add({ ...this.notificationOf(timer, event), onEnd }) : 'done';
  }

  private notificationOf(timer: SecurityTimer, event: SecurityEvent): Notification {
    const [time, ticket, method] = timer;
    const send = async (dispatch: Dispatch): Promise<void> => this.send(dispatch, timer, event);
    return { kind: 'security', id: `security ${ticket} ${method}`, time, send };
  }

  private async send(
    dispatch: Dispatch,
    [time, , method]: SecurityTimer,
    event: SecurityEvent,
  ): Promise<void> {
    const { context, mailer } = this.dependencies;
    const { accountId, sessionId, keptUntil } = event;
    const [profile, row] = await read(context.store, [
      tables.profile.at(accountId),
      tables.session.at(accountId, sessionId),
    ]);
    const session = row?.record;
    const isKeys = event.type === 'keys';
    if (!profile || !(isKeys || session?.isNew)) return;
    const { address, createTime } = isKeys || !session ? { ...event, createTime: time } : session;
    const deviceName = session?.deviceName ?? '';
    const origin = { username: profile.record.username, deviceName, address, createTime };
    const people = { accountIds: [accountId] };
    const payload = { id: event.type, seq: createTime, device: { name: deviceName, address } };
    if (method === 'push')
      await dispatch.push(people, {
        lifetime,
        payload: () => ({ ...payload, ...(isKeys && { keysReset: true }) }),
      });
    else
      await dispatch.email(people, (to) =>
        isKeys
          ? keysResetEmail({ ...origin, keptUntil: keptUntil || undefined }, to)
          : newDeviceEmail(origin, to, mailer.pages()),
      );
  }
}
