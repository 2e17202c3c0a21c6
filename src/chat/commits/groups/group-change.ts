import { ChatError } from '../../errors/chat-error.js';
import type { ThreadNeed } from '../threads/thread-base.js';
import type { GroupCommitBuilder } from './group-commit-builder.js';
import type { GroupState } from './group-state.js';

/**
 * Thrown by `apply` when an earlier change in the same commit has invalidated what `prepare` read.
 * `changeGroup` then starts again.
 */
export class Overtaken extends ChatError {
  constructor() {
    super('CONTENDED');
  }
}

export type Change<T> = {
  /** Folded usernames of the members that `apply` needs. */
  readonly names: readonly string[];
  /** Approximate number of writes in the commit. Default: 6. */
  readonly weight?: number;
  /** Whether the change may use a full store's whole reserve. Default: false. */
  readonly frees?: boolean;
  /** The threads that `apply` needs. Their `people` are those of `names` by default. */
  readonly threads?: readonly ThreadNeed[];
  /** Reads what else `apply` needs. Called again for each attempt. Throws ChatError. */
  readonly prepare?: (state: GroupState | undefined) => Promise<void>;
  /**
   * Makes the change, or throws ChatError before it has changed anything. `unsure`: an earlier attempt may
   * have been applied.
   */
  readonly apply: (draft: GroupCommitBuilder, unsure: boolean) => T;
};
