import type { Presence } from '../context/types.js';
import { maxPageSize } from '../pagination/pagination.js';

/** Milliseconds for which changes are reported to somebody who has asked. Clients ask every 2 minutes. */
const watchedFor = 180_000;

type Watch = { readonly accountIds: readonly string[]; readonly until: number };

/**
 * Remembers who watches whom on this node, so that clients learn of changes without asking again and again. Finds out who
 * has changed since the last look.
 */
export class PresenceWatches {
  private readonly watches = new Map<string, Watch>();
  /** The last reported states. People who are offline are missing. */
  private readonly reported = new Map<string, Presence>();

  /** Adds people to those whom an account watches. Its devices watch the same ones, at most 200. */
  add(watcher: string, accountIds: readonly string[], now: number): void {
    const earlier = this.watches.get(watcher);
    const kept = earlier && earlier.until > now ? earlier.accountIds : [];
    const all = [...new Set([...accountIds, ...kept])].slice(0, maxPageSize);
    this.watches.set(watcher, { accountIds: all, until: now + watchedFor });
  }

  /**
   * `current`: everybody who is not offline. `altered`: people who may look different to some. Returns the watchers who
   * are concerned, each with those of their people who have changed.
   */
  changes(
    current: Iterable<readonly [string, Presence]>,
    altered: ReadonlySet<string>,
    now: number,
  ): readonly (readonly [watcher: string, accountIds: readonly string[]])[] {
    const changed = new Set(altered);
    const gone = new Set(this.reported.keys());
    for (const [id, state] of current) {
      gone.delete(id);
      if (this.reported.get(id) === state) continue;
      this.reported.set(id, state);
      changed.add(id);
    }
    for (const id of gone) {
      this.reported.delete(id);
      changed.add(id);
    }
    const concerned: [string, readonly string[]][] = [];
    for (const [watcher, { accountIds, until }] of this.watches) {
      if (until <= now) {
        this.watches.delete(watcher);
        continue;
      }
      const news = changed.size > 0 ? accountIds.filter((id) => changed.has(id)) : [];
      if (news.length > 0) concerned.push([watcher, news]);
    }
    return concerned;
  }
}
