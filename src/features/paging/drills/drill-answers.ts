import { SignedTokens } from '../../../chat/auth/secrets/signed-tokens.js';
import { lifetime } from '../../../chat/auth/sessions/session-renewal.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { drillLimits, type PendingDrill } from '../../../model/drill.js';
import type { Time } from '../../../model/types.js';
import type { Device } from '../../messaging/notifications/push/push-tables.js';
import { mayRing } from '../escalation/may-ring.js';
import { drillsOf, updateRow } from './drill-rows.js';
import { drillReasons } from './reasons.js';
import { drillTables } from './tables.js';

const purpose = 'device check';

/** Milliseconds that a renewal must gain, so that repeated answers write nothing. */
const minRenewal = 3_600_000;

/** People's answers to drills and to expiry warnings. */
export class DrillAnswers {
  private readonly tokens: SignedTokens;

  constructor(private readonly context: ChatContext) {
    this.tokens = new SignedTokens(context);
  }

  async pending({ accountId }: Device): Promise<PendingDrill | undefined> {
    const newest = (await this.openDrills(accountId)).find(({ result }) => result.answerTime === null);
    if (!newest) return undefined;
    const { createTime } = newest.drill;
    const left = Math.min(createTime - this.context.now(), 0) + drillLimits.ringPeriod;
    const rings = left > 0 && (await mayRing(this.context, accountId));
    return { createTime, ringSeconds: rings ? Math.ceil(left / 1_000) : 0 };
  }

  /** Renews the login and answers all open drills. Returns whether there are any. */
  async answer(device: Device): Promise<boolean> {
    const { store, now } = this.context;
    if (device.sessionId !== '') await this.renew(device);
    const open = await this.openDrills(device.accountId);
    for (const { drill } of open)
      await updateRow(store, drillTables.result.at(drill.id, device.accountId), ({ answerTime }) =>
        answerTime === null ? { answerTime: now() } : undefined,
      );
    return open.length > 0;
  }

  /** Lets a notification call `answer` for its device, and nothing else. An email's token has no session id. */
  async token({ accountId, sessionId }: Device, expireTime: Time): Promise<string> {
    return this.tokens.seal(purpose, [accountId, sessionId, expireTime]);
  }

  /** Throws DRILL_NOT_FOUND for a wrong or old token, and SESSION_ENDED or SESSION_EXPIRED. */
  async answerWith(token: string): Promise<boolean> {
    const { store, now } = this.context;
    const [accountId, sessionId, expireTime] = (await this.tokens.open(purpose, token)) ?? [];
    if (typeof accountId !== 'string' || typeof sessionId !== 'string' || now() >= Number(expireTime))
      throw new ChatError(drillReasons.DRILL_NOT_FOUND);
    await callerProfile(store, accountId);
    if (await isSuspended(store, accountId)) throw new ChatError('SESSION_ENDED');
    return this.answer({ accountId, sessionId });
  }

  /** For the link in an email. False if the token is wrong or old, or its person has lost access. */
  async redeem(token: string): Promise<boolean> {
    try {
      return await this.answerWith(token);
    } catch (error) {
      if (error instanceof ChatError && ['NOT_FOUND', 'UNAUTHENTICATED'].includes(error.code)) return false;
      throw error;
    }
  }

  private async openDrills(accountId: string) {
    const { store, now } = this.context;
    return (await drillsOf(store, accountId)).filter(
      ({ drill }) => now() < drill.createTime + drillLimits.answerPeriod,
    );
  }

  /** Moves only the idle expiry. A provider's limit is kept apart from it, and still ends the session. */
  private async renew({ accountId, sessionId }: Device): Promise<void> {
    const { store, now } = this.context;
    await transact(store, async (tx) => {
      const session = await tx.readRow(tables.session.at(accountId, sessionId));
      if (!session) throw new ChatError('SESSION_ENDED');
      const { record } = session;
      if (now() >= record.expireTime) throw new ChatError('SESSION_EXPIRED');
      const expireTime = now() + lifetime;
      if (record.breakGlass || expireTime - record.expireTime < minRenewal) return;
      tx.put(session, { ...record, expireTime });
      tx.useReserve();
    });
  }
}
