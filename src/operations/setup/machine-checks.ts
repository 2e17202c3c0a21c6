import { once } from 'node:events';
import { access, constants } from 'node:fs/promises';
import { createServer } from 'node:net';
import { chooseEtcd } from '../../cluster/etcd-supervisor/choose-etcd.js';
import { freshReads, has } from '../../cluster/etcd-supervisor/etcd-version.js';
import { findEtcd, type EtcdProgram } from '../../cluster/etcd-supervisor/find-etcd.js';
import { ensureEtcd } from '../../cluster/launcher/ensure-etcd.js';
import { whyUnreadable } from '../../platform/text/why-unreadable.js';
import { printProgress } from '../../platform/tools/print-progress.js';
import { provideEtcd } from '../../platform/tools/provide-etcd.js';
import { toolFolders, type Environment } from '../../platform/tools/tool-folders.js';
import { findFileSettings, type Settings } from '../../config/join-settings.js';
import { StartError } from '../../process/start-error.js';

/** `option`: what chooses another port. */
export type WantedPort = { readonly host: string; readonly port: number; readonly option: string };

/** A port that needs privileges only causes a note, because another user may run the node. Throws StartError. */
export async function requireFreePorts(
  ports: readonly WantedPort[],
  note: (line: string) => void,
): Promise<void> {
  for (const wanted of ports) {
    const { host, port, option } = wanted;
    if (port !== 0 && ports.find((other) => other.port === port) !== wanted)
      throw new StartError(`port ${port} would be used twice. Choose another port with ${option}.`);
    const server = createServer((socket) => socket.destroy());
    try {
      await once(server.listen(port, host), 'listening');
      await once(server.close(), 'close');
    } catch (cause) {
      const { code, message } = cause as NodeJS.ErrnoException;
      if (code === 'EADDRINUSE')
        throw new StartError(
          `port ${port} is in use by another program. Stop that program, or choose another port with ${option}.`,
          { cause },
        );
      if (code === 'EADDRNOTAVAIL')
        throw new StartError(
          `${host} is not an address of this machine. Correct --address, or specify the address to listen on with --raft-host and --host.`,
          { cause },
        );
      if (code !== 'EACCES') throw new StartError(`port ${port} cannot be used: ${message}`, { cause });
      note(
        `Warning: this user is not allowed to open port ${port}. Grant the permission, or choose another port with ${option}.`,
      );
    }
  }
}

/** Throws StartError. */
export async function requireFiles(settings: Settings): Promise<void> {
  for (const { key, path } of findFileSettings(settings))
    await access(path, constants.R_OK).catch((cause: unknown) => {
      throw new StartError(
        `"${key}" needs the file ${path} on this machine (${whyUnreadable(cause)}). Copy the file to that path, then run this command again.`,
        { cause },
      );
    });
}

/**
 * Fetches etcd if it is missing. Returns the versions from which the node takes its cluster's, newest first. Throws
 * ProvideError or EngineError.
 */
export async function requireEtcd(
  configured: string | undefined,
  { env, service }: { readonly env: Environment; readonly service: object | undefined },
): Promise<string[]> {
  if (configured === undefined && !service)
    await ensureEtcd(env, process.stderr, new AbortController().signal);
  const programs =
    configured === undefined && service
      ? await provideForService(env)
      : await findEtcd({ configured, path: env.PATH });
  const { program } = chooseEtcd(programs, { data: undefined, others: [] });
  return (program.provided ? programs : [program]).map(({ version }) => version);
}

/** The service has systemd's PATH, and cannot read root's home folder. */
async function provideForService(env: Environment): Promise<EtcdProgram[]> {
  const [folder, ofUser] = toolFolders('etcd', env);
  const accepts = (version: string): boolean => has(version, freshReads);
  const find = async () =>
    (await findEtcd({ path: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin' })).filter(
      ({ path, version }) => !path.startsWith(ofUser) && accepts(version),
    );
  const found = await find().catch(() => []);
  if (found.length > 0) return found;
  const onFetch = (): void => void process.stderr.write('downloading etcd …\n');
  const umask = process.umask(0o022);
  try {
    await provideEtcd({
      accepts,
      folder,
      env,
      onFetch,
      onProgress: printProgress('downloading etcd', process.stderr),
      onWarning: (warning) => void process.stderr.write(`${warning}\n`),
    });
    return await find();
  } finally {
    process.umask(umask);
  }
}
