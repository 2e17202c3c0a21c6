import { createHash } from 'node:crypto';
import { download, type DownloadOptions } from './download.js';
import type { Environment } from './tool-folders.js';

/** A build that the etcd project publishes. */
export type EtcdRelease = {
  readonly version: string;
  /** As in `process`. */
  readonly platform: string;
  readonly arch: string;
  /** SHA-256 by name of the archive. Other archives are checked against the release's SHA256SUMS. */
  readonly checksums: Readonly<Record<string, string>>;
};

/** For existing clusters. docs/development/design/cluster.md#versions-of-etcd names the sources of the checksums. */
export const baseRelease: EtcdRelease = {
  version: '3.5.37',
  platform: process.platform,
  arch: process.arch,
  checksums: {
    'etcd-v3.5.37-linux-amd64.tar.gz': '0efac60d0d5546b1745a52856fd7d3317b1485a2b5f4abbed0f45a2d39cd8974',
    'etcd-v3.5.37-linux-arm64.tar.gz': '36cb9db788a32623dcdd2695d2f69eed46ea308907e00d37fe057710bf841aa0',
  },
};

/** For new clusters. */
export const currentRelease: EtcdRelease = {
  ...baseRelease,
  version: '3.6.18',
  checksums: {
    'etcd-v3.6.18-linux-amd64.tar.gz': '3482439e0971c6f538b477356fc86825c3a792d2a8d5e67b15550b552e35f3cb',
    'etcd-v3.6.18-linux-arm64.tar.gz': '99804bec39d07ab315e28e37c0428d6da995908d81b8a21a5cfd91b2f3a5c577',
  },
};

const defaultMirror = 'https://github.com/etcd-io/etcd/releases/download';

/** Returns the program from a verified archive. Throws an error with a message of one line. */
export async function downloadRelease(
  { version, platform, arch, checksums }: EtcdRelease,
  env: Environment,
  options: DownloadOptions,
): Promise<Buffer> {
  if (!['linux', 'darwin'].includes(platform) || !['x64', 'arm64'].includes(arch))
    throw new Error(`only available for Linux and macOS on x64 and arm64, not for ${platform} on ${arch}`);
  const base = `${mirrorOf(env)}/v${version}`;
  const name = `etcd-v${version}-${platform}-${arch === 'x64' ? 'amd64' : arch}`;
  const format = platform === 'linux' ? 'tar.gz' : 'zip';
  const file = `${name}.${format}`;
  const expected =
    checksums[file] ?? (await publishedChecksum(`${base}/SHA256SUMS`, file, env, options.signal));
  const archive = await download(`${base}/${file}`, { ...options, env });
  const actual = createHash('sha256').update(archive).digest('hex');
  if (actual !== expected)
    throw new Error(`${base}/${file} is damaged or altered: its SHA-256 is ${actual}, not ${expected}`);
  // Every node loads this file, and none needs the zip library for it.
  const { archiveEntry } = await import('./archive-entry.js');
  const program = await archiveEntry(archive, format, `${name}/etcd`);
  if (!program) throw new Error(`${file} does not contain ${name}/etcd`);
  return program;
}

function mirrorOf({ HOLDFAST_ETCD_MIRROR: mirror = '' }: Environment): string {
  if (mirror === '') return defaultMirror;
  if (mirror === 'off') throw new Error('HOLDFAST_ETCD_MIRROR is off');
  const url = URL.canParse(mirror) ? new URL(mirror) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname)
    throw new Error('HOLDFAST_ETCD_MIRROR must be "off", or an http(s) URL without credentials or a query');
  return url.href.replace(/\/+$/, '');
}

async function publishedChecksum(
  url: string,
  file: string,
  env: Environment,
  signal: AbortSignal | undefined,
): Promise<string> {
  const list = (await download(url, { env, signal })).toString();
  for (const [, checksum = '', name] of list.matchAll(/^([\da-f]{64}) [ *](?:\.\/)?(\S+)/gm))
    if (name === file) return checksum;
  throw new Error(`${url} has no checksum for ${file}`);
}
