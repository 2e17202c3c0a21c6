import { Job } from '../../platform/jobs/job.js';
import { DamagedValue, type DamageListener } from '../../storage/kv/damaged-value.js';
import type { ReadRequest, Store } from '../../storage/kv/store.js';
import type { Condition } from '../conditions/conditions.js';
import { recordDamaged } from './repair-conditions.js';

/** Milliseconds between two reviews while there is damage, and at least between any two. */
const interval = 5_000;
const cooldown = 500;
/** Many different ranges can include one damaged row. */
const maxReads = 64;

/**
 * What the other nodes have of a read. `repairable`: a majority has it and knows of no damage of its own. `lost`: every
 * other node has a damaged copy too. `open`: anything else.
 */
export type CopiesVerdict = 'repairable' | 'open' | 'lost';

export type OtherCopies = {
  readonly judge: (request: ReadRequest) => Promise<CopiesVerdict>;
  readonly repair: () => Promise<void>;
};

/** Repeats the reads that have met a damaged value, until they succeed or the node can be repaired. */
export class DamagedRows {
  private readonly reads = new Map<string, { readonly request: ReadRequest; isLost: boolean }>();
  private store: Pick<Store, 'read'> | undefined;
  private readonly job = new Job({
    name: 'damaged_rows',
    observer: undefined,
    interval: () => (this.hasAny ? interval : Infinity),
    cooldown,
    run: async () => this.review(),
    // The store is unavailable, and the condition stays.
    onError: () => undefined,
  });

  /** `others`: undefined for a single server. */
  constructor(
    private readonly nodeId: string,
    private readonly others?: OtherCopies,
  ) {}

  get hasAny(): boolean {
    return this.reads.size > 0;
  }

  get conditions(): Condition[] {
    return this.hasAny ? [recordDamaged(this.nodeId, this.others === undefined)] : [];
  }

  readonly note: DamageListener = (request) => {
    const name = nameOf(request);
    const known = this.reads.get(name);
    if (known) return !known.isLost;
    const isLost = this.others === undefined;
    if (this.reads.size < maxReads) {
      this.reads.set(name, { request, isLost });
      this.job.wake();
    }
    return !isLost;
  };

  start(store: Pick<Store, 'read'>): void {
    this.store = store;
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Throws StoreError. */
  async review(): Promise<void> {
    for (const [name, read] of [...this.reads]) {
      // In this order: the others also read without an error once the row has been replaced or deleted.
      const verdict = (await this.others?.judge(read.request)) ?? 'lost';
      const isDamaged = await this.isDamaged(read.request);
      if (this.job.closed) return;
      read.isLost = verdict === 'lost';
      if (!isDamaged) this.reads.delete(name);
      else if (verdict === 'repairable') return this.others?.repair();
    }
  }

  private async isDamaged(request: ReadRequest): Promise<boolean> {
    try {
      await this.store?.read([request]);
      return false;
    } catch (error) {
      if (error instanceof DamagedValue) return true;
      throw error;
    }
  }
}

function nameOf(request: ReadRequest): string {
  const hex = (key: Uint8Array) => Buffer.from(key).toString('hex');
  if ('key' in request) return hex(request.key);
  return [hex(request.start), hex(request.end), request.limit, request.reverse].join();
}
