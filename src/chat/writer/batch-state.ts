// The state machine of `CommitQueue.write`, which makes attempts until a batch of operations has its outcomes.
//
// An attempt builds a draft on the conversation's head and on the messages that the operations refer to. The state says
// where it gets these two. A batch starts with the cheapest source, because a commit checks both through the head's
// revision. It moves to a fresher source when that check fails, or when there is nothing to commit and so no check.
// It never moves back.
//
//   opening ─────────────── readHead ──▶ freshHead ◀── readHead ──────── cached
//      │ readMessages                        │ readMessages                 │ readMessages
//      ▼                                     ▼                              ▼
//   openingFreshMessages ── readHead ────▶ fresh ◀──── readHead ── freshMessages
//
// In any state, the batch ends when its commit is applied, when no operation is left, or with an error.

type Name = 'opening' | 'cached' | 'freshHead' | 'openingFreshMessages' | 'freshMessages' | 'fresh';

/** The transitions, each with the state that it leads to. */
type Transitions = {
  /**
   * The head was read from the store: after a commit with a conflict or an unknown outcome, to confirm a draft that
   * changes nothing, or because loading found no conversation, which takes a quorum to tell.
   */
  readonly readHead: Name;
  /** A draft that changes nothing has used messages that may be outdated. Later attempts read them from the store. */
  readonly readMessages: Name;
};

/** `fresh`: includes all that was acknowledged before the operations were requested. */
export type BatchState = {
  /** `absent`: the conversation is assumed not to exist, without a read. */
  readonly head: 'absent' | 'cached' | 'fresh';
  /** `cached`: from `RecentMessages` or the node's replica, at least as new as the head. */
  readonly messages: 'cached' | 'fresh';
  readonly next: Transitions;
};

const states: Readonly<Record<Name, BatchState>> = {
  /** The start for first messages, whose senders have just read that the conversation does not exist. */
  opening: {
    head: 'absent',
    messages: 'cached',
    next: { readHead: 'freshHead', readMessages: 'openingFreshMessages' },
  },
  /** The start for all other batches. Most are committed here, at the first attempt. */
  cached: {
    head: 'cached',
    messages: 'cached',
    next: { readHead: 'freshHead', readMessages: 'freshMessages' },
  },
  /** The head was read for this batch. A batch that keeps losing to other writers stays here. */
  freshHead: {
    head: 'fresh',
    messages: 'cached',
    next: { readHead: 'freshHead', readMessages: 'fresh' },
  },
  /** First messages that refer to other messages were refused, such as a reply. */
  openingFreshMessages: {
    head: 'absent',
    messages: 'fresh',
    next: { readHead: 'fresh', readMessages: 'openingFreshMessages' },
  },
  /** The cached messages left nothing to do, such as for a reaction that another node may have removed since. */
  freshMessages: {
    head: 'cached',
    messages: 'fresh',
    next: { readHead: 'fresh', readMessages: 'freshMessages' },
  },
  /** Nothing is left to confirm: a draft that changes nothing is final. */
  fresh: {
    head: 'fresh',
    messages: 'fresh',
    next: { readHead: 'fresh', readMessages: 'fresh' },
  },
};

/** `opens`: all operations are first messages, and this node knows no head. */
export function firstState(opens: boolean): BatchState {
  return opens ? states.opening : states.cached;
}

export function nextState(state: BatchState, transition: keyof Transitions): BatchState {
  return states[state.next[transition]];
}

/**
 * What follows a draft that changes nothing: a transition, or `settle` if its outcomes are final. `usesMessages`: the
 * operations refer to stored messages. `needsFreshHead`: as `LogKind.answersByCurrentState`.
 */
export function stepWithoutCommit(
  { head, messages }: BatchState,
  usesMessages: boolean,
  needsFreshHead: boolean,
): keyof Transitions | 'settle' {
  if (usesMessages && messages === 'cached') return 'readMessages';
  if (head === 'absent' || (head === 'cached' && needsFreshHead)) return 'readHead';
  return 'settle';
}
