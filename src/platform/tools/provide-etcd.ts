import { chmod, mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { errorMessage } from '../text/error-message.js';
import type { DownloadOptions, DownloadProgress } from './download.js';
import { baseRelease, currentRelease, downloadRelease, type EtcdRelease } from './etcd-release.js';
import { execute } from './private-apt.js';
import { ownFolder, toolFolders, type Environment } from './tool-folders.js';
import { unpackPackages } from './unpack-packages.js';

/** Newest first. Undefined means the machine's own sources. */
const suites = ['sid', 'trixie', undefined];

const advice =
  'Install etcd 3.5.37 or newer (https://etcd.io/docs/v3.5/install/) and add it to PATH, or set HOLDFAST_ETCD_MIRROR to a mirror of the etcd releases.';

const releaseCopyright = `etcd (https://github.com/etcd-io/etcd), copyright The etcd Authors.
Licensed under the Apache License, Version 2.0, whose text is in Holdfast's file LICENSE.
`;

type EtcdFiles = { readonly program: Buffer; readonly copyright: string };
/** The paths of `EtcdFiles`. */
type Place = Readonly<Record<keyof EtcdFiles, string>>;
type ReleaseOptions = Pick<DownloadOptions, 'env' | 'onProgress' | 'signal'>;

export type ProvideEtcdOptions = {
  /** Whether a version, such as 3.5.30, is acceptable. */
  readonly accepts?: (version: string) => boolean;
  /** Called before a download, which takes from seconds to minutes. */
  readonly onFetch?: () => void;
  /** Called while a release of the etcd project arrives. See `printProgress`. */
  readonly onProgress?: (progress: DownloadProgress) => void;
  /** Called with two sentences if `current` cannot be downloaded. */
  readonly onWarning?: (warning: string) => void;
  /** Default: `baseRelease`. */
  readonly release?: EtcdRelease;
  /** Default: `currentRelease`. */
  readonly current?: EtcdRelease;
  /** The only folder to search and to install into. Default: see `provideEtcd`. */
  readonly folder?: string;
  readonly env?: Environment;
  readonly signal?: AbortSignal;
};

/** There is no acceptable etcd, and none can be downloaded. The message is one line and says what to do. */
export class ProvideError extends Error {
  override readonly name = 'ProvideError';
}

/** Folders that may contain an installed `etcd`: next to this program, and in the user's data folder. */
export function etcdFolders(env: Environment = process.env): string[] {
  return toolFolders('etcd', env).map((folder) => join(folder, 'bin'));
}

/**
 * Returns the path of an etcd in one of `etcdFolders`. If there is no acceptable one, installs `release`, or else
 * Debian's package, and beside it `current` for new clusters: next to the program if this is a clone that the
 * user can write to, otherwise in the user's data folder. Ignores PATH. Throws ProvideError.
 */
export async function provideEtcd({
  accepts = (version) => /^3\.[45]\./.test(version),
  onFetch,
  onProgress,
  onWarning,
  release = baseRelease,
  current = currentRelease,
  folder,
  env = process.env,
  signal,
}: ProvideEtcdOptions = {}): Promise<string> {
  for (const bin of folder === undefined ? etcdFolders(env) : [join(folder, 'bin')]) {
    const program = join(bin, 'etcd');
    // A program that was copied from another machine may not run here.
    const version = await versionOf(program).catch(() => undefined);
    if (version !== undefined && accepts(version)) return program;
  }
  onFetch?.();
  try {
    const target = folder ?? (await ownFolder('etcd', env));
    await mkdir(join(target, 'bin'), { recursive: true });
    const place = { program: join(target, 'bin', 'etcd'), copyright: join(target, 'copyright') };
    const options = { env, onProgress, signal };
    try {
      await install(place, await releaseFiles(release, options), accepts);
    } catch (error) {
      signal?.throwIfAborted();
      await installDebian(place, accepts, `etcd release: ${errorMessage(error)}`, signal);
    }
    const minor = current.version.split('.', 2).join('.');
    await provideRelease(current, join(target, minor), options).catch((error: unknown) => {
      signal?.throwIfAborted();
      onWarning?.(
        `etcd ${current.version} could not be downloaded (${errorMessage(error)}). ` +
          `Until you install etcd ${minor}, this machine cannot join a cluster that uses it (docs/admin/install.md#etcd).`,
      );
    });
    return place.program;
  } catch (cause) {
    signal?.throwIfAborted();
    throw new ProvideError(
      `etcd is not installed and could not be downloaded (${errorMessage(cause)}). ${advice}`,
      {
        cause,
      },
    );
  }
}

/** Downloads a release into `folder`, as the files `etcd` and `copyright`. Throws an error with a message of one line. */
export async function provideRelease(
  release: EtcdRelease,
  folder: string,
  options: ReleaseOptions,
): Promise<void> {
  const place = { program: join(folder, 'etcd'), copyright: join(folder, 'copyright') };
  await install(place, await releaseFiles(release, options), (version) => version === release.version);
}

async function releaseFiles(
  release: EtcdRelease,
  { env = process.env, ...options }: ReleaseOptions,
): Promise<EtcdFiles> {
  return { program: await downloadRelease(release, env, options), copyright: releaseCopyright };
}

/** `why`: the reason for resorting to Debian's package, for the error. */
async function installDebian(
  place: Place,
  accepts: (version: string) => boolean,
  why: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  const reasons = new Set<string>();
  for (const suite of suites) {
    try {
      await install(place, await debianFiles(suite, signal), accepts);
      return;
    } catch (error) {
      signal?.throwIfAborted();
      reasons.add(errorMessage(error));
    }
  }
  throw new Error(`${why}. Debian package: ${[...reasons].join('; ')}`);
}

async function debianFiles(suite: string | undefined, signal: AbortSignal | undefined): Promise<EtcdFiles> {
  const work = await mkdtemp(join(tmpdir(), 'holdfast-etcd-'));
  try {
    const files = await unpackPackages(work, ['etcd-server'], { suite, signal });
    return {
      program: await readFile(join(files, 'usr', 'bin', 'etcd')),
      copyright: await readFile(join(files, 'usr', 'share', 'doc', 'etcd-server', 'copyright'), 'utf8'),
    };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Throws if the program does not run here, or if its version is not acceptable. */
async function install(
  place: Place,
  { program, copyright }: EtcdFiles,
  accepts: (version: string) => boolean,
): Promise<void> {
  await mkdir(dirname(place.program), { recursive: true });
  const fetched = `${place.program}.${process.pid}`;
  try {
    await writeFile(fetched, program);
    await chmod(fetched, 0o755);
    const version = await versionOf(fetched);
    if (!accepts(version)) throw new Error(`etcd ${version} is not supported`);
    await writeFile(place.copyright, copyright);
    // Renaming is atomic, so concurrent installations always leave a complete file.
    await rename(fetched, place.program);
  } finally {
    await rm(fetched, { force: true });
  }
}

async function versionOf(program: string): Promise<string> {
  const [, version] = /^etcd Version: (\S+)/m.exec(await execute(program, ['--version'])) ?? [];
  if (version === undefined) throw new Error(`${program} does not appear to be etcd`);
  return version;
}
