import type { EngineError } from './engine-error.js';
import type { StartPlan } from './formation.js';
import type { MemberExit } from './member-process.js';

/**
 * Decides whether etcd may run on a node's folder (docs/development/design/recovery.md#detecting-damage). After the failure DAMAGED, the
 * verdict is on disk, and the next engine on this folder repairs the node.
 */
export interface DataGuard {
  /** Checks the files. For a damaged node, waits until the cluster has made it a learner, and returns how it joins. */
  prepare(signal: AbortSignal): Promise<StartPlan | undefined>;
  /** Asks the other nodes whether this folder has lost data, and when it may vote. The last step before the member starts. */
  consult(signal: AbortSignal): Promise<void>;
  /** Called when the process has ended by itself. Returns a failure if it must not be started again. */
  inspect(exit: MemberExit, isFirstStart: boolean): Promise<EngineError | undefined>;
  /** The cluster no longer has this folder's member. Returns a failure if a repair may have replaced it. */
  explainRemoval(): Promise<EngineError | undefined>;
}
