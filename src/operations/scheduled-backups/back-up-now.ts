import { connect } from 'node:net';
import { basename } from 'node:path';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { BackupService } from '../../api/holdfast/internal/v1/backup_pb.js';
import { DeferringSessionManager } from '../../platform/http2/deferring-session-manager.js';
import { snapshotsFolder, targetName } from '../../config/backup-config.js';
import { ConfigError } from '../../config/config.js';
import { readLocalConfig, type LocalConfigRequest } from '../../config/local-config.js';
import { findOperatorSocket } from '../operator/operator-client.js';
import { StartError } from '../../process/start-error.js';
import type { TakenSnapshot } from '../../node/status/backup-scheduler.js';

/**
 * Lets the running server take a backup, so that it has the user, sandbox and credentials of a scheduled one. Throws
 * ConfigError or StartError.
 */
export async function backUpNow(
  request: LocalConfigRequest & { readonly signal: AbortSignal },
): Promise<Required<TakenSnapshot> & { readonly isLocal: boolean }> {
  const { signal } = request;
  const { backup, backupOff } = readLocalConfig(request);
  if (backupOff)
    throw new ConfigError('the configuration has "backup": false (docs/admin/scheduled-backups.md)');
  const socket = await findOperatorSocket(request).catch((cause: unknown) => {
    if (((cause as Error).cause as NodeJS.ErrnoException | undefined)?.code === 'EACCES') throw cause;
    throw new StartError('the server is not running. Start it, or use "holdfast backup FILE".', { cause });
  });
  const baseUrl = 'http://localhost';
  const sessionManager = new DeferringSessionManager(
    baseUrl,
    {},
    { createConnection: () => connect(socket.path) },
  );
  try {
    const client = createClient(BackupService, createGrpcTransport({ baseUrl, sessionManager }));
    const response = await client.takeBackup({}, { signal }).catch((cause: unknown) => {
      signal.throwIfAborted();
      throw new StartError('the server stopped during the backup', { cause });
    });
    const { snapshot, error, target, time, writtenBytes, unreadable, missing } = response;
    if (snapshot === '') throw new StartError(`no backup was taken: ${error}`);
    if (error !== '' && unreadable === 0) throw new StartError(`${snapshot} was taken, but ${error}`);
    const isLocal = basename(target) === snapshotsFolder && target !== (backup && targetName(backup));
    if (isLocal && backup)
      throw new StartError(
        `${snapshot} is only a snapshot in the data folder, because the server was started without "backup" in its configuration. Restart it.`,
      );
    return { snapshot, target, time, writtenBytes, unreadable, missing, isLocal };
  } finally {
    sessionManager.abort();
    await socket.close();
  }
}
