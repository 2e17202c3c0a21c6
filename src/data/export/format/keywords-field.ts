import { z } from 'zod';
import { isKeyword, maxKeywords } from '../../../chat/keywords/keyword-store.js';
import { tables } from '../../../chat/tables/tables.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';

export const keywordsField = z.array(z.string().refine(isKeyword)).max(maxKeywords);

/** In the order of the accounts; undefined for those that never had a keyword. */
export async function exportKeywords(
  reader: MomentReader,
  accounts: readonly { readonly id: string }[],
): Promise<readonly (string[] | undefined)[]> {
  const { results } = await reader.read(accounts.map(({ id }) => ({ key: tables.keywords.key(id) })));
  return results.map(([entry]) => entry && [...tables.keywords.decode(entry.value).words]);
}

export function keywordsRow(accountId: string, words: readonly string[]): NewEntry {
  return { key: tables.keywords.key(accountId), value: tables.keywords.encode({ words }) };
}
