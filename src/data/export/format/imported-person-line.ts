import { z } from 'zod';
import { importTables } from '../../../features/imports/tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { id } from './line-fields.js';

/** Who a person of another chat is here. Since version 4. These lines follow the files, ordered by `hash`. */
export const importedPersonLine = z.strictObject({
  type: z.literal('imported_person'),
  hash: id,
  /** The account may have been deleted. */
  account_id: id,
  mark: id.or(z.literal('')),
  complete: z.boolean(),
});

type Line = z.infer<typeof importedPersonLine>;

export async function* importedPersonLines(reader: MomentReader): AsyncGenerator<Line> {
  for await (const { key, value } of reader.entries(importTables.person.range())) {
    const { accountId, mark, complete } = importTables.person.decode(value);
    yield { type: 'imported_person', hash: String(decodeKey(key)[3]), account_id: accountId, mark, complete };
  }
}

export function importedPersonRow({ hash, account_id: accountId, mark, complete }: Line): NewEntry {
  return {
    key: importTables.person.key(hash),
    value: importTables.person.encode({ accountId, mark, complete }),
  };
}
