import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { nodeFolders, readConfig, type Config } from './config.js';

/** Where the packages and the systemd units have it. */
export const installedPath = '/etc/holdfast/config.json';

export type LocalConfigRequest = {
  /** The server's configuration file; undefined: that of the only server here. */
  readonly configPath: string | undefined;
  /** Undefined: a server by itself, or the only node here. */
  readonly nodeId: string | undefined;
  readonly env: Readonly<Record<string, string | undefined>>;
};

/**
 * Reads the configuration of a server that this machine has already. Without a file, it is the server with the default
 * data folder, or else the installed one. Throws ConfigError.
 */
export function readLocalConfig(
  { configPath, nodeId, env }: LocalConfigRequest,
  { installed = installedPath, ignored = [] }: { installed?: string; ignored?: readonly string[] } = {},
): Config {
  const path = localConfigPath(configPath, installed);
  return readConfig(path, env, nodeId ?? onlyNode(path, ignored), ignored);
}

/** The file that `readLocalConfig` reads. Undefined: it uses the default settings. */
export function localConfigPath(given: string | undefined, installed = installedPath): string | undefined {
  return given === undefined && !existsSync('server_data') && existsSync(installed) ? installed : given;
}

function onlyNode(configPath: string | undefined, ignored: readonly string[]): string | undefined {
  const { folder, ids } = nodeFolders(configPath, ignored);
  const here = ids.filter((id) => existsSync(join(folder, id)));
  return here.length === 1 ? here[0] : undefined;
}
