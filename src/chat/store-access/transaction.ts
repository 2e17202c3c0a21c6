import type { KeyPart } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type {
  Check,
  Commit,
  CommitResult,
  Entry,
  Key,
  KeyRange,
  RequestOptions,
  Revision,
  Store,
  Write,
} from '../../storage/kv/store.js';
import { fitsInCommit } from '../../storage/kv/validate.js';
import { ChatError } from '../errors/chat-error.js';
import type { Row, RowRef } from '../tables/table.js';
import { optimistically } from './optimistic.js';
import { readAll } from './read-all.js';
import { requestsOf, resultsOf, whole, type Query, type Results } from './read-rows.js';
import { requireSchema } from './schema.js';

type Committer = Pick<Store, 'read' | 'commit'>;

type PutOptions = {
  /** Also erases the old record from the disk, as deletions do. */
  readonly erase?: boolean;
};

/** Collects the checks and writes of one commit, which must stay within one partition. Reads do not see its writes. */
export class Transaction {
  private readonly checks: Check[] = [];
  private readonly writes: Write[] = [];
  private reserve: boolean | number = false;
  private canWait = false;
  private schema = 0;

  constructor(private readonly store: Committer) {}

  /**
   * The commit fails if one of the single rows changes, appears or disappears. Ranges are not checked: guard a list with
   * a head row that each of its changes rewrites. For rows of other partitions, use `read` of the store.
   */
  async read<const Queries extends readonly Query[]>(queries: Queries): Promise<Results<Queries>> {
    const requests = requestsOf(queries);
    const results = await readAll(this.store, requests);
    for (const [i, request] of requests.entries()) if ('key' in request) this.check(request, results[i]?.[0]);
    return resultsOf(queries, results);
  }

  /** Like `read`, for one row. */
  async readRow<K extends KeyPart[], T>(place: RowRef<K, T>): Promise<Row<K, T> | undefined> {
    const [row] = await this.read([place]);
    return row;
  }

  /** Checks a row that was read elsewhere. `found` undefined: the row must not exist. */
  check({ key }: { readonly key: Key }, found: { readonly revision: Revision } | undefined): void {
    this.checks.push({ key, revision: found?.revision ?? null });
  }

  put<K extends KeyPart[], T>(place: RowRef<K, T>, record: NoInfer<T>, options: PutOptions = {}): void {
    const { erase } = options;
    this.schema = Math.max(this.schema, place.table.options.sinceSchema ?? 0);
    this.writes.push({ type: 'put', ...place.with(record), ...(erase && { erase }) });
  }

  /** `check` and `put` for a row that was read elsewhere. */
  replace<K extends KeyPart[], T>(row: Row<K, T>, record: NoInfer<T>, options?: PutOptions): void {
    this.check(row, row);
    this.put(row, record, options);
  }

  delete(rows: { readonly key: Key } | KeyRange): void {
    if ('key' in rows) this.writes.push({ type: 'delete', key: rows.key });
    else this.writes.push({ type: 'deleteRange', ...whole(rows) });
  }

  /** Adds checks and writes that the core has prepared. */
  include({ checks = [], writes = [] }: Partial<Pick<Commit, 'checks' | 'writes'>>): void {
    this.checks.push(...checks);
    this.writes.push(...writes);
  }

  /** Lets the commit work in a full store. What can grow without limit gets only a share of the reserve (`reserveShares`). */
  useReserve(share: true | number = true): void {
    this.reserve = share;
  }

  /** See `Commit.canWait`. */
  allowWait(): void {
    this.canWait = true;
  }

  protected get hasWrites(): boolean {
    return this.writes.length > 0;
  }

  /** Whether the store's limits permit a commit of this size. */
  fits(): boolean {
    return fitsInCommit({ checks: this.checks, writes: this.writes });
  }

  /** Throws `refusal` without another run of the work, which has done something that must not be repeated. */
  refuseFinally(refusal: Error): never {
    this.checks.length = 0;
    throw refusal;
  }

  /** Reads the checked rows again, and returns whether one has changed. */
  async isOutdated(): Promise<boolean> {
    const checks = [...this.checks];
    const results = await readAll(
      this.store,
      checks.map(({ key }) => ({ key })),
    );
    return checks.some(({ revision }, i) => revision !== (results[i]?.[0]?.revision ?? null));
  }

  /** Without writes, nothing is committed or checked, and the revision is 0. Throws UPGRADE_UNFINISHED. */
  async commit(options?: RequestOptions): Promise<CommitResult> {
    const { store, checks, writes, reserve, canWait, schema } = this;
    if (writes.length === 0) return { ok: true, revision: 0 };
    if (schema > 0) await requireSchema(store, schema, options);
    return store.commit(
      { checks, writes, ...(reserve && { reserve }), ...(canWait && { canWait }) },
      options,
    );
  }
}

/**
 * Runs `work` and commits what it wrote. If a check fails, `work` runs again, so its other effects must be safe to
 * repeat. That also holds if it has thrown a ChatError, which may be based on rows that never existed together. A commit
 * of unknown outcome is never repeated. Throws UNKNOWN_OUTCOME, CONTENDED or UPGRADE_UNFINISHED.
 */
export async function transact<T>(store: Committer, work: (tx: Transaction) => T | Promise<T>): Promise<T> {
  const { value } = await optimistically(async () => {
    const tx = new Transaction(store);
    let outcome;
    try {
      outcome = { value: await work(tx) };
    } catch (error) {
      const isRefusal = error instanceof ChatError && error.reason !== 'OUTCOME_UNKNOWN';
      if (isRefusal && (await tx.isOutdated())) return undefined;
      throw error;
    }
    return (await tx.commit()).ok ? outcome : undefined;
  });
  return value;
}

/** One attempt of `transact`, for work that is no longer wanted if a check fails, or that needs the commit's revision. */
export async function tryTransact(
  store: Committer,
  work: (tx: Transaction) => void | Promise<void>,
  options?: RequestOptions,
): Promise<CommitResult> {
  const tx = new Transaction(store);
  await work(tx);
  return tx.commit(options);
}

/** Returns false if the row has changed since it was read. It works in a full store. */
export async function deleteIfUnchanged(
  store: Store,
  row: Pick<Entry, 'key' | 'revision'>,
): Promise<boolean> {
  const { ok } = await tryTransact(store, (tx) => {
    tx.check(row, row);
    tx.delete(row);
    tx.useReserve();
  });
  return ok;
}

/** Deletes rows of one partition without checks, in as many commits as it takes. It works in a full store. */
export async function deleteRows(
  store: Committer,
  rows: readonly ({ readonly key: Key } | KeyRange)[],
): Promise<void> {
  for (let at = 0; at < rows.length; at += limits.commitOperations) {
    await tryTransact(store, (tx) => {
      for (const row of rows.slice(at, at + limits.commitOperations)) tx.delete(row);
      tx.useReserve();
    });
  }
}
