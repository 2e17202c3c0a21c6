import { readRow } from '../../chat/store-access/read-rows.js';
import { tryTransact, type Transaction } from '../../chat/store-access/transaction.js';
import type { ImportRecord } from '../../chat/tables/store-tables.js';
import type { RowOf } from '../../chat/tables/table.js';
import { tables } from '../../chat/tables/tables.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import { withRetries, type Wait } from './retry.js';
import { TransferError } from './transfer-error.js';

const attempts = 20;
const place = tables.importMarker.at();

export class TakenOverError extends TransferError {
  constructor() {
    super('CONFLICT', 'another run of this import has taken over');
  }
}

/**
 * The store's record of its import. It names the run that wrote it last. If another run has taken over, a run
 * that was believed dead notices this at its next step.
 */
export class ImportMarker {
  private constructor(
    private readonly store: Store,
    private readonly wait: Wait,
    private stored: RowOf<typeof tables.importMarker> | undefined,
  ) {}

  static async read(store: Store, wait: Wait): Promise<ImportMarker> {
    const stored = await withRetries(wait, () => readRow(store, place));
    return new ImportMarker(store, wait, stored);
  }

  get record(): ImportRecord | undefined {
    return this.stored?.record;
  }

  /**
   * Writes the marker, or removes it if `record` is undefined. Throws CONFLICT if another run has written it
   * since.
   */
  async put(record: ImportRecord | undefined): Promise<void> {
    for (let i = 0; i < attempts; i += 1) {
      await this.tryPut(record);
      const now = await withRetries(this.wait, () => readRow(this.store, place));
      if (same(now?.record, record)) {
        this.stored = now;
        return;
      }
      if (now?.revision !== this.stored?.revision) throw new TakenOverError();
    }
    throw new StoreError('UNKNOWN_OUTCOME', 'could not confirm that the database recorded the import');
  }

  /** Ignores the result. The caller reads the marker again to see whether this has worked. */
  private async tryPut(record: ImportRecord | undefined): Promise<void> {
    const write = (tx: Transaction): void => {
      tx.check(place, this.stored);
      if (record) tx.put(place, record);
      else tx.delete(place);
    };
    try {
      await withRetries(this.wait, () => tryTransact(this.store, write));
    } catch (error) {
      if (!(error instanceof StoreError) || error.code !== 'UNKNOWN_OUTCOME') throw error;
      await this.wait(100);
    }
  }
}

function same(a: ImportRecord | undefined, b: ImportRecord | undefined): boolean {
  return a?.file === b?.file && a?.run === b?.run && a?.line === b?.line && a?.state === b?.state;
}
