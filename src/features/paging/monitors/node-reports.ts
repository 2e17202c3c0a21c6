import type { Time } from '../../../chat/context/types.js';
import { minute } from '../../../platform/time/durations.js';

/** Milliseconds for which a deadline waits for a node that may have refused its call. */
export const maxNodeWait = 5 * minute;
/** Milliseconds after which an alert names a node that doesn't store calls. Several probes have failed by then. */
const absentAfter = 30_000;

/** What a node tells the others about calls to monitors. Nodes up to 0.6.0 tell nothing. */
export type NodeReport = {
  /** Since when at least one node has been ready at every moment. Undefined while this node isn't. */
  readonly availableSince?: Time | undefined;
  /** Since when it has had refused calls that it still has to store. */
  readonly refusedSince?: Time | undefined;
};

/** Another member's latest report. */
export type OtherNode = NodeReport & {
  readonly nodeId: string;
  /** When it was asked for this report. Without a report: when this node began to ask. */
  readonly heardTime: Time;
  /** It has announced its shutdown, so it has no calls to store. */
  readonly hasStopped: boolean;
};

/** Whether a node may still store a call from before `time`. A node that has been away for long is no longer awaited. */
export function mayStoreCall(node: OtherNode, time: Time, now: Time): boolean {
  return !node.hasStopped && storedUntil(node) < time && now - storedUntil(node) < maxNodeWait;
}

/** The IDs of the nodes whose calls don't reach the store. */
export function absentNodes(nodes: readonly OtherNode[], now: Time): string[] {
  return nodes.filter((node) => now - storedUntil(node) > absentAfter).map(({ nodeId }) => nodeId);
}

function storedUntil({ heardTime, refusedSince = Infinity }: OtherNode): Time {
  return Math.min(heardTime, refusedSince);
}
