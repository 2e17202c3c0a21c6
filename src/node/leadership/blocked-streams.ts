// A leader's heartbeats to a silent member fill the socket's buffer in about 35 s. etcd then blocks for 5 s, in which it can't
// take that member's new stream (docs/development/design/cluster.md#the-end-of-an-outage).

export type BlockedStreamsDependencies<Voter> = {
  /** The other voters that have missed their last probe. Empty unless this node leads. */
  readonly missing: () => readonly Voter[];
  readonly isSilent: (voter: Voter) => Promise<boolean>;
  readonly closeStreams: (voter: Voter) => Promise<void>;
};

/** Closes a leader's streams to each member that falls silent, before they block. */
export class BlockedStreams<Voter extends { readonly id: string }> {
  private handled: ReadonlySet<string> = new Set();

  constructor(private readonly dependencies: BlockedStreamsDependencies<Voter>) {}

  async step(): Promise<void> {
    const { missing, isSilent, closeStreams } = this.dependencies;
    const voters = missing();
    const fresh = voters.filter(({ id }) => !this.handled.has(id));
    this.handled = new Set(voters.map(({ id }) => id));
    await Promise.all(
      fresh.map(async (voter) => {
        if (await isSilent(voter)) await closeStreams(voter);
      }),
    );
  }
}
