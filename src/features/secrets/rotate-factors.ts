import { secretBytes } from '../../chat/auth/second-factor/totp.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { transact } from '../../chat/store-access/transaction.js';
import { noFactors, type FactorsRecord } from '../../chat/tables/factor-tables.js';
import { tables } from '../../chat/tables/tables.js';

type Context = Pick<ChatContext, 'store' | 'now' | 'random'>;

/**
 * Forgets an account's remembered devices, because their key lets anybody skip the second step. `resetApp`: also ends its
 * authenticator app. Returns the record as it was before.
 */
export async function rotateFactors(
  context: Context,
  accountId: string,
  resetApp: boolean,
): Promise<FactorsRecord> {
  return transact(context.store, async (tx) => {
    const row = await tx.readRow(tables.factors.at(accountId));
    if (!row) return noFactors;
    const { record } = row;
    const endsApp = resetApp && record.secret.length > 0;
    if (!endsApp && record.deviceKey.length === 0) return record;
    const next = { ...(endsApp ? withoutApp(context, record) : record), deviceKey: noFactors.deviceKey };
    tx.put(row, next, { erase: true });
    tx.useReserve();
    return record;
  });
}

/**
 * The thief has the password's hash too, so the password alone must not become enough. An account without a passkey gets
 * a secret that no app has, and no `secretTime`: it needs a recovery code until a new app is set up.
 */
function withoutApp({ now, random }: Context, record: FactorsRecord): FactorsRecord {
  const secret = record.passkeys.length > 0 ? noFactors.secret : random(secretBytes);
  return { ...record, secret, secretTime: 0, lastStep: 0, toldSteps: [], resetTime: now() };
}
