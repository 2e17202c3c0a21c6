import { foldUsername } from '../../../chat/people/username.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { AnyRow, AnyTable, RowRange } from '../../../chat/tables/table.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { AccountRows } from '../../../export-format/account-rows.js';
import type { Line } from '../../../export-format/export-line.js';
import type { AccountField } from '../../../export-format/export-part.js';
import { accountFields, accountLineParts } from '../parts/all-parts.js';

/** Rows of each table that are read for many accounts at once. Few, because a row can have 16 KiB of text. */
const firstRows = 10;

type AnyRange = RowRange<KeyPart[], unknown>;

/** Converts accounts' rows into the declared fields and lines. */
export class AccountParts {
  private constructor(
    private readonly reader: MomentReader,
    /** The values of the fields that have no tables, by account id. */
    private readonly known: ReadonlyMap<AccountField, ReadonlyMap<string, unknown>>,
  ) {}

  static async open(reader: MomentReader): Promise<AccountParts> {
    const known = new Map<AccountField, ReadonlyMap<string, unknown>>();
    for (const field of accountFields) if ('readAll' in field) known.set(field, await field.readAll(reader));
    return new AccountParts(reader, known);
  }

  /** What to read for `convert`. */
  ranges({ id, username, state }: AccountRecord): readonly AnyRange[] {
    const first = (some: readonly AnyTable[], owner: string): AnyRange[] =>
      some.map((table) => table.startingWith(owner).first(firstRows));
    const ofFields = accountFields.flatMap((field) => {
      if ('readAll' in field) return [];
      if (!field.ofReservedName) return first(field.tables, id);
      return state === 'reserved' ? first(field.tables, foldUsername(username)) : [];
    });
    return [...ofFields, ...accountLineParts.flatMap((part) => first(part.tables, id))];
  }

  /** `firstPages`: the results for `ranges`. */
  async convert(
    account: AccountRecord,
    firstPages: readonly (readonly AnyRow[])[],
  ): Promise<{ readonly fields: object; readonly lines: readonly Line[] }> {
    const rows = await this.allRows(account, firstPages);
    const fields: Record<string, unknown> = {};
    for (const field of accountFields) {
      const value = this.valueOf(field, account, rows);
      if (value !== undefined) fields[field.name] = value;
    }
    return {
      fields,
      lines: accountLineParts.flatMap((part) => part.toLines(new AccountRows(account.id, part.tables, rows))),
    };
  }

  private valueOf(field: AccountField, { id, state }: AccountRecord, rows: readonly AnyRow[]): unknown {
    if ('tables' in field) return field.toField(new AccountRows(id, field.tables, rows));
    return state === 'reserved' ? undefined : this.known.get(field)?.get(id);
  }

  private async allRows(
    account: AccountRecord,
    firstPages: readonly (readonly AnyRow[])[],
  ): Promise<readonly AnyRow[]> {
    const rows = firstPages.filter(({ length }) => length < firstRows).flat();
    if (firstPages.every(({ length }) => length < firstRows)) return rows;
    for (const [i, range] of this.ranges(account).entries())
      if (firstPages[i]?.length === firstRows)
        for await (const row of this.reader.rows(range)) rows.push(row);
    return rows;
  }
}
