import type { FeedBatch } from './feed-change.js';

/** Estimated size of a change in bytes, without its text. */
const changeBytes = 200;

/** Batches of changes that wait for one subscriber. */
export class FeedQueue {
  private batches: FeedBatch[] = [];
  /** Estimated size in memory. */
  bytes = 0;

  get isEmpty(): boolean {
    return this.batches.length === 0;
  }

  push(batch: FeedBatch): void {
    this.batches.push(batch);
    this.bytes += sizeOf(batch);
  }

  shift(): FeedBatch | undefined {
    const batch = this.batches.shift();
    if (batch) this.bytes -= sizeOf(batch);
    return batch;
  }

  /** Removes all changes of a conversation. */
  drop(conversationId: string): void {
    this.batches = this.batches.map((batch) => ({
      ...batch,
      changes: batch.changes.filter(
        (change) => !('conversationId' in change) || change.conversationId !== conversationId,
      ),
    }));
    this.bytes = this.batches.reduce((sum, batch) => sum + sizeOf(batch), 0);
  }
}

/** Estimated size in bytes. */
function sizeOf({ changes }: FeedBatch): number {
  return changes.reduce((sum, change) => {
    if (change.type === 'personal') return sum + changeBytes + change.bytes;
    const record = change.type === 'message' || change.type === 'updated' ? change.record : undefined;
    return sum + changeBytes + (record?.text?.length ?? 0);
  }, 0);
}
