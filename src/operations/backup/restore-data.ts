import { readRewind } from '../../chat/store-access/rewind.js';
import { checkBackup, type CheckedBackup } from '../../data/backup/read-backup.js';
import { RepositoryError } from '../../data/repository/repository-error.js';
import type { FillOutcome } from '../../data/store-io/fill-store.js';
import { ImportMarker } from '../../data/store-io/import-marker.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import type { Store } from '../../storage/kv/store.js';
import { readConfig, type Config } from '../../config/config.js';
import { applyBackup } from './apply-backup.js';
import { wait, type TransferOptions } from './export-import.js';
import { inspectServer, openWhenStarted, stageBackup, type ServerState } from './restore-target.js';

/** Reads a backup from its start. */
type Open = () => AsyncIterable<Uint8Array>;

export type EarlierBackup = { readonly name: string; readonly time: number; readonly open: Open };

export type RestoreRequest = TransferOptions & {
  readonly open: Open;
  /** If the store has one of these, or a part of it, that one is restored instead. */
  readonly listEarlier?: (() => Promise<readonly EarlierBackup[]>) | undefined;
  readonly withoutSessions: boolean;
  /** Called between the check and the first change. */
  readonly onChecked: () => void;
  /** Runs the only member of a cluster during `work`. Default: the node has to run. */
  readonly runNode?: <T>(config: Config, work: (store: Store) => Promise<T>) => Promise<T>;
};

export type RestoreOutcome = FillOutcome & {
  readonly checked: CheckedBackup;
  readonly config: Config;
  /** `new-peer`: the node restores the backup at its first start. */
  readonly server: ServerState;
  /** The name, if one of `listEarlier` was taken. */
  readonly earlier?: string | undefined;
};

/** Checks a whole backup, then restores it into an empty server. */
export async function restoreData(request: RestoreRequest): Promise<RestoreOutcome> {
  const config = readConfig(request.configPath, request.env, request.nodeId);
  const { open, signal, withoutSessions, runNode } = request;
  const checked = await checkBackup(open());
  signal.throwIfAborted();
  request.onChecked();
  let server = await inspectServer(config);
  if (config.cluster && server === 'new-peer') {
    const pending = { nodeId: config.cluster.nodeId, sha256: checked.trailer.sha256, withoutSessions };
    await stageBackup(config, pending, open());
    return { checked, config, server, already: false, resumed: false };
  }
  const fill = async (store: Store): Promise<RestoreOutcome> => {
    const earlier = await findEarlier(store, checked, request);
    const chosen = earlier ?? { open, checked };
    const outcome = await applyBackup(store, config, { ...chosen, withoutSessions, endsLinks: true, signal });
    return { ...outcome, checked: chosen.checked, config, server, earlier: earlier?.name };
  };
  if (server === 'stopped-alone' && runNode) {
    try {
      return await runNode(config, fill);
    } catch (error) {
      if (!(error instanceof FolderError) || error.code !== 'IN_USE') throw error;
      // `systemctl start` returns before the node has taken its folder.
      server = 'running';
    }
  }
  const store = await openWhenStarted(config, server, signal);
  try {
    return await fill(store);
  } finally {
    await store.close();
  }
}

/** The store knows only the checksum of its backup, which takes a whole read to learn. */
async function findEarlier(
  store: Store,
  newest: CheckedBackup,
  { listEarlier }: RestoreRequest,
): Promise<(EarlierBackup & { readonly checked: CheckedBackup }) | undefined> {
  if (!listEarlier) return undefined;
  const { record } = await ImportMarker.read(store, wait);
  if (!record || record.file === newest.trailer.sha256) return undefined;
  const rewind = await readRewind(store);
  for (const backup of await listEarlier()) {
    if (record.state === 'done' && backup.time !== rewind?.keptUntil) continue;
    try {
      const checked = await checkBackup(backup.open());
      if (checked.trailer.sha256 === record.file) return { ...backup, checked };
    } catch (error) {
      if (!(error instanceof RepositoryError) || error.code === 'TARGET') throw error;
    }
  }
  return undefined;
}
