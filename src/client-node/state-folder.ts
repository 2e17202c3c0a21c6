import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { StateError } from './state-error.js';

type Environment = Readonly<Record<string, string | undefined>>;

/** The folder for the client's secret data: HOLDFAST_HOME, by default a folder in the XDG state folder. */
export function stateFolder(env: Environment): string {
  return given(env, 'HOLDFAST_HOME') ?? join(base(env, 'XDG_STATE_HOME', '.local', 'state'), 'holdfast');
}

/** The folder for the lists of servers: HOLDFAST_HOME, by default a folder in the XDG config folder. */
export function configFolder(env: Environment): string {
  return given(env, 'HOLDFAST_HOME') ?? join(base(env, 'XDG_CONFIG_HOME', '.config'), 'holdfast');
}

/** The path for one account's data. Throws StateError if the id could be a path. */
export function accountPath(
  folder: string,
  kind: 'drafts' | 'keys' | 'names' | 'outbox' | 'sent' | 'streams',
  accountId: string,
): string {
  if (!/^[A-Za-z0-9_-]+$/.test(accountId)) throw new StateError(`${accountId} is not an account ID`);
  return join(folder, kind, accountId);
}

function base(env: Environment, name: string, ...path: readonly string[]): string {
  return given(env, name) ?? join(homedir() || userInfo().homedir, ...path);
}

/** An empty variable counts as not set. */
function given(env: Environment, name: string): string | undefined {
  return env[name] === '' ? undefined : env[name];
}
