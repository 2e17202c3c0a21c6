// Which nodes get visitors, as one node sees it. Each round brings what the nodes say about themselves. Time is counted in
// rounds, so that a pause of this process never looks like the silence of the others.

/** `waiting`: it runs, but cannot serve now. `leaving`: it is about to stop. */
export type Readiness = 'ready' | 'waiting' | 'leaving';

/** Milliseconds. */
export const roundInterval = 500;

/** In rounds. */
export const patience = {
  /** Without a response. A busy node responds sooner. */
  silent: 6,
  /** A response that is older does not show that a majority works. */
  fresh: 3,
  /** Not ready while another node is. Nodes learn of a new leader at different times. */
  behind: 4,
  /** No node is ready, but a majority responds, as during an election. */
  election: 20,
  /** Ready without a break, until a node that has dropped out returns. */
  steady: 6,
};

export type Voter = { readonly id: string; readonly votes: boolean };

type NodeState = {
  said: Readiness;
  silent: number;
  behind: number;
  /** The rounds that it still has to be ready for. */
  probation: number;
  isListed: boolean;
};

export class ReadinessView {
  private readonly states = new Map<string, NodeState>();
  private leaderless = 0;

  /** Whether visitors may be sent to the node. */
  isListed(id: string): boolean {
    return this.states.get(id)?.isListed ?? false;
  }

  hear(id: string, said: Readiness): void {
    const state = this.states.get(id) ?? { said, silent: 0, behind: 0, probation: 0, isListed: false };
    this.states.set(id, state);
    state.said = said;
    state.silent = 0;
    if (said === 'leaving') state.isListed = false;
    if (said !== 'ready') return;
    // A node that has just returned is better than none.
    const all = [...this.states.values()];
    if (!all.some(({ isListed }) => isListed)) for (const one of all) one.probation = 0;
    state.isListed ||= state.probation === 0;
  }

  /** Begins the next round. `members`: including this node. */
  advance(members: readonly Voter[]): void {
    for (const [id, state] of this.states) {
      if (members.some((member) => member.id === id)) state.silent += 1;
      else this.states.delete(id);
    }
    const works = (state: NodeState): boolean => state.said === 'ready' && state.silent <= patience.fresh;
    const hasLeader = [...this.states.values()].some(works);
    this.leaderless = hasLeader ? 0 : this.leaderless + 1;
    const mayElect = this.leaderless <= patience.election && this.hearsMajority(members);
    for (const state of this.states.values()) {
      const isWaiting = state.said === 'waiting';
      state.behind = isWaiting && hasLeader ? state.behind + 1 : 0;
      const isLost = isWaiting && (hasLeader ? state.behind >= patience.behind : !mayElect);
      if (state.silent >= patience.silent || isLost) {
        if (state.isListed) state.probation = patience.steady;
        state.isListed = false;
      }
      if (state.probation > 0) state.probation = works(state) ? state.probation - 1 : patience.steady;
    }
  }

  /** Call this after a long pause of the process, in which anything may have happened. */
  forget(): void {
    this.states.clear();
  }

  private hearsMajority(members: readonly Voter[]): boolean {
    const voters = members.filter(({ votes }) => votes);
    const heard = voters.filter(({ id }) => (this.states.get(id)?.silent ?? Infinity) < patience.silent);
    return heard.length > voters.length / 2;
  }
}
