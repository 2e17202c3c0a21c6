import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, transact } from '../../../chat/store-access/transaction.js';
import type { SessionRecord } from '../../../chat/tables/session-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { expiryEmail } from '../../messaging/notifications/email/email-templates.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import type { Dispatch } from '../../messaging/notifications/outbox/dispatch.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import type { DrillAnswers } from './drill-answers.js';
import { activePeople } from './drill-audience.js';
import { drillTables } from './tables.js';

/** Milliseconds before the expiry at which a warning is due. */
const leads = [14, 3].map((days) => days * 24 * 3_600_000);

/** Workers of 0.3 show this. */
const fallback = { sender: 'Holdfast', text: 'Your session expires soon.' };

const { expiryWarning } = drillTables;

type Login = SessionRecord & {
  readonly accountId: string;
  readonly sessionId: string;
  readonly username: string;
};

type Dependencies = Pick<Core, 'context'> & {
  readonly answers: DrillAnswers;
  readonly outbox: Outbox;
  readonly mailer: Mailer;
};

/** Warns of idle logins that will soon expire. Nothing is due while the time is in doubt (G13). */
export class ExpiryWarnings {
  constructor(private readonly parts: Dependencies) {}

  async round(isWanted: () => boolean = () => true): Promise<void> {
    const { context } = this.parts;
    const { store } = context;
    if (await importUnfinished(store)) return;
    for await (const people of activePeople(store)) {
      const ranges = people.map(({ id }) => tables.session.range(id));
      const sessions = await read(store, ranges);
      for (const [i, { id: accountId, username }] of people.entries())
        for (const { parts, record } of sessions[i] ?? []) {
          if (!isWanted()) return;
          await this.warn({ ...record, accountId, username, sessionId: parts[1] });
        }
    }
    for (const row of await readRows(store, expiryWarning.range()))
      if (row.record.expireTime <= confirmedTime(context)) await deleteIfUnchanged(store, row);
  }

  private async warn(login: Login): Promise<void> {
    const { context, outbox } = this.parts;
    const { accountId, sessionId, expireTime } = login;
    const number = this.dueNumber(login);
    if (number === 0) return;
    const place = expiryWarning.at(accountId, sessionId);
    const progressIn = (stored: RowOf<typeof expiryWarning> | undefined) =>
      stored?.record.expireTime === expireTime ? stored.record : { expireTime, pushed: 0, mailed: 0 };
    const last = progressIn(await readRow(context.store, place));
    if (Math.min(last.pushed, last.mailed) >= number || (await isSuspended(context.store, accountId))) return;
    for (const field of (['pushed', 'mailed'] as const).filter((one) => last[one] < number))
      void outbox.add({
        kind: 'expiry-warning',
        id: `expiry ${sessionId} ${expireTime} ${number} ${field}`,
        send: async (dispatch) => {
          const session = await readRow(context.store, tables.session.at(accountId, sessionId));
          const isOver = expireTime <= confirmedTime(context) || this.dueNumber(login) > number;
          if (session?.record.expireTime !== expireTime || isOver) return;
          if (await isSuspended(context.store, accountId)) return;
          await (field === 'pushed' ? this.push(dispatch, login, number) : this.email(dispatch, login));
        },
        onEnd: async () =>
          transact(context.store, async (tx) => {
            const progress = progressIn(await tx.readRow(place));
            tx.put(place, { ...progress, [field]: Math.max(progress[field], number) });
            tx.useReserve();
          }),
      });
  }

  /** From 1; 0: no warning is due. */
  private dueNumber({ expireTime, breakGlass }: Login): number {
    const left = expireTime - confirmedTime(this.parts.context);
    return breakGlass || left <= 0 ? 0 : leads.filter((lead) => left <= lead).length;
  }

  private async push(
    dispatch: Dispatch,
    { accountId, sessionId, expireTime }: Login,
    number: number,
  ): Promise<void> {
    const { context, answers } = this.parts;
    await dispatch.push(
      { accountIds: [accountId] },
      {
        lifetime: Math.max(60, Math.round((expireTime - context.now()) / 1_000)),
        only: (device) => device.sessionId === sessionId,
        payload: async (device) => {
          const check = { kind: 'expiry', token: await answers.token(device, expireTime) } as const;
          return { ...fallback, id: 'expiry', seq: expireTime + number, check };
        },
      },
    );
  }

  private async email(dispatch: Dispatch, login: Login): Promise<void> {
    await dispatch.email({ accountIds: [login.accountId] }, (to) =>
      expiryEmail(login, to, this.parts.mailer.pages()),
    );
  }
}
