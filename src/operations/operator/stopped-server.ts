import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { markerName } from '../../platform/folder/marked-folder.js';
import { programName } from '../../platform/text/program-name.js';
import { shellWord } from '../../platform/text/shell-word.js';
import { ConfigError, type Config } from '../../config/config.js';
import {
  installedPath,
  localConfigPath,
  readLocalConfig,
  type LocalConfigRequest,
} from '../../config/local-config.js';
import { ownFolder } from '../../config/own-folder.js';
import { operatorSocketIn } from './operator-client.js';

/**
 * Says that the server on this machine is not running, and how to start it. Undefined if it runs, or if this user sees no
 * data of a server.
 */
export async function describeStoppedServer(request: LocalConfigRequest): Promise<string | undefined> {
  const config = tryConfig(request);
  if (!config) return undefined;
  const { cluster } = config;
  const folder = ownFolder(config);
  if (!existsSync(join(folder, markerName)) || !(await isStopped(folder))) return undefined;
  const name = cluster ? `The node ${cluster.nodeId}` : 'The server';
  return `${name} is not running on this machine. To start it: ${startCommand(localConfigPath(request.configPath), config)}`;
}

function tryConfig(request: LocalConfigRequest): Config | undefined {
  try {
    return readLocalConfig(request);
  } catch (error) {
    if (error instanceof ConfigError) return undefined;
    throw error;
  }
}

async function isStopped(folder: string): Promise<boolean> {
  try {
    await (await operatorSocketIn(folder)).close();
    return false;
  } catch (error) {
    const { code } = ((error as Error).cause ?? {}) as Partial<NodeJS.ErrnoException>;
    return code === 'ENOENT' || code === 'ECONNREFUSED';
  }
}

function startCommand(path: string | undefined, { cluster }: Config): string {
  const peerId = cluster && !cluster.managed ? cluster.nodeId : undefined;
  if (path === installedPath && existsSync('/run/systemd/system'))
    return `systemctl start holdfast${peerId === undefined ? '' : `@${peerId}`}`;
  const words = [
    ...(path === undefined ? [] : [path]),
    ...(peerId === undefined ? [] : ['--node-id', peerId]),
  ];
  return [programName(), 'serve', ...words.map((word) => shellWord(word))].join(' ');
}
