import { ClockState } from '../../api/holdfast/v1/cluster_pb.js';
import type { ClockReading } from './service-clock.js';

const states: Record<ClockReading['state'], ClockState> = {
  confirmed: ClockState.CONFIRMED,
  outvoted: ClockState.OUTVOTED,
  unconfirmed: ClockState.UNCONFIRMED,
  jumped: ClockState.JUMPED,
};

/** The fields of a node's status that describe its clock. */
export function encodeClock({ state, offset }: ClockReading): {
  readonly clockState: ClockState;
  readonly clockOffsetMs: bigint;
} {
  return { clockState: states[state], clockOffsetMs: BigInt(Math.round(offset)) };
}
