/** Milliseconds for which a condition has to be gone before its announcement ends. */
const quietTime = { once: 45_000, flapping: 300_000 };
/** The shortest time for which episodes are remembered, in milliseconds. */
const minWindow = 900_000;
/** Episodes within the window that add up to an announcement, and that make its end wait longer. */
const flapEpisodes = { announce: 4, linger: 3 };
/** Milliseconds that even the shortest episode counts, because each one interrupts somebody. */
const minEpisode = 15_000;

/** A condition that exists now. */
export type Sighting = {
  readonly key: string;
  /** Each variant of a key has to last by itself. */
  readonly variant: string;
  /** Milliseconds until it is announced. Infinity: never. */
  readonly delay: number;
  /**
   * `held`: its time does not count, and an announcement neither begins nor ends. `silenced`: its time counts, but it is
   * not announced.
   */
  readonly state: 'open' | 'held' | 'silenced';
  /** Another node, or this one before a restart, has already waited for the delay. */
  readonly isOverdue: boolean;
};

type Episode = { readonly variant: string; readonly begin: number; readonly isRelapse: boolean; end: number };

type History = {
  episodes: Episode[];
  current: Episode | undefined;
  window: number;
  isPresent: boolean;
  isAnnounced: boolean;
  isFlapping: boolean;
  lastSeen: number;
  lastAnnounced: number;
};

/** Decides when operators are told that a condition has begun and ended. It has no clock and no timers. */
export class Announcements {
  private readonly histories = new Map<string, History>();

  has(key: string): boolean {
    return this.histories.get(key)?.isAnnounced ?? false;
  }

  /** Call it regularly with all conditions. `now`: milliseconds of a monotonic clock. */
  update(now: number, sightings: readonly Sighting[]): void {
    const present = new Set(sightings.map(({ key }) => key));
    for (const sighting of sightings) if (sighting.delay !== Infinity) this.see(now, sighting);
    for (const [key, history] of this.histories) {
      history.isPresent = present.has(key);
      if (!history.isPresent) {
        const quiet = now - history.lastSeen;
        history.current = undefined;
        if (quiet >= quietTime[history.isFlapping ? 'flapping' : 'once']) history.isAnnounced = false;
        if (quiet >= history.window) this.histories.delete(key);
      }
      if (history.isAnnounced) history.lastAnnounced = now;
    }
  }

  private see(now: number, { key, variant, delay, state, isOverdue }: Sighting): void {
    const history = this.histories.get(key) ?? newHistory();
    this.histories.set(key, history);
    history.lastSeen = now;
    history.window = Math.max(minWindow, 3 * delay);
    if (state === 'held') {
      history.current = undefined;
      return;
    }
    let { current } = history;
    if (current?.variant !== variant) {
      const isRelapse = !history.isPresent && now - history.lastAnnounced < minWindow;
      current = { variant, begin: now, end: now, isRelapse };
      history.episodes.push(current);
    }
    current.end = now;
    history.current = current;
    history.episodes = history.episodes.filter(({ end }) => now - end < history.window);
    const alike = history.episodes.filter((episode) => episode.variant === variant);
    const total = alike.reduce((sum, { begin, end }) => sum + Math.max(minEpisode, end - begin), 0);
    const age = now - current.begin;
    const isDue = isOverdue || age >= delay || (alike.length >= flapEpisodes.announce && total >= delay);
    history.isAnnounced = state === 'open' && (history.isAnnounced || isDue);
    history.isFlapping = alike.length >= flapEpisodes.linger || (current.isRelapse && age < minWindow);
  }
}

function newHistory(): History {
  return {
    episodes: [],
    current: undefined,
    window: minWindow,
    isPresent: false,
    isAnnounced: false,
    isFlapping: false,
    lastSeen: -Infinity,
    lastAnnounced: -Infinity,
  };
}
