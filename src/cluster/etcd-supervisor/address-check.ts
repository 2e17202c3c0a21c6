// etcd accepts a member's messages from any address. That lets a folder move to another machine, and it would also let two
// copies of a folder vote as one member. These checks run before etcd starts (docs/development/design/cluster.md#changing-a-nodes-address).
import { setTimeout as sleep } from 'node:timers/promises';
import { EngineError } from './engine-error.js';
import type { EngineLogger } from './engine-logger.js';
import type { FormationTiming } from './formation.js';
import type { FolderRecord, NodeFolder } from './node-folder.js';
import type { ClusterView, PeerClient, PeerMember } from './peer-client.js';
import type { Peers } from './peers.js';
import { isOf } from './removal-check.js';

export type AddressCheckOptions = {
  readonly folder: Pick<NodeFolder, 'record' | 'path' | 'noteMove'>;
  /** A managed node configures only itself. */
  readonly configured: Peers;
  readonly client: Pick<PeerClient, 'cluster'>;
  readonly logger: EngineLogger;
  readonly signal?: AbortSignal;
} & FormationTiming;

/** By the address at which a member of this cluster has responded. */
type Views = ReadonlyMap<string, ClusterView>;

export const recoverAdvice =
  'create a new cluster from one node\'s data folder with "holdfast recover" (docs/admin/recovery.md)';

const moveGuide = 'docs/admin/cluster.md#change-the-address-of-a-node';

/** For a node whose machine no longer has the IP address `host`. */
export function addressLost(record: FolderRecord, host: string): EngineError {
  const { nodeId, peers } = record;
  const confirm =
    Object.keys(peers).length === 1
      ? ''
      : `, run "holdfast node move ${nodeId} NEW_ADDRESS" on another node,`;
  return new EngineError(
    'START_FAILED',
    `${nodeId} is configured for ${host}, but this machine does not have that IP address. ` +
      `If the machine's address has changed, set "${addressKey(record)}" to the new one${confirm} and start the node again (${moveGuide}). ` +
      `If this machine is a clone and ${nodeId} still runs elsewhere, do not start it.`,
  );
}

/**
 * Resolves when the member may start. One that has moved waits, without a time limit, for a member that has not. Throws
 * what `checkAddresses` throws, or EngineError CLOSED.
 */
export async function awaitSafeStart(options: AddressCheckOptions): Promise<void> {
  const { folder, configured, logger, signal, interval = 250, patience = 3_000 } = options;
  let warnAt = performance.now() + patience;
  while (!(await checkAddresses(options))) {
    if (performance.now() > warnAt) {
      warnAt = Infinity;
      logger.warn(
        {},
        `this node's address has changed, so it waits for a member that has kept its own address (${unmoved(folder.record, configured).join(', ')}). ` +
          `Start one of them, and check that their firewalls allow the new address. If every node has moved, ${recoverAdvice}.`,
      );
    }
    await sleep(interval, undefined, { signal }).catch(() => undefined);
    if (signal?.aborted) throw new EngineError('CLOSED', 'the node was stopped during startup');
  }
}

/** Returns whether the member may start now. Throws EngineError DUPLICATE, PEERS_DIFFER. */
export async function checkAddresses(options: AddressCheckOptions): Promise<boolean> {
  const { folder, configured } = options;
  const earlier = folder.record.supersededAt;
  // A start at the old address may have come between `node move` and the change of the configuration.
  if (earlier !== undefined && earlier !== configured[folder.record.nodeId])
    throw superseded(folder, earlier);
  const views = await askMembers(options);
  await acceptMove(options, views);
  const { record } = folder;
  if (record.supersededAt !== undefined) {
    // Nobody responds until the node has a certificate for its new address.
    if (views.size === 0) return false;
    throw superseded(folder, record.supersededAt);
  }
  const members = [...views.values()].flatMap((view) => view.members);
  const supersededAt = findSuccessor(record, members);
  if (supersededAt !== undefined) {
    await folder.noteMove({ supersededAt });
    throw superseded(folder, supersededAt);
  }
  refuseRunningCopies(record, views);
  for (const [id, address] of Object.entries(configured)) {
    const recorded = record.peers[id] ?? address;
    const isConfirmed = members.some((member) => member.name === id && member.address === address);
    if (recorded !== address && views.has(recorded) && !isConfirmed)
      throw refusal(record, id, address, `${id} is still responding at its old address`);
  }
  return !isMoving(record, configured) || mayMove(record, configured, views);
}

/** Whether the cluster, as far as the record knows, still has an earlier address for this node. */
export function isMoving({ nodeId, peers }: FolderRecord, configured: Peers): boolean {
  return peers[nodeId] !== configured[nodeId];
}

/** Asks at every address that a member has or had. */
export async function askMembers({
  folder,
  configured,
  client,
  signal,
}: AddressCheckOptions): Promise<Views> {
  const { peers, clusterId, vacated = [] } = folder.record;
  const addresses = [
    ...Object.values(peers),
    ...Object.values(configured),
    ...vacated.map(({ address }) => address),
  ];
  const views = new Map<string, ClusterView>();
  await Promise.all(
    [...new Set(addresses)].map(async (address) => {
      const view = await client.cluster(address, { deadline: 1_000, signal });
      if (view && isOf(view, clusterId)) views.set(address, view);
    }),
  );
  return views;
}

/**
 * The address to which another copy of this folder has moved the member. One witness is enough: a list that is out of date
 * can only have addresses that this folder knows as its own.
 */
export function findSuccessor(
  { nodeId, memberId, peers, claimed = [] }: FolderRecord,
  members: readonly Pick<PeerMember, 'id' | 'address'>[],
): string | undefined {
  const own = [peers[nodeId], ...claimed];
  return members.find(({ id, address }) => id === memberId && !own.includes(address))?.address;
}

export function superseded({ record, path }: AddressCheckOptions['folder'], address: string): EngineError {
  return new EngineError(
    'DUPLICATE',
    `${record.nodeId} has moved to ${address}, so ${path} is an old copy of its data folder and must never be started again. Move it somewhere else. ` +
      `But if you ran "holdfast node move" for this folder, set "${addressKey(record)}" to the new address, and start the node while a majority of the others is running.`,
  );
}

export function stillRuns({ nodeId, peers }: FolderRecord): EngineError {
  return new EngineError(
    'DUPLICATE',
    `${nodeId} is already running at ${peers[nodeId] ?? ''}, and a copy of its data folder must not run at the same time. ` +
      'Keep that node, and move this copy somewhere else.',
  );
}

/**
 * Claims the configured address if `node move` has given it to this member. An old copy of a folder that has moved by
 * itself looks the same. So this needs a majority of other members, whose nodes know it for an old copy (witnesses.ts).
 */
async function acceptMove({ folder, configured }: AddressCheckOptions, views: Views): Promise<void> {
  const { record } = folder;
  const { nodeId, memberId, peers, claimed = [] } = record;
  const [from = '', to = ''] = [peers[nodeId], configured[nodeId]];
  if (from === to || claimed.includes(to) || views.has(from) || views.has(to)) return;
  const isListed = [...views.values()].some(({ members }) =>
    members.some(({ id, address }) => id === memberId && address === to),
  );
  if (isListed && isMajority(record, views, [...views.keys()]))
    await folder.noteMove({ claimed: [...new Set([...claimed, from, to])], supersededAt: undefined });
}

/** Whether the members at these addresses are a majority of the voters. */
function isMajority({ peers }: FolderRecord, views: Views, addresses: readonly string[]): boolean {
  const members = [...views.values()].flatMap((view) => view.members);
  const learners = new Set(members.filter(({ learner }) => learner).map((member) => member.address));
  const voters = (some: readonly string[]): number => some.filter((one) => !learners.has(one)).length;
  return voters(addresses) > voters(Object.values(peers)) / 2;
}

function refuseRunningCopies(record: FolderRecord, views: Views): void {
  if (views.has(record.peers[record.nodeId] ?? '')) throw stillRuns(record);
  // An old copy that has started while all others were down would vote in their first election.
  for (const { memberId, address } of record.vacated ?? []) {
    const copy = views.get(address)?.members.find((one) => one.id === memberId && one.address === address);
    if (!copy) continue;
    throw new EngineError(
      'DUPLICATE',
      `${copy.name} has moved, but an old copy of its data folder is still running at ${address}. ` +
        'Stop that copy and move its folder somewhere else, then start this node again.',
    );
  }
}

function mayMove(record: FolderRecord, configured: Peers, views: Views): boolean {
  const { nodeId, memberId, peers, claimed = [], vacated = [] } = record;
  const address = configured[nodeId] ?? '';
  const refuse = (reason: string, advice: string): EngineError =>
    refusal(record, nodeId, address, reason, advice);
  const replace = `replace ${nodeId} (docs/admin/failures.md)`;
  if (memberId === undefined) throw refuse('this node has never been part of the running cluster', replace);
  if (Object.values(peers).includes(address))
    throw refuse('the new address belongs to another member', 'choose another port');
  // A copy that was left behind would take a former address for old news.
  if (vacated.some((one) => one.memberId === memberId && one.address === address))
    throw refuse('a node cannot go back to an address it used before', replace);
  // The only member has nobody to ask, and nobody to confuse.
  if (Object.keys(peers).length === 1) return true;
  const anchors = unmoved(record, configured);
  if (anchors.length === 0) throw refuse('no member still has its original address', recoverAdvice);
  const up = anchors.filter((one) => views.has(one));
  // A move that has begun may be committed already, and must be finished.
  if (isMajority(record, views, up) && !claimed.includes(address))
    throw refuse(
      'a majority of the cluster is already running without this node, and expects it at its old address',
      `confirm the new address by running "holdfast node move ${nodeId} ${address}" on another node (${moveGuide})`,
    );
  return up.length > 0;
}

/** The addresses of the members that have not moved, as far as the configuration shows. */
function unmoved({ peers }: FolderRecord, configured: Peers): string[] {
  return Object.entries(peers).flatMap(([id, address]) =>
    (configured[id] ?? address) === address ? [address] : [],
  );
}

function addressKey({ origin }: FolderRecord): string {
  return origin ? 'node.address' : 'peers';
}

function refusal(
  record: FolderRecord,
  id: string,
  address: string,
  reason: string,
  advice?: string,
): EngineError {
  return new EngineError(
    'PEERS_DIFFER',
    `"${addressKey(record)}" lists ${id} at ${address} instead of ${record.peers[id] ?? ''}, but ${reason}. ` +
      `Correct the configuration${advice === undefined ? '' : `, or ${advice}`}.`,
  );
}
