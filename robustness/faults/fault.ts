import type { Cluster } from '../../harness/cluster.js';
import type { Network } from '../../harness/network.js';
import type { NodeProcess } from '../cluster/node-process.js';
import type { Random } from '../random.js';

/** All kinds of faults, as in the option `--faults`. */
export const faultKinds = [
  'writer',
  'kill',
  'crash',
  'pause',
  'halt',
  'cut',
  'cut-out',
  'cut-in',
  'block-raft',
  'hold',
  'slow',
  'handover',
  'clock',
  'clock-start',
  'clock-leader',
  'restart',
  'rolling-restart',
  'replace',
  'compact',
  'defragment',
  'quota',
] as const;

export type FaultKind = (typeof faultKinds)[number];
/** `writer` is no fault by itself: it aims others at the leader's node. */
export type PlainKind = Exclude<FaultKind, 'writer'>;

export const clockKinds: readonly FaultKind[] = ['clock', 'clock-start', 'clock-leader'];

/** Breaks something, and repairs it later. */
export interface Fault {
  readonly kind: FaultKind;
  /** Numbers of the affected nodes. */
  readonly nodes: readonly number[];
  /** Whether the fault prevents these nodes from serving. */
  readonly stops: boolean;
  /** Resolves when the fault is in force, with a text that proves it. */
  begin(): Promise<string>;
  /** Resolves when everything works again, with a text that proves that the fault happened. */
  heal(): Promise<string>;
}

export type FaultParts = {
  readonly cluster: Cluster<NodeProcess, Network>;
  readonly random: Random;
  /** Resolves once every node is healthy again. */
  readonly allHealthy: () => Promise<void>;
  /** `fill` resolves when the store is full, `empty` when it has space again. */
  readonly filler: Filler;
};

export interface Filler {
  fill(): Promise<string>;
  empty(): Promise<string>;
}
