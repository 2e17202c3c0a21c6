import type { Rewind } from '../../model/rewind.js';
import { Listeners } from '../async/listeners.js';

export { decodeRewind } from '../../wire/generation.js';

/** The newest rewind that a client has seen. Its generation never decreases. */
export class RewindTracker {
  private readonly listeners = new Listeners<Rewind>();

  constructor(
    private rewind: Rewind | undefined,
    /** False until the first response if the program stores no rewind: it can't tell whether one is new. */
    public isKnown: boolean,
  ) {}

  get latest(): Rewind | undefined {
    return this.rewind;
  }

  get generation(): number {
    return this.rewind?.generation ?? 0;
  }

  /** The generation of the message numbers that the program has now. */
  get knownGeneration(): number | undefined {
    return this.isKnown ? this.generation : undefined;
  }

  /** Calls the listener before any request of a new generation. Returns a function that removes it. */
  readonly subscribe = (listener: (rewind: Rewind) => void): (() => void) => this.listeners.add(listener);

  /** Takes a rewind from a server, or from another process with the same login. */
  learn(rewind: Rewind | undefined): void {
    if (!rewind || rewind.generation <= this.generation) return;
    this.rewind = rewind;
    this.isKnown = true;
    this.listeners.call(rewind);
  }
}
