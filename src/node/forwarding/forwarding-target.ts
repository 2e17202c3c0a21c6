import type { ExecuteForwarded } from '../../chat/writer/forwarding/remote-writer.js';
import type { Commit, CommitResult } from '../../storage/kv/store.js';

/** What a node does for the others of its cluster. */
export interface ForwardingTarget {
  /**
   * Commits through this node's member. `expires`: when the caller gives up, on this node's clock
   * `performance.now`. Throws StoreError.
   */
  commit(commit: Commit, expires: number): Promise<CommitResult>;
  /** What executes forwarded operations. Returns undefined until the node serves. */
  readonly writer?: () => ExecuteForwarded | undefined;
  /** Called before forwarded operations are executed. */
  readonly onOperations?: () => void;
}
