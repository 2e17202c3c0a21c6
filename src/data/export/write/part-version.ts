// The version that the declared parts need for a store's data. It follows from converting their rows.
import { partitions } from '../../../chat/tables/partitions.js';
import { TableIndex } from '../../../chat/tables/table-index.js';
import type { AnyRow, AnyTable } from '../../../chat/tables/table.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { AccountRows } from '../../../export-format/account-rows.js';
import type { FormatVersion } from '../../../export-format/export-line.js';
import { latest } from '../../../export-format/export-line.js';
import type { AccountField, AccountLines, Section } from '../../../export-format/export-part.js';
import { lastVersionOf, versionOfValue } from '../../../export-format/export-part.js';
import { accountFields, accountLineParts, sections } from '../parts/all-parts.js';

type TablePart = Extract<AccountField | AccountLines, { readonly tables: unknown }>;

const tableParts: readonly TablePart[] = [...accountFields, ...accountLineParts].filter(
  (part) => 'tables' in part,
);
const isOfUser = (table: AnyTable): boolean => table.options.key.partition === partitions.user;
const userParts = tableParts.filter((part) => part.tables.some(isOfUser));
const userTables = new TableIndex(userParts.flatMap((part) => part.tables.filter(isOfUser)));

/** For everything but the rows in users' partitions, which `UserRowVersion` gets from a scan that the core needs anyway. */
export async function versionOutsideUsers(reader: MomentReader): Promise<FormatVersion> {
  let version: FormatVersion = 1;
  /** Reads only while the part can raise the version. */
  async function scan<Item>(
    part: TablePart | Section,
    items: AsyncIterable<Item>,
    needs: (item: Item) => FormatVersion,
  ): Promise<void> {
    if (version >= lastVersionOf(part)) return;
    for await (const item of items) {
      version = latest(version, part.version, needs(item));
      if (version >= lastVersionOf(part)) return;
    }
  }
  for (const field of accountFields)
    if ('readAll' in field) version = latest(version, await field.storedVersion(reader));
  for (const part of sections) await scan(part, part.read(reader), (line) => versionOfValue(part, line));
  for (const part of tableParts)
    for (const table of part.tables.filter((one) => !isOfUser(one)))
      await scan(part, reader.rows(table.startingWith()), (row: AnyRow) => versionOfRows(part, [row]));
  return version;
}

/** Collects the rows of one account at a time. */
export class UserRowVersion {
  /** No row can need more. */
  readonly most = latest(...userParts.map(lastVersionOf));
  /** For the accounts that are complete. */
  version: FormatVersion = 1;
  private rows: AnyRow[] = [];

  /** Takes every entry of the users' partitions, in the order of the keys. */
  add(entry: Entry): void {
    const row: AnyRow | undefined = userTables.of(entry.key)?.row(entry);
    if (!row) return;
    if (row.parts[0] !== this.rows[0]?.parts[0]) this.endAccount();
    this.rows.push(row);
  }

  /** Call this after the last entry. */
  endAccount(): void {
    this.version = latest(this.version, ...userParts.map((part) => versionOfRows(part, this.rows)));
    this.rows = [];
  }
}

/** `rows`: of one account. */
function versionOfRows(part: TablePart, rows: readonly AnyRow[]): FormatVersion {
  const own = new AccountRows(String(rows[0]?.parts[0]), part.tables, rows);
  if (part.kind === 'accountLines')
    return part
      .toLines(own)
      .reduce<FormatVersion>((version, line) => latest(version, versionOfValue(part, line)), 1);
  const value = part.toField(own);
  return value === undefined ? 1 : versionOfValue(part, value);
}
