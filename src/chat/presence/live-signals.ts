import type { Signal } from '../../model/signal.js';
import type { FeatureEvent, Typing } from '../context/types.js';

/** A connected person. Both fields are milliseconds from now, because the clocks of nodes differ. */
export type Present = {
  readonly accountId: string;
  readonly activeFor: number;
  readonly connectedFor: number;
};

/** What a node tells the others about the people connected to it. */
export type LiveShare = {
  readonly present: readonly Present[];
  readonly typing: readonly Typing[];
  readonly signals?: readonly Signal[];
};

/** The event that the members get for a signal. */
export type SignalEvent = (signal: Signal) => FeatureEvent;
