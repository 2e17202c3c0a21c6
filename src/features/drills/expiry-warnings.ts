import { decodeKey } from '../../storage/kv/key-codec.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import { expiryEmail } from '../notifications/email/email-templates.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import { isQuiet } from '../notifications/quiet-hours/is-quiet.js';
import type { SessionRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import { isSuspended } from '../../chat/service/suspension.js';
import { importUnfinished } from '../../chat/store-access/import-state.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import { readAll, readRange } from '../../chat/store-access/read-all.js';
import { firstSchemaWith, hasSchema } from '../../chat/store-access/schema.js';
import type { MailOptions } from '../notifications/email/mail-service.js';
import { drillTables } from './tables.js';
import { mailTables } from '../notifications/email/mail-tables.js';
import type { DrillAnswers } from './drill-answers.js';
import { activePeople } from './drill-audience.js';

/** Milliseconds before the expiry at which a warning is due. */
const leads = [14, 3].map((days) => days * 24 * 3_600_000);

/** Workers of 0.3 show this. */
const fallback = { sender: 'Holdfast', text: 'Your login expires soon.' };

type Login = SessionRecord & {
  readonly accountId: string;
  readonly sessionId: string;
  readonly username: string;
};

/** Warns of idle logins that will soon expire. Nothing is due while the time is in doubt (G13). */
export class ExpiryWarnings {
  constructor(
    private readonly context: ChatContext,
    private readonly answers: DrillAnswers,
    private readonly devicePush: DevicePush,
    private readonly mail: MailOptions | undefined,
  ) {}

  async round(isWanted: () => boolean = () => true): Promise<void> {
    const { store } = this.context;
    if (!(await hasSchema(store, firstSchemaWith.drills)) || (await importUnfinished(store))) return;
    for await (const people of activePeople(store)) {
      const sessions = await readAll(
        store,
        people.map(({ id }) => tables.session.range(id)),
      );
      for (const [i, { id: accountId, username }] of people.entries())
        for (const { key, value } of sessions[i] ?? []) {
          if (!isWanted()) return;
          await this.warn({
            ...tables.session.decode(value),
            accountId,
            username,
            sessionId: String(decodeKey(key).at(-1)),
          });
        }
    }
    for (const { key, value, revision } of await readRange(store, drillTables.expiryWarning.range()))
      if (drillTables.expiryWarning.decode(value).expireTime <= confirmedTime(this.context))
        await store.commit({ reserve: true, checks: [{ key, revision }], writes: [{ type: 'delete', key }] });
  }

  private async warn(login: Login): Promise<void> {
    const { store } = this.context;
    const { accountId, sessionId, expireTime } = login;
    const left = expireTime - confirmedTime(this.context);
    const due = leads.filter((lead) => left <= lead).length;
    if (due === 0 || left <= 0 || login.breakGlass) return;
    const key = drillTables.expiryWarning.key(accountId, sessionId);
    const stored = (await readRecord(store, key, drillTables.expiryWarning))?.record;
    const last = stored?.expireTime === expireTime ? stored : { pushed: 0, mailed: 0 };
    if (Math.min(last.pushed, last.mailed) >= due || (await isSuspended(store, accountId))) return;
    const pushed = last.pushed < due && (await this.push(login, due)) ? due : last.pushed;
    const mailed = last.mailed < due && (await this.email(login, due)) ? due : last.mailed;
    const value = drillTables.expiryWarning.encode({ expireTime, pushed, mailed });
    await store.commit({ reserve: true, checks: [], writes: [{ type: 'put', key, value }] });
  }

  /** False if it has to be tried again, as in quiet hours. */
  private async push({ accountId, sessionId, expireTime }: Login, number: number): Promise<boolean> {
    const device = (await this.devicePush.devices(accountId)).find((one) => one.sessionId === sessionId);
    if (!device) return true;
    if (await isQuiet(this.context, accountId, { isUrgent: false })) return false;
    const now = this.context.now();
    const check = { kind: 'expiry', token: await this.answers.token(device, expireTime) } as const;
    const payload = { ...fallback, id: 'expiry', seq: expireTime + number, check };
    const lifetime = Math.max(60, Math.round((expireTime - now) / 1_000));
    return typeof (await this.devicePush.send(device, payload, { urgent: false, lifetime })) !== 'number';
  }

  /** False if it has to be tried again. */
  private async email(login: Login, number: number): Promise<boolean> {
    if (!this.mail) return true;
    const box = (await readRecord(this.context.store, mailTables.box.key(login.accountId), mailTables.box))
      ?.record;
    if (!box || box.address === '') return true;
    const id = `${login.sessionId.slice(0, 16)}-${login.expireTime}-${number}`;
    const { result } = await this.mail.service.send(expiryEmail(login, { ...box, id }, this.mail.pages()));
    return result === 'accepted' || result === 'refused';
  }
}
