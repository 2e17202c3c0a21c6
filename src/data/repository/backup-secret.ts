import { createHmac, randomBytes } from 'node:crypto';
import { tables } from '../../chat/tables/tables.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import type { Store } from '../../storage/kv/store.js';

/** Equal for equal data. Whoever lacks the store's secret cannot compute it to confirm a guess. */
export type Fingerprinter = (purpose: string, data: Uint8Array) => string;

const secretBytes = 32;

/** Creates the store's secret for fingerprints, unless it has one. The secret decrypts nothing. */
export async function provideBackupSecret(store: Pick<Store, 'read' | 'commit'>): Promise<void> {
  const key = tables.backupSecret.key();
  if (await readRecord(store, key, tables.backupSecret)) return;
  const value = tables.backupSecret.encode({ secret: randomBytes(secretBytes) });
  await store.commit({ checks: [{ key, revision: null }], writes: [{ type: 'put', key, value }] });
}

/**
 * Fingerprints depend on the recipients, so that no object is reused that one of them cannot read. For a store without a
 * secret, they match no earlier ones.
 */
export async function readFingerprinter(
  store: Pick<Store, 'read'>,
  recipients: readonly string[],
): Promise<Fingerprinter> {
  const stored = await readRecord(store, tables.backupSecret.key(), tables.backupSecret);
  const key = createHmac('sha256', stored?.record.secret ?? randomBytes(secretBytes))
    .update([...new Set(recipients)].sort().join(' '))
    .digest();
  return (purpose, data) =>
    createHmac('sha256', key).update(`${purpose}\n`).update(data).digest().toString('hex', 0, 16);
}
