import { createHmac, randomBytes } from 'node:crypto';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tryTransact } from '../../chat/store-access/transaction.js';
import { tables } from '../../chat/tables/tables.js';
import type { Store } from '../../storage/kv/store.js';

/** Equal for equal data. Whoever lacks the store's secret cannot compute it to confirm a guess. */
export type Fingerprinter = (purpose: string, data: Uint8Array) => string;

const secretBytes = 32;

/** Creates the store's secret for fingerprints, unless it has one. The secret decrypts nothing. */
export async function provideBackupSecret(store: Pick<Store, 'read' | 'commit'>): Promise<void> {
  const place = tables.backupSecret.at();
  await tryTransact(store, async (tx) => {
    if (!(await tx.readRow(place))) tx.put(place, { secret: randomBytes(secretBytes) });
  });
}

/**
 * Fingerprints depend on the recipients, so that no object is reused that one of them cannot read. For a store without a
 * secret, they match no earlier ones.
 */
export async function readFingerprinter(
  store: Pick<Store, 'read'>,
  recipients: readonly string[],
): Promise<Fingerprinter> {
  const stored = await readRow(store, tables.backupSecret.at());
  const key = createHmac('sha256', stored?.record.secret ?? randomBytes(secretBytes))
    .update([...new Set(recipients)].sort().join(' '))
    .digest();
  return (purpose, data) =>
    createHmac('sha256', key).update(`${purpose}\n`).update(data).digest().toString('hex', 0, 16);
}
