import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { aptEnvironment } from './proxy.js';
import type { Environment } from './tool-folders.js';

const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Names for a suite that a Debian machine may use in addition to the code name of its release. */
const suiteNames = ['stable', 'testing', 'unstable', 'sid'];

/** apt with its own lists and downloads in `folder`. Needs no root, and changes nothing on the system. */
export class PrivateApt {
  private constructor(
    private readonly folder: string,
    private readonly options: string[],
    private readonly signal: AbortSignal | undefined,
  ) {}

  /** `folder` must not exist. */
  static async create(folder: string, signal?: AbortSignal): Promise<PrivateApt> {
    const [state, cache] = [join(folder, 'state'), join(folder, 'cache')];
    for (const path of [join(state, 'lists', 'partial'), join(cache, 'archives', 'partial')]) {
      await mkdir(path, { recursive: true });
    }
    const options = [
      `Dir::State=${state}`,
      'Dir::State::status=/var/lib/dpkg/status',
      `Dir::Cache=${cache}`,
      // Container images turn this cache off, and each call then parses all lists again.
      'Dir::Cache::pkgcache=pkgcache.bin',
      'Dir::Cache::srcpkgcache=srcpkgcache.bin',
      'Debug::NoLocking=1',
      'APT::Sandbox::User=root',
      'Acquire::Languages=none',
    ];
    return new PrivateApt(folder, options, signal);
  }

  /** The same apt and its lists, with another folder for downloads, which must not exist. */
  async downloadingTo(folder: string, signal?: AbortSignal): Promise<PrivateApt> {
    await mkdir(folder, { recursive: true });
    return new PrivateApt(folder, this.options, signal);
  }

  /**
   * Reads the lists of packages: from the machine's own sources, or only from this Debian suite, using the
   * machine's mirrors.
   */
  async update(suite?: string): Promise<void> {
    if (suite === undefined) {
      await this.run('update');
      return;
    }
    const sources = await this.debianSources();
    const list = join(this.folder, 'suite.list');
    const signed = existsSync(keyring) ? `[signed-by=${keyring}] ` : '';
    this.options.push(`Dir::Etc::SourceList=${list}`, 'Dir::Etc::SourceParts=/dev/null');
    // Other distributions use the same names for suites. Their packages are not signed by Debian, or do not
    // exist.
    for (const [at, uri] of sources.entries()) {
      await writeFile(list, `deb ${signed}${uri} ${suite} main\n`);
      try {
        await this.run('update');
        return;
      } catch (error) {
        if (at === sources.length - 1) throw error;
      }
    }
  }

  /** Returns the output of apt-get. */
  async run(...words: readonly string[]): Promise<string> {
    const options = this.options.flatMap((option) => ['-o', option]);
    const env = aptEnvironment(process.env);
    return execute('apt-get', [...options, ...words], { cwd: this.folder, env, signal: this.signal });
  }

  /** The packages and their dependencies that are not installed. */
  async missing(packages: readonly string[]): Promise<string[]> {
    const plan = await this.run('install', '--simulate', '--no-install-recommends', ...packages);
    const names = [...plan.matchAll(/^Inst (\S+)/gm)].map(([, name = '']) => name);
    // apt does not list requested packages that are installed. Exclude libc6, because it must match the
    // system's loader.
    return [...new Set([...packages, ...names])].filter((name) => name !== 'libc6');
  }

  /** Paths of the downloaded packages. */
  async downloads(): Promise<string[]> {
    const names = await readdir(this.folder);
    return names.filter((name) => name.endsWith('.deb')).map((name) => join(this.folder, name));
  }

  /** URLs from which the machine may get Debian's packages. */
  private async debianSources(): Promise<string[]> {
    const release = await readFile('/etc/os-release', 'utf8').catch(() => '');
    const field = (name: string) => new RegExp(`^${name}="?([^"\n]*)`, 'm').exec(release)?.[1];
    if (field('ID') !== 'debian') throw new Error('this machine does not run Debian');
    const names = [field('VERSION_CODENAME'), ...suiteNames];
    const found = [...(await this.run('--print-uris', 'update')).matchAll(/'(\S+)\/dists\/([^/']+)\//g)];
    const sources = new Set(found.flatMap(([, uri = '', suite]) => (names.includes(suite) ? [uri] : [])));
    if (sources.size === 0) throw new Error('apt has no Debian package source configured');
    return [...sources];
  }
}

export type ExecuteOptions = {
  readonly cwd?: string;
  readonly env?: Environment;
  readonly signal?: AbortSignal | undefined;
};

/** Returns the output of the command. Throws an error with a message of one line. */
export async function execute(
  command: string,
  words: readonly string[],
  { cwd, env, signal }: ExecuteOptions = {},
): Promise<string> {
  try {
    const { stdout } = await promisify(execFile)(command, words, {
      maxBuffer: 64 * 1_048_576,
      ...(cwd !== undefined && { cwd }),
      ...(env && { env }),
      ...(signal && { signal }),
    });
    return stdout;
  } catch (cause) {
    signal?.throwIfAborted();
    const { code, stderr = '' } = cause as NodeJS.ErrnoException & { readonly stderr?: string };
    if (code === 'ENOENT') throw new Error(`${command} is not installed`, { cause });
    const reason = stderr.trim().split('\n').at(-1) ?? '';
    throw new Error(`${command} failed: ${reason === '' ? `exit status ${code ?? '?'}` : reason}`, { cause });
  }
}
