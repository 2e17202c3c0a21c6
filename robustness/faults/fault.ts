import type { Cluster } from '../../harness/cluster.js';
import type { Network } from '../../harness/network.js';
import { partialFaultNames } from '../../harness/partial-faults.js';
import type { PlantedMessage } from '../clients/archivist.js';
import type { NodeProcess } from '../cluster/node-process.js';
import type { Repair } from '../history/record.js';
import type { Random } from '../random.js';

/** Faults that damage one node's folder. */
export const damageKinds = ['flip', 'zero', 'lost-tail', 'lost-file', 'old-copy'] as const;
export const diskKinds = [...damageKinds, 'stale-majority', 'power-cut'] as const;
/** Faults that leave a node half working. */
export const partialKinds = [...partialFaultNames, 'live-flip'] as const;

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
  'outage',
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
  ...diskKinds,
  ...partialKinds,
] as const;

export type FaultKind = (typeof faultKinds)[number];
export type DamageKind = (typeof damageKinds)[number];
export type DiskKind = (typeof diskKinds)[number];
export type PartialKind = (typeof partialKinds)[number];
/** `writer` is no fault by itself: it aims others at the leader's node. */
export type PlainKind = Exclude<FaultKind, 'writer' | DiskKind | PartialKind>;

export function isPartial(kind: FaultKind): kind is PartialKind {
  return (partialKinds as readonly FaultKind[]).includes(kind);
}

export const clockKinds: readonly FaultKind[] = ['clock', 'clock-start', 'clock-leader'];

/** Breaks something, and repairs it later. */
export interface Fault {
  readonly kind: FaultKind;
  /** Numbers of the affected nodes. */
  readonly nodes: readonly number[];
  /** Whether the fault prevents these nodes from serving. */
  readonly stops: boolean;
  /** As in `FaultRecord`. */
  readonly recovery?: number;
  /** Milliseconds for which it stays in force. Default: the schedule chooses up to 12 seconds. */
  readonly lasts?: number;
  /** Only for faults of disks. */
  readonly repair?: Repair;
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
  readonly plantMessage: () => Promise<PlantedMessage>;
};

export interface Filler {
  fill(): Promise<string>;
  empty(): Promise<string>;
}
