import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { hasSchema } from '../../../chat/store-access/schema.js';
import { deleteIfUnchanged, transact } from '../../../chat/store-access/transaction.js';
import type { SessionRecord } from '../../../chat/tables/session-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { expiryEmail } from '../../messaging/notifications/email/email-templates.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { readMailBox } from '../../messaging/notifications/email/mail-store.js';
import type { DevicePush } from '../../messaging/notifications/push/device-push.js';
import { isQuiet } from '../../messaging/notifications/quiet-hours/is-quiet.js';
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
  readonly devicePush: DevicePush;
  readonly mailer: Mailer;
};

/** Warns of idle logins that will soon expire. Nothing is due while the time is in doubt (G13). */
export class ExpiryWarnings {
  constructor(private readonly parts: Dependencies) {}

  async round(isWanted: () => boolean = () => true): Promise<void> {
    const { context } = this.parts;
    const { store } = context;
    if (!(await hasSchema(store, expiryWarning.sinceSchema)) || (await importUnfinished(store))) return;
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
    const { context } = this.parts;
    const { store } = context;
    const { accountId, sessionId, expireTime } = login;
    const left = expireTime - confirmedTime(context);
    const due = leads.filter((lead) => left <= lead).length;
    if (due === 0 || left <= 0 || login.breakGlass) return;
    const place = expiryWarning.at(accountId, sessionId);
    const stored = (await readRow(store, place))?.record;
    const last = stored?.expireTime === expireTime ? stored : { pushed: 0, mailed: 0 };
    if (Math.min(last.pushed, last.mailed) >= due || (await isSuspended(store, accountId))) return;
    const pushed = last.pushed < due && (await this.push(login, due)) ? due : last.pushed;
    const mailed = last.mailed < due && (await this.email(login, due)) ? due : last.mailed;
    await transact(store, (tx) => {
      tx.put(place, { expireTime, pushed, mailed });
      tx.useReserve();
    });
  }

  /** False if it has to be tried again, as in quiet hours. */
  private async push({ accountId, sessionId, expireTime }: Login, number: number): Promise<boolean> {
    const { context, answers, devicePush } = this.parts;
    const device = (await devicePush.devices(accountId)).find((one) => one.sessionId === sessionId);
    if (!device) return true;
    if (await isQuiet(context, accountId, { isUrgent: false })) return false;
    const now = context.now();
    const check = { kind: 'expiry', token: await answers.token(device, expireTime) } as const;
    const payload = { ...fallback, id: 'expiry', seq: expireTime + number, check };
    const lifetime = Math.max(60, Math.round((expireTime - now) / 1_000));
    return typeof (await devicePush.send(device, payload, { urgent: false, lifetime })) !== 'number';
  }

  /** False if it has to be tried again. */
  private async email(login: Login, number: number): Promise<boolean> {
    const { context, mailer } = this.parts;
    const box = mailer.isAvailable && (await readMailBox(context.store, login.accountId));
    if (!box) return true;
    const id = `${login.sessionId.slice(0, 16)}-${login.expireTime}-${number}`;
    const { result } = await mailer.send(expiryEmail(login, { ...box, id }, mailer.pages()));
    return result === 'accepted' || result === 'refused';
  }
}
