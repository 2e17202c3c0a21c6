/** A member rests for this many times the duration of its last compaction, but at most `maxRest` milliseconds. */
const restFactor = 3;
const maxRest = 300_000;
/** Milliseconds after which a compaction counts as ended, although the log has not said so. */
const maxDuration = 1_800_000;

/**
 * Follows a member's compactions in its log. Each one visits every key in the background, however little it frees. The
 * API reports its end only to a request that waits for it, and etcd does not stop while a request runs.
 */
export class Compactions {
  private began: number | undefined;
  private restUntil = -Infinity;
  /** Revisions of the last two that were completed, oldest first. */
  private completed: readonly number[] = [];

  constructor(private readonly now: () => number = () => performance.now()) {}

  get running(): boolean {
    return this.began !== undefined && this.now() - this.began < maxDuration;
  }

  /** Whether the last one ended so long ago that a slower member has completed it too. */
  get rested(): boolean {
    return !this.running && this.now() >= this.restUntil;
  }

  /** The revision of the last completed compaction below this one. */
  before(revision: bigint): bigint | undefined {
    const found = this.completed.findLast((one) => one < revision);
    return found === undefined ? undefined : BigInt(found);
  }

  /** Takes an entry of the log. */
  take(message: string, fields: object): void {
    if (message === 'compact tree index') this.began = this.now();
    else if (message === 'Failed compaction') this.interrupt();
    else if (message === 'finished scheduled compaction') {
      const now = this.now();
      this.restUntil = now + Math.min(restFactor * (now - (this.began ?? now)), maxRest);
      this.began = undefined;
      if ('compact-revision' in fields)
        this.completed = [...this.completed.slice(-1), Number(fields['compact-revision'])];
    }
  }

  interrupt(): void {
    this.began = undefined;
  }
}
