// The parts of an export that are declared instead of being built into its reader and writer. A feature lists its parts
// under `exportLines`. Their reads, their order and their validation follow from that.
import type { z } from 'zod';
import type { AccountRecord } from '../chat/tables/account-tables.js';
import type { AnyTable } from '../chat/tables/table.js';
import type { NewEntry } from '../storage/kv/store.js';
import type { AccountRows } from './account-rows.js';
import type { CoreLine, Line } from './export-line.js';
import type { RowReader } from './row-reader.js';

type Part<Value> = {
  /** Orders the parts of one kind, from 1. It is part of the format, so a new part gets a higher one than all others. */
  readonly position: number;
  /** Whether a field or line has data that the previous version of the format lacks. Default: never. */
  needsNewestVersion?(value: Value): boolean;
};

export type Field<Value = unknown> = Part<Value> & {
  readonly name: string;
  readonly schema: z.ZodType<Value>;
};

export type LineSchema = z.ZodObject<{ type: z.ZodLiteral<string> }>;

type Lines<L> = Part<L> & {
  toRows(line: L): readonly NewEntry[];
  /**
   * Undefined if the line may follow `previous`. Otherwise a problem that completes "line 12 …". `previous` and `first`
   * are earlier lines of this part, and of the same account.
   */
  problem(line: L, previous: L | undefined, first: L | undefined): string | undefined;
};

/** The keys of these tables begin with an account's id. Their rows are read for many accounts at once. */
type FromTables = { readonly tables: readonly AnyTable[] };

type FieldOfAccount<Value> = Field<Value> & {
  /** It belongs to a reserved name instead of a person or a bot, and the keys of its tables begin with the folded name. */
  readonly ofReservedName?: true;
  /** Orders its rows in an import, where only consecutive rows of a partition share a commit. Default: `position`. */
  readonly importPosition?: number;
  toRows(value: Value, account: AccountRecord): readonly NewEntry[];
} & (
    | (FromTables & { toField(rows: AccountRows): NoInfer<Value> | undefined })
    // For a few accounts whose rows cannot be found by their ids.
    | {
        /** By account id. */
        readAll(reader: RowReader): Promise<ReadonlyMap<string, NoInfer<Value>>>;
      }
  );

type FieldOfService<Value> = Field<Value> & {
  read(reader: RowReader): Promise<NoInfer<Value> | undefined>;
  toRows(value: Value): readonly NewEntry[];
};

export type LinesOfAccount<L> = Lines<L> &
  FromTables & {
    /** An import also accepts the lines out of their position. Only for what released programs have accepted. */
    readonly anywhere?: true;
    toLines(rows: AccountRows): readonly L[];
    /** Like `problem`, for the line after the part's last one. */
    endProblem?(last: L): string | undefined;
  };

export type LinesOfSection<L> = Lines<L> & {
  /** Completes "line 12 follows …". */
  readonly title: string;
  read(reader: RowReader): AsyncIterable<L>;
};

type Derivation = Pick<Part<never>, 'position'> & {
  /** Called for each import. The result gets every line of the core, in order. */
  begin(): (line: CoreLine) => readonly NewEntry[];
};

export type AccountLine = Line & { readonly account_id: string };
type Schemas<S = LineSchema> = { readonly schemas: readonly S[] };

export type AccountField = FieldOfAccount<unknown> & { readonly kind: 'accountField' };
export type ServiceField = FieldOfService<unknown> & { readonly kind: 'serviceField' };
export type AccountLines = LinesOfAccount<Line> & Schemas & { readonly kind: 'accountLines' };
export type Section = LinesOfSection<Line> & Schemas & { readonly kind: 'section' };
export type DerivedRows = Derivation & { readonly kind: 'derivedRows' };
export type ExportPart = AccountField | ServiceField | AccountLines | Section | DerivedRows;

/** An optional field of the `account` line. An account that is being deleted has none. */
export function accountField<Value>(field: FieldOfAccount<Value>): AccountField {
  return { kind: 'accountField', ...field };
}

/** An optional field of the `service` line. */
export function serviceField<Value>(field: FieldOfService<Value>): ServiceField {
  return { kind: 'serviceField', ...field };
}

/** Lines that follow an account's entries. */
export function accountLines<S extends LineSchema & z.ZodType<AccountLine>>(
  part: Schemas<S> & LinesOfAccount<z.infer<S>>,
): AccountLines {
  return { kind: 'accountLines', ...part } as unknown as AccountLines;
}

/** Lines that follow the conversations and the files. */
export function section<S extends LineSchema>(part: Schemas<S> & LinesOfSection<z.infer<S>>): Section {
  return { kind: 'section', ...part } as unknown as Section;
}

/** Rows that an export leaves out, because its import can compute them from the core's lines. */
export function derivedRows(part: Derivation): DerivedRows {
  return { kind: 'derivedRows', ...part };
}

/** The fields that a line has, each with its value. */
export function fieldsIn<F extends Field>(line: Line, fields: readonly F[]): (readonly [F, unknown])[] {
  return fields.flatMap((field) =>
    line[field.name] === undefined ? [] : [[field, line[field.name]] as const],
  );
}

/** Whether one of the line's fields needs the newest version of the format. */
export function hasNewestField(line: Line, fields: readonly Field[]): boolean {
  return fieldsIn(line, fields).some(([field, value]) => field.needsNewestVersion?.(value));
}

/** To extend the schema of a line. */
export function shapeOf(fields: readonly Field[]): z.ZodRawShape {
  return Object.fromEntries(fields.map(({ name, schema }) => [name, schema.optional()]));
}
