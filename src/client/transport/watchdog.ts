// A timeout cannot tell a dead server from a slow link, so it has to be long. A comparison can: if another server answers
// several pings in a row while this one answers nothing, the link works. The same pings show which servers to go to.
import { backOffDelay } from '../../platform/retry/back-off.js';
import { ClientError } from '../client-error.js';
import type { StatusRequester } from './status-requester.js';

/** Milliseconds without an answer until a server is pinged, and between two comparisons. */
const defaultQuiet = 1_000;
/** Milliseconds that this ping has before the other servers are pinged too. */
const headStart = 500;
/** Milliseconds to wait for another server, whose name may have to be resolved first. */
const searchDeadline = 5_000;
/** Further pings that the first other server has to answer. They take long on a slow or clogged link. */
const proofs = 3;
/** Milliseconds that a comparison lasts at least. It doubles with each recent move, in case moving does not help. */
const graces = { first: 1_000, longest: 16_000 };
const movesMemory = 60_000;

/** `refused`: something has responded with an error, such as a proxy. */
type Outcome = 'ready' | 'unready' | 'refused' | 'silent';

/** Leaves a server that is silent while others answer. It never leaves one without a better one in sight. */
export class Watchdog {
  private readonly comparing = new Set<string>();
  private moveTimes: number[] = [];

  constructor(private readonly caller: Pick<StatusRequester, 'parts' | 'on'>) {}

  /**
   * Runs an action that waits for a server. If the server turns out to be silent, the action's signal aborts, and this
   * rejects with CONNECTION_LOST. `quiet`: milliseconds of waiting that are no cause for doubt.
   */
  async during<T>(
    server: string,
    outer: AbortSignal,
    action: (signal: AbortSignal) => Promise<T>,
    quiet = defaultQuiet,
  ): Promise<T> {
    const { servers, clock } = this.caller.parts;
    const stop = new AbortController();
    const done = new AbortController();
    const forward = () => {
      stop.abort(outer.reason);
      done.abort('done');
    };
    outer.addEventListener('abort', forward);
    let unwatch: (() => void) | undefined;
    const left = new Promise<never>((_, reject) => {
      unwatch = servers.onFailed((failed) => {
        if (failed !== server || !servers.isSilent(server)) return;
        const error = ClientError.ofConnection('CONNECTION_LOST', new Error('only other servers answer'));
        reject(error);
        stop.abort(error);
      });
    });
    const watch = async () => {
      for (await clock.wait(quiet, done.signal); !done.signal.aborted; await clock.wait(quiet, done.signal))
        if (!servers.hasAnswered(server, quiet - 1)) await this.compare(server, done.signal, true);
    };
    void watch();
    try {
      return await Promise.race([action(stop.signal), left]);
    } finally {
      done.abort('done');
      unwatch?.();
      outer.removeEventListener('abort', forward);
    }
  }

  /** For a server that owes the answer to a ping until the signal aborts. Never throws. */
  async suspect(server: string, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.compare(server, signal, false);
      await this.caller.parts.clock.wait(defaultQuiet, signal);
    }
  }

  private async compare(server: string, outer: AbortSignal, needsPing: boolean): Promise<void> {
    const { servers, clock } = this.caller.parts;
    const others = servers.all.filter((other) => other !== server);
    const key = `${needsPing} ${server}`;
    if (others.length === 0 || this.comparing.has(key)) return;
    this.comparing.add(key);
    const began = clock.now();
    const done = new AbortController();
    const stop = () => done.abort();
    outer.addEventListener('abort', stop);
    if (needsPing) {
      void this.ping(server, done.signal).then((outcome) => outcome === 'silent' || stop());
      await clock.wait(headStart, done.signal);
    }
    const outcomes = done.signal.aborted ? undefined : await this.race(others, done.signal);
    const isSilent = outcomes && !done.signal.aborted && !servers.hasAnswered(server, clock.now() - began);
    stop();
    outer.removeEventListener('abort', stop);
    this.comparing.delete(key);
    if (!isSilent) return;
    this.moveTimes.push(clock.now());
    servers.avoid([server, ...others.filter((other) => (outcomes.get(other) ?? 'silent') === 'silent')]);
    for (const other of others) if (outcomes.get(other) === 'unready') servers.failed(other);
    servers.failed(server);
  }

  /** Pings all at once, because some of them may be dead too. Undefined unless one proves that the link works. */
  private async race(
    others: readonly string[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<string, Outcome> | undefined> {
    const { clock } = this.caller.parts;
    this.moveTimes = this.moveTimes.filter((time) => clock.now() - time < movesMemory);
    const grace = clock.wait(backOffDelay(this.moveTimes.length, graces), signal);
    const outcomes = new Map<string, Outcome>();
    let hasProver = false;
    // One signal for each server, because Node.js prints a warning if a signal has over ten listeners.
    const stops = new Map(others.map((other) => [other, new AbortController()]));
    signal.addEventListener('abort', () => stops.forEach((stop) => stop.abort()));
    const prove = async ([other, { signal: own }]: [string, AbortController]) => {
      const outcome = await this.ping(other, own);
      outcomes.set(other, outcome);
      if (hasProver || !outcome.endsWith('ready')) throw ClientError.lost();
      hasProver = true;
      for (let count = 0; count < proofs; count += 1)
        if ((await this.ping(other, own)) === 'silent') return false;
      return true;
    };
    const isProven = await Promise.race([
      Promise.any([...stops].map(prove)).catch(() => false),
      clock.wait(searchDeadline, signal),
    ]);
    if (!isProven) return undefined;
    await grace;
    return outcomes;
  }

  /** Without a login, it is an ordinary request, so it neither waits behind an exchange's frames nor opens one. */
  private async ping(server: string, signal: AbortSignal): Promise<Outcome> {
    try {
      return (await this.caller.on(server).cluster.ping({}, { signal })).ready ? 'ready' : 'unready';
    } catch (error) {
      return signal.aborted || ClientError.from(error).serverFailed ? 'silent' : 'refused';
    }
  }
}
