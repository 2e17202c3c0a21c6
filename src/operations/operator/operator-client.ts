import { access } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { ShortPath } from '../../platform/folder/short-path.js';
import { readLocalConfig, type LocalConfigRequest } from '../../config/local-config.js';
import { ownFolder } from '../../config/own-folder.js';
import { StartError } from '../../process/start-error.js';

/** Name of the socket in the data folder of a server or node. */
export const operatorSocketName = 'admin.socket';
/** Header with the operator's login name, for the audit log. */
export const operatorHeader = 'x-holdfast-operator';

/** The path of a running server's socket. Valid in this process until `close`. */
export type OperatorPath = { readonly path: string; readonly close: () => Promise<void> };

/**
 * Finds the socket of a server on this machine. Access to its data folder is the permission. Throws
 * ConfigError or StartError.
 */
export async function findOperatorSocket(request: LocalConfigRequest): Promise<OperatorPath> {
  return operatorSocketIn(ownFolder(readLocalConfig(request)));
}

/** The same for a known data folder. Throws StartError, with the system's error as its cause. */
export async function operatorSocketIn(folder: string): Promise<OperatorPath> {
  await access(join(folder, operatorSocketName)).catch((cause: unknown) => {
    const isForeign = (cause as NodeJS.ErrnoException).code === 'EACCES';
    throw isForeign ? foreign(folder, cause) : notRunning(folder, cause);
  });
  const short = await ShortPath.open(folder, operatorSocketName);
  const path = join(short.folder, operatorSocketName);
  try {
    await tryToConnect(path);
  } catch (cause) {
    await short.close();
    throw (cause as NodeJS.ErrnoException).code === 'EACCES'
      ? foreign(folder, cause)
      : notRunning(folder, cause);
  }
  return { path, close: () => short.close() };
}

/** Throws an error if nothing listens on the socket, for example because the server was killed. */
async function tryToConnect(path: string): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const socket = connect(path, () => {
      socket.destroy();
      resolve();
    });
    socket.once('error', reject);
  });
}

function notRunning(folder: string, cause: unknown): StartError {
  return new StartError(
    `no server is running with the data in ${folder}. Start it, or use --config to specify another server's configuration.`,
    { cause },
  );
}

function foreign(folder: string, cause: unknown): StartError {
  return new StartError(
    `the data in ${folder} belongs to another user. Run this command with sudo, or as the user who runs the server.`,
    { cause },
  );
}
