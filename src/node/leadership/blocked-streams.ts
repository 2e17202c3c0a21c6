// A leader's heartbeats to a silent member fill the socket's buffer in about 35 s. etcd then blocks for 5 s, in which it can't
// take that member's new stream (docs/development/design/cluster.md#the-end-of-an-outage).

export type BlockedStreamsDependencies<Voter> = {
  /** The other voters that have missed their last probe on all ports. Empty unless this node leads. */
  readonly missing: () => readonly Voter[];
  readonly isSilent: (voter: Voter) => Promise<boolean>;
  readonly closeStreams: (voter: Voter) => Promise<void>;
};

/** Closes a leader's streams to each member that falls silent, before they block. */
export class BlockedStreams<Voter extends { readonly id: string }> {
  /** By ID: the missing voters whose streams are closed. */
  private readonly closed = new Set<string>();

  constructor(private readonly dependencies: BlockedStreamsDependencies<Voter>) {}

  async step(): Promise<void> {
    const { missing, isSilent, closeStreams } = this.dependencies;
    const voters = missing();
    for (const id of this.closed) if (!voters.some((voter) => voter.id === id)) this.closed.delete(id);
    await Promise.all(
      voters.map(async (voter) => {
        if (this.closed.has(voter.id) || !(await isSilent(voter))) return;
        await closeStreams(voter);
        this.closed.add(voter.id);
      }),
    );
  }
}
