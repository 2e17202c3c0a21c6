// The common case of a part: one line for each row of a table, in the order of the keys.
import type { z } from 'zod';
import type { Row, Table } from '../chat/tables/table.js';
import { compareKeys, type KeyPart } from '../storage/kv/key-codec.js';
import type { NewEntry } from '../storage/kv/store.js';
import {
  accountLines,
  section,
  type AccountLine,
  type AccountLines,
  type LineSchema,
  type LinesOfAccount,
  type LinesOfSection,
  type Section,
} from './export-part.js';

type TableLines<K extends KeyPart[], T, S> = {
  readonly table: Table<K, T>;
  readonly schema: S;
  /** Completes "line 12 is … out of order". */
  readonly noun: string;
  /** The table's row comes first. Any others are derived from it, such as timers. */
  toRows(line: z.infer<S>): readonly [NewEntry, ...NewEntry[]];
};

type Derived = 'tables' | 'toLines' | 'read' | 'toRows' | 'problem';

/** For a table whose keys begin with an account's id. */
export function accountLinesOfTable<K extends KeyPart[], T, S extends LineSchema & z.ZodType<AccountLine>>(
  part: TableLines<K, T, S> &
    Omit<LinesOfAccount<z.infer<S>>, Derived> & {
      toLine(row: Row<K, T>): Omit<z.infer<S>, 'type' | 'account_id'>;
    },
): AccountLines {
  const type = part.schema.shape.type.value;
  return accountLines({
    ...part,
    schemas: [part.schema],
    tables: [part.table],
    toLines: (rows) =>
      rows
        .all(part.table)
        .map((row) => ({ type, account_id: rows.accountId, ...part.toLine(row) }) as z.infer<S>),
    problem: (line, previous) => orderProblem(part, line, previous),
  });
}

/** For a table of the whole service. */
export function sectionOfTable<K extends KeyPart[], T, S extends LineSchema>(
  part: TableLines<K, T, S> &
    Omit<LinesOfSection<z.infer<S>>, Derived> & { toLine(row: Row<K, T>): Omit<z.infer<S>, 'type'> },
): Section {
  const type = part.schema.shape.type.value;
  return section({
    ...part,
    schemas: [part.schema],
    async *read(reader) {
      for await (const row of reader.rows(part.table.startingWith()))
        yield { type, ...part.toLine(row) } as z.infer<S>;
    },
    problem: (line, previous) => orderProblem(part, line, previous),
  });
}

/** Keys must ascend, which also rules out duplicates. */
function orderProblem<K extends KeyPart[], T, S>(
  part: TableLines<K, T, S>,
  line: z.infer<S>,
  previous: z.infer<S> | undefined,
): string | undefined {
  const ascends = !previous || compareKeys(part.toRows(previous)[0].key, part.toRows(line)[0].key) < 0;
  return ascends ? undefined : `is ${part.noun} out of order`;
}
