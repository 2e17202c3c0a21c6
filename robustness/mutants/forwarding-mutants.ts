import type { Edit, Mutant } from './mutant.js';

/** Every node builds its own commits, as beside a node of an older version. One writer hides bugs in their races. */
export const forwardOnlyCommits: Edit = {
  file: 'node/forwarding/forwarding-client.js',
  find: 'response.operationsVersion === operationsVersion',
  replace: 'false',
};

/** Servers with bugs in the forwarding of operations and commits to the leader's node. */
export const forwardingMutants: readonly Mutant[] = [
  {
    name: 'no-fence',
    does: 'applies a forwarded operation however late it arrives',
    breaks: ['G6'],
    faults: ['hold'],
    edits: [
      {
        file: 'chat/writer/commit-queue.js',
        find: 'fence.epoch >= this.log.epoch && !fence.isExpired()',
        replace: 'true',
      },
    ],
  },
  {
    name: 'overtake-on-new-path',
    does: "commits a sender's later messages by itself while earlier ones wait for the writer",
    breaks: ['G4'],
    faults: ['hold'],
    edits: [
      {
        file: 'chat/writer/forwarding/sender-queue.js',
        find: 'this.running.size > 0 &&',
        replace: 'false &&',
      },
    ],
  },
  {
    name: 'forward-blindly',
    does: "commits again what the leader's node may have committed, without what it was built on",
    breaks: ['G1', 'G3', 'G4', 'G6', 'G7'],
    // With these faults, the leader's node executes a commit, but its answer is lost.
    faults: ['cut-out', 'halt'],
    edits: [
      forwardOnlyCommits,
      {
        file: 'storage/etcd/forwarding.js',
        find: 'throw error;',
        replace: 'commit = { ...commit, checks: [] };',
      },
    ],
  },
  {
    name: 'take-before-commit',
    does: "tells other nodes that their commits are done when the leader's node has only received them",
    breaks: ['G1', 'G3', 'G4', 'G6', 'G7'],
    faults: ['kill', 'pause'],
    edits: [
      forwardOnlyCommits,
      {
        file: 'node/forwarding/forwarding-handler.js',
        find: 'outcome = await this.store.commit(decodeCommit(forwarded), forwarded.expires);',
        // Guesses the revision of the commit, so that the mistake is not noticed at once.
        replace: `
          const done = this.store.commit(decodeCommit(forwarded), forwarded.expires);
          const note = (one) => (this.last = Math.max(this.last ?? 0, one.revision ?? 0));
          done.then(note, () => undefined);
          outcome = this.last > 0 ? { ok: true, revision: this.last + 1 } : await done;`,
      },
    ],
  },
];
