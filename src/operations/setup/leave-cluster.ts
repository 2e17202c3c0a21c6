import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { recoveryFolder } from '../../cluster/etcd-supervisor/data-layout.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { listFolder } from '../../platform/folder/system-entries.js';
import type { Settings } from '../../config/join-settings.js';
import { askCluster } from '../../node/enrolment/join-client.js';
import { parseJoinToken } from '../../node/enrolment/join-token.js';
import { StartError } from '../../process/start-error.js';
import type { ConfigDraft } from './config-draft.js';
import { isOfCluster } from './join-node.js';
import { keepFolder, keptPath, lockStopped, requireMovable } from './kept-folder.js';
import { nameNode } from './node-settings.js';
import { findServerData, readSetupConfig, type SetupOptions } from './node-setup.js';

/**
 * Moves this machine's node aside unless it belongs to the token's cluster, so that the machine can join that one. Can be
 * repeated. Throws StartError, JoinError or ConfigError.
 */
export async function leaveCluster({ flags, service, note }: SetupOptions, tokenText: string): Promise<void> {
  const token = parseJoinToken(tokenText);
  const existing = readSetupConfig(flags.dir);
  const folder = await findNode(findServerData(flags.dir, existing.settings.server_data));
  if (folder === undefined || (await isOfCluster(folder, token))) return;
  const oldId = basename(folder);
  const { id, address } = nameNode({ ...flags, nodeId: flags.nodeId ?? oldId });
  await requireMovable(folder);
  // With a token from before the recovery, this may be the new cluster's only node.
  await askCluster(token, async () => Promise.resolve());
  await service?.stop();
  if (existing.settings.peers !== undefined) await service?.ofNode(oldId)?.disable();
  const lock = await lockStopped(folder);
  try {
    // A recovery that was abandoned here would keep the new node from starting.
    await rm(recoveryFolder(dirname(folder), oldId), { recursive: true, force: true });
    const kept = keptPath(folder, Date.now());
    await makeFolder(dirname(kept));
    if (existsSync(existing.path)) await replaceFile(`${kept}.config.json`, await readFile(existing.path));
    // The configuration goes first: with `peers` and no folder, the node would help to found an empty cluster.
    await withoutPeers(existing, oldId).with({ node: { id, address } }).write(service?.gid);
    await keepFolder(folder, kept);
    note(`The old data folder was moved to ${kept}.`);
  } finally {
    await lock.close();
  }
}

async function findNode(serverData: string): Promise<string | undefined> {
  const ids: string[] = [];
  for (const name of await listFolder(serverData).catch(() => []))
    if ((await NodeFolder.look(join(serverData, name)))?.nodeId === name) ids.push(name);
  if (ids.length > 1)
    throw new StartError(
      `${serverData} contains the data of several nodes (${ids.join(', ')}). When you join, give each node its own new folder with --dir.`,
    );
  return ids[0] === undefined ? undefined : join(serverData, ids[0]);
}

function withoutPeers(draft: ConfigDraft, nodeId: string): ConfigDraft {
  const { site } = draft.settings;
  return draft.with({
    distributed_mode: null,
    peers: null,
    raft_tls: null,
    site: typeof site === 'object' ? ((site as Settings | null)?.[nodeId] ?? null) : undefined,
  });
}
