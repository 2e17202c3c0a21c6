import { z } from 'zod';
import { isKeyword, maxKeywords } from '../../../chat/keywords/keyword-store.js';
import { records } from '../../../chat/records/records.js';
import { keys } from '../../../chat/store-keys/keys.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';

export const keywordsField = z.array(z.string().refine(isKeyword)).max(maxKeywords);

/** In the order of the accounts; undefined for those that never had a keyword. */
export async function exportKeywords(
  reader: MomentReader,
  accounts: readonly { readonly id: string }[],
): Promise<readonly (string[] | undefined)[]> {
  const { results } = await reader.read(accounts.map(({ id }) => ({ key: keys.keywords(id) })));
  return results.map(([entry]) => entry && [...records.keywords.decode(entry.value).words]);
}

export function keywordsRow(accountId: string, words: readonly string[]): NewEntry {
  return { key: keys.keywords(accountId), value: records.keywords.encode({ words }) };
}
