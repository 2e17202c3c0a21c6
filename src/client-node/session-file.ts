import { join } from 'node:path';
import { z } from 'zod';
import type { Rewind, SavedSession } from '../client/types.js';
import { plainText, type ConnectionSecurity } from './connection-security.js';
import {
  namesIn,
  readPrivateFile,
  removePrivateFile,
  requireWritable,
  writePrivateFile,
} from './private-file.js';
import { ServersFile, defaultServer, fileNameOf, type KnownServers } from './servers-file.js';
import { StateError } from './state-error.js';

const sessionSchema = z.object({
  version: z.literal(1),
  username: z.string(),
  accountId: z.string(),
  token: z.string(),
  rewind: z.object({ generation: z.number(), keptUntil: z.number(), reopenedAt: z.number() }).optional(),
});

/**
 * The logins on this machine: a file for each user, so that simultaneous commands of several users do not overwrite
 * each other's, and a file that names the current user. Only their owner can read them. The servers are in other files
 * and outlive the session. Throws StateError.
 */
export class SessionFile {
  readonly servers: ServersFile;
  private readonly folder: string;
  private readonly currentPath: string;

  constructor(stateFolder: string, configFolder: string) {
    this.servers = new ServersFile(configFolder);
    this.folder = join(stateFolder, 'sessions');
    this.currentPath = join(stateFolder, 'current-user');
  }

  /** The session of a user, by default of the current one. */
  async find(username: string | undefined): Promise<SavedSession | undefined> {
    const name = username?.toLowerCase() ?? (await this.current());
    const path = name === undefined ? undefined : this.pathOf(name);
    const text = path === undefined ? undefined : await readPrivateFile(path);
    if (path === undefined || text === undefined) return undefined;
    try {
      const { accountId, token, rewind, ...saved } = sessionSchema.parse(JSON.parse(text));
      const known = await this.servers.load(saved.username);
      return {
        username: saved.username,
        accountId,
        token,
        servers: known?.servers ?? [defaultServer],
        ...(rewind && { rewind }),
      };
    } catch (cause) {
      if (cause instanceof StateError) throw cause;
      throw new StateError(`${path} is damaged. Delete it and sign in again.`, { cause });
    }
  }

  /** The names of all users who are logged in, sorted and in lower case. */
  async names(): Promise<readonly string[]> {
    const files = (await namesIn(this.folder)).filter((name) => name.endsWith('.json'));
    return files.map((name) => name.slice(0, -'.json'.length)).sort();
  }

  /** The servers for a login: those that this user had last, else the last ones of any user. */
  async serversFor(username: string): Promise<KnownServers | undefined> {
    return (await this.servers.load(username)) ?? (await this.servers.latest());
  }

  /** To be called before a login, which would be useless if it could not be saved. Throws StateError. */
  async requireWritable(username: string): Promise<void> {
    const path = this.pathOf(username.toLowerCase());
    try {
      for (const one of [path, this.currentPath]) if (one !== undefined) await requireWritable(one);
      await this.servers.requireWritable(username);
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      const help = 'Fix this, or set HOLDFAST_HOME to another folder.';
      throw new StateError(`Can't save your session, so nothing was changed: ${reason}. ${help}`, {
        cause,
      });
    }
  }

  /** Saves the session and makes its user the current one. `security`: how to connect to its servers. */
  async save(
    { username, accountId, token, servers, rewind }: SavedSession,
    security: ConnectionSecurity = plainText,
  ): Promise<void> {
    const path = this.pathOf(username.toLowerCase());
    if (path === undefined) throw new StateError(`${username} is not a valid username`);
    await this.servers.save(username, { servers, ...security });
    await writeSession(path, { username, accountId, token, rewind });
    await writePrivateFile(this.currentPath, `${username.toLowerCase()}\n`);
  }

  /** Saves the servers of a session, unless another one has replaced it. */
  async saveServers({ username, token }: SavedSession, servers: readonly string[]): Promise<void> {
    const session = await this.find(username);
    if (session?.token !== token) return;
    const known = await this.servers.load(username);
    await this.servers.save(username, { ...(known ?? plainText), servers });
  }

  /** Saves a rewind with a session, unless another session or a later rewind has replaced it. */
  async saveRewind({ username, token }: SavedSession, rewind: Rewind): Promise<void> {
    const [session, path] = [await this.find(username), this.pathOf(username)];
    if (
      path !== undefined &&
      session?.token === token &&
      (session.rewind?.generation ?? 0) < rewind.generation
    )
      await writeSession(path, { ...session, rewind });
  }

  async remove(username: string): Promise<void> {
    const name = username.toLowerCase();
    const path = this.pathOf(name);
    if (path !== undefined) await removePrivateFile(path);
    if ((await this.current()) === name) await removePrivateFile(this.currentPath);
  }

  private async current(): Promise<string | undefined> {
    return (await readPrivateFile(this.currentPath))?.trim();
  }

  private pathOf(name: string): string | undefined {
    const file = fileNameOf(name);
    return file === undefined ? undefined : join(this.folder, file);
  }
}

async function writeSession(
  path: string,
  { username, accountId, token, rewind }: Omit<SavedSession, 'servers'>,
): Promise<void> {
  await writePrivateFile(
    path,
    `${JSON.stringify({ version: 1, username, accountId, token, rewind }, null, 2)}\n`,
  );
}
