import { setTimeout as sleep } from 'node:timers/promises';
import { EngineError } from './engine-error.js';
import { peersOf, planToResume, type StartPlan } from './formation.js';
import type { NodeFolder } from './node-folder.js';
import type { PeerClient } from './peer-client.js';
import { describeDifference, type Peers } from './peers.js';

/** Waits until one of `nodes` has made this node a learner, and returns the members. Can be repeated. */
export type RequestAdmission = (nodes: readonly string[], signal: AbortSignal) => Promise<Peers>;

export type AdmissionPlanOptions = {
  readonly folder: NodeFolder;
  readonly client: PeerClient;
  readonly admit: () => Promise<Peers>;
  readonly signal: AbortSignal;
};

/** Milliseconds between questions to the members, and after which one that is behind is ignored. */
const interval = 500;
const timeout = 10_000;

/** How a managed node without data joins its cluster. It never founds one. Throws what `admit` throws, or EngineError CLOSED. */
export async function planToJoin(options: AdmissionPlanOptions): Promise<StartPlan> {
  const { folder, admit, signal } = options;
  try {
    let peers = await admit();
    const end = performance.now() + timeout;
    while (!(await areKnown(peers, options)) && performance.now() < end) {
      await sleep(interval, undefined, { signal });
      peers = await admit();
    }
    await folder.update({ peers });
    return planToResume(peers);
  } catch (error) {
    if (signal.aborted) throw new EngineError('CLOSED', 'the node was stopped during startup');
    throw error;
  }
}

/** A new etcd compares its list with that of any one member, and exits if they differ. */
async function areKnown(peers: Peers, { client, signal }: AdmissionPlanOptions): Promise<boolean> {
  const views = await Promise.all(
    Object.values(peers).map(async (address) => client.cluster(address, { deadline: 1_000, signal })),
  );
  return views.every(
    (view) => !view || describeDifference(peersOf(view.members, peers), peers) === undefined,
  );
}
