import { basename, dirname, join } from 'node:path';
import { FolderError } from '../../platform/folder/folder-error.js';
import { MarkedFolder, conversionFormat, singleServerFormat } from '../../platform/folder/marked-folder.js';
import { listFolder } from '../../platform/folder/system-entries.js';
import { NodeFolder, type FolderRecord } from './node-folder.js';
import type { Peers } from './peers.js';

// A single server keeps its data in `server_data`, a node in a subfolder with its id. A configuration that misses
// existing data by one level, by its mode or by its node ids would start an empty service that is open to everybody.

export type DataLayout = {
  readonly serverData: string;
  readonly cluster: { readonly nodeId: string; readonly peers: Peers } | undefined;
  readonly awaitRestore?: boolean | undefined;
};

/** Names the folder and the option in messages. */
export type LayoutSettings = { readonly folder: string; readonly awaitRestore: string };

type FoundNode = { readonly path: string; readonly record: FolderRecord };

const ifObsolete = 'If you no longer need that data, move it somewhere else instead.';
const configKeys: LayoutSettings = { folder: '"server_data"', awaitRestore: '"await_restore": true' };

/** The `server_data` in which `recover` builds a node's new folder. */
export function recoveryFolder(serverData: string, nodeId: string): string {
  return join(serverData, `${nodeId}.recovering`);
}

/** Throws FolderError FOREIGN if the node's old folder is gone, and its new one is not in place yet. */
export async function refuseInterruptedRecovery({ serverData, cluster }: DataLayout): Promise<void> {
  if (!cluster || (await NodeFolder.look(join(serverData, cluster.nodeId)))) return;
  const folder = recoveryFolder(serverData, cluster.nodeId);
  if ((await nodesIn(folder)).length > 0)
    throw new FolderError(
      'FOREIGN',
      `the recovery in ${folder} was interrupted. Run "holdfast recover" again to finish it, or delete that folder.`,
    );
}

/**
 * Throws FolderError FOREIGN if the configuration has no data, but data lies where it has probably been overlooked.
 * Returns a warning if the configuration has data, and data of the other mode lies beside it. Changes nothing.
 */
export async function checkDataLayout(
  layout: DataLayout,
  settings: LayoutSettings = configKeys,
): Promise<string | undefined> {
  const { serverData, cluster } = layout;
  if (!cluster && (await MarkedFolder.formatOf(serverData)) === conversionFormat)
    throw new FolderError(
      'FOREIGN',
      `${serverData} is being converted to a cluster. Run "holdfast init" again to finish the conversion.`,
    );
  const nodes = await nodesIn(serverData);
  const hasSingle = await hasSingleData(serverData);
  // A node that has lost its log still belongs to its cluster, which repairs it.
  const isMember = async (nodeId: string) =>
    nodes.some(({ record }) => record.nodeId === nodeId) ||
    (await NodeFolder.readRecord(join(serverData, nodeId)))?.clusterId !== undefined;
  const hasOwn = cluster ? await isMember(cluster.nodeId) : hasSingle;
  if (!hasOwn) {
    await refuseInterruptedRecovery(layout);
    const problem = cluster
      ? await findNodeProblem(layout, cluster.peers, nodes, settings)
      : await findSingleProblem(serverData, nodes, settings);
    if (problem !== undefined) throw new FolderError('FOREIGN', problem);
  }
  if (!hasSingle || nodes.length === 0) return undefined;
  return cluster
    ? `${serverData} also contains data from a single server, which this cluster does not serve or back up. ` +
        'Unless you have already restored that data into this cluster, back it up with "distributed_mode": false. ' +
        'Then move it somewhere else: holdfast.json, data.mdb*, and any other files and folders that no node uses.'
    : `${serverData} also contains data from a cluster (${nodes.map(({ record }) => record.nodeId).join(', ')}). ` +
        'That data may be newer, and this single server does not serve it or back it up.';
}

async function findNodeProblem(
  { serverData, awaitRestore }: DataLayout,
  peers: Peers,
  siblings: readonly FoundNode[],
  settings: LayoutSettings,
): Promise<string | undefined> {
  const own = await NodeFolder.look(serverData);
  if (own)
    return `${serverData} is the subfolder for node ${own.nodeId}. Set ${settings.folder} to its parent folder, ${dirname(serverData)}`;
  // Such a node serves no empty store, or joins a cluster that already runs here.
  if (awaitRestore === true || siblings.some(({ record }) => !couldFoundAnother(peers, record)))
    return undefined;
  const [sibling] = siblings;
  if (sibling) {
    const members = Object.entries(sibling.record.peers).map(([id, address]) => `${id} at ${address}`);
    return (
      `${sibling.path} contains data from a cluster with other members (${members.join(', ')}), and the configured nodes would start a new, empty cluster. ` +
      `Go back to those IDs and addresses, then use "holdfast node" to change the members. ${ifObsolete}`
    );
  }
  const nearby = await foldersNear(serverData);
  const single = await findSingle([serverData, ...nearby]);
  if (single !== undefined) {
    return (
      `${single} contains data from a single server. To move it into a cluster, use a backup: ` +
      '(1) stop the server, and run "holdfast backup FILE CONFIG.json" with its old configuration ("distributed_mode": false); ' +
      `(2) start all nodes with ${settings.awaitRestore}; ` +
      `(3) run "holdfast restore FILE CONFIG.json --node-id ${Object.keys(peers)[0] ?? ''}" with the cluster's configuration. ` +
      `To join a cluster that already has the data, you only need step 2. ${ifObsolete}`
    );
  }
  for (const folder of nearby) {
    const node = (await nodesIn(folder)).find(
      ({ record }) => peers[record.nodeId] === record.peers[record.nodeId],
    );
    if (node)
      return `the data for ${node.record.nodeId} is in ${node.path}. Set ${settings.folder} to ${folder}. ${ifObsolete}`;
  }
  return undefined;
}

async function findSingleProblem(
  serverData: string,
  nodes: readonly FoundNode[],
  settings: LayoutSettings,
): Promise<string | undefined> {
  const node = nodes[0]?.record ?? (await NodeFolder.look(serverData));
  if (node) {
    return (
      `${serverData} contains data from cluster node ${node.nodeId}. To move it to a single server, use a backup: ` +
      `(1) while the cluster is running with its old configuration ("distributed_mode": true), run "holdfast backup FILE CONFIG.json --node-id ${node.nodeId}"; ` +
      `(2) stop all nodes, and move everything out of ${settings.folder}; ` +
      '(3) run "holdfast restore FILE CONFIG.json" with this configuration, and start the server.'
    );
  }
  const single = await findSingle(await foldersNear(serverData));
  return (
    single &&
    `the server's data is in ${single}, not in ${serverData}. Correct ${settings.folder}. ${ifObsolete}`
  );
}

/** Whether the configured nodes that the recorded cluster does not know are a majority. */
function couldFoundAnother(peers: Peers, record: FolderRecord): boolean {
  const configured = Object.entries(peers);
  return configured.filter(([id, address]) => record.peers[id] !== address).length > configured.length / 2;
}

/** Leaves out renamed folders, such as node1.old: an operator has put these aside. */
async function nodesIn(folder: string): Promise<FoundNode[]> {
  const found: FoundNode[] = [];
  for (const path of await entriesOf(folder)) {
    const record = await NodeFolder.look(path);
    if (record?.nodeId === basename(path)) found.push({ path, record });
  }
  return found;
}

async function hasSingleData(folder: string): Promise<boolean> {
  return (await MarkedFolder.formatOf(folder)) === singleServerFormat;
}

async function findSingle(folders: readonly string[]): Promise<string | undefined> {
  for (const folder of folders) if (await hasSingleData(folder)) return folder;
  return undefined;
}

async function foldersNear(folder: string): Promise<string[]> {
  return [...(await entriesOf(folder)), dirname(folder)];
}

/** Empty for a folder that is missing or unreadable. Opening the data reports that. */
async function entriesOf(folder: string): Promise<string[]> {
  return (await listFolder(folder).catch(() => [])).map((name) => join(folder, name));
}
