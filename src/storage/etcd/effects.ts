import { isWithin } from '../kv/key-codec.js';
import type { Check, Commit, Key, KeyRange, Revision } from '../kv/store.js';
import { finalWrites, nameOf } from './final-writes.js';

/** What is known of the keys of a batch right after it was applied. */
export class Effects {
  private readonly revisions = new Map<string, Revision | null>();
  private readonly deletedRanges: KeyRange[] = [];
  /** Checks that have failed. */
  private readonly failed = new Set<string>();

  /** `applied`: commits of the batch. `revision`: the revision they all got. `refused`: commits with a check that failed. */
  constructor(applied: readonly Commit[], revision: Revision, refused: readonly Commit[] = []) {
    for (const { checks } of refused) {
      const [check, ...others] = checks;
      // Of several checks, it is unknown which has failed.
      if (check && others.length === 0) this.failed.add(describe(check));
    }
    for (const { writes } of applied) {
      const { puts, deletes, deleteRanges } = finalWrites(writes);
      for (const { key } of puts) this.revisions.set(nameOf(key), revision);
      for (const key of deletes) this.revisions.set(nameOf(key), null);
      this.deletedRanges.push(...deleteRanges);
    }
  }

  /** Whether one of the commit's checks would have failed at that moment. */
  refutes({ checks }: Commit): boolean {
    return checks.some((check) => {
      const then = this.revisionOf(check.key);
      return then === undefined ? this.failed.has(describe(check)) : then !== check.revision;
    });
  }

  /** Undefined if the batch did not write the key. */
  private revisionOf(key: Key): Revision | null | undefined {
    const revision = this.revisions.get(nameOf(key));
    if (revision !== undefined) return revision;
    return this.deletedRanges.some((range) => isWithin(key, range)) ? null : undefined;
  }
}

function describe({ key, revision }: Check): string {
  return `${revision} ${nameOf(key)}`;
}
