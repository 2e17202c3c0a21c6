import { backOffDelay } from '../../platform/retry/back-off.js';
import { byQuorumTime, quorumTime, type Topology } from './topology.js';

/** What a move must save: milliseconds, further multiples of the leader's lag, and a part of its quorum time. */
const margins = { absolute: 10, lag: 4, relative: 0.3 };
/** Milliseconds for which a node must be better without interruption. */
const sustain = 15_000;
/** Milliseconds between observations that count as an interruption. */
const maxGap = 5_000;
const lagSamples = 15;
/** Milliseconds after an attempt. Each further attempt doubles them, until there was none for `reset`. */
const cooldown = { first: 60_000, longest: 32 * 60_000, reset: 60 * 60_000 };

export type Observation = {
  readonly leader: string;
  readonly term: number;
  readonly topology: Topology;
  /** Milliseconds by which the leader's timer was late. Load makes a node look distant. */
  readonly lag: number;
};

/** The last attempt to move. `age`: in milliseconds. `streak`: its number since the cool-down was reset. */
export type LastMove = { readonly age: number; readonly streak: number };

/** Decides when leadership should move (docs/development/design/cluster.md#choosing-the-leader). `now` is always on a monotonic clock. */
export class PlacementPolicy {
  private betterSince = new Map<string, number>();
  private lags: readonly number[] = [];
  private observed = { at: -Infinity, term: 0 };
  private attempt = { at: -Infinity, streak: 0 };

  /** Returns the nodes that should lead instead, best first. They then have to prove themselves again. */
  observe({ leader, term, topology, lag }: Observation, now: number): string[] {
    if (term !== this.observed.term || now - this.observed.at > maxGap) this.betterSince.clear();
    this.observed = { at: now, term };
    this.lags = [...this.lags, Math.max(0, lag)].slice(-lagSamples);
    const medianLag = this.lags.toSorted((a, b) => a - b)[Math.floor(this.lags.length / 2)] ?? 0;
    const current = quorumTime(topology, leader);
    const margin = Math.max(margins.absolute + margins.lag * medianLag, margins.relative * current);
    const better = byQuorumTime(topology).filter(
      (id) => current < Infinity && quorumTime(topology, id) <= current - margin,
    );
    this.betterSince = new Map(better.map((id) => [id, this.betterSince.get(id) ?? now]));
    if (this.isCoolingDown(now)) return [];
    const due = [...this.betterSince].filter(([, since]) => now - since >= sustain).map(([id]) => id);
    for (const id of due) this.betterSince.delete(id);
    return due;
  }

  isCoolingDown(now: number): boolean {
    const { at, streak } = this.attempt;
    return now - at < backOffDelay(streak - 1, cooldown);
  }

  /** A transfer pauses writing even if it fails, so every attempt counts. */
  noteAttempt(now: number): void {
    this.attempt = { at: now, streak: (this.lastMove(now)?.streak ?? 0) + 1 };
  }

  lastMove(now: number): LastMove | undefined {
    const age = now - this.attempt.at;
    return age < cooldown.reset ? { age, streak: this.attempt.streak } : undefined;
  }

  /** Takes over another node's `lastMove` if that is the later one. */
  adopt({ age, streak }: LastMove, now: number): void {
    if (now - age > this.attempt.at) this.attempt = { at: now - age, streak };
  }
}
