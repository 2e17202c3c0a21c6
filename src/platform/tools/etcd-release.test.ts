import { readFile, readdir } from 'node:fs/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  serveHttp,
  sha256,
  startEtcdMirror,
  type EtcdMirror,
} from '../../../test/testkit/etcd/etcd-mirror.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { baseRelease, currentRelease, type EtcdRelease } from './etcd-release.js';
import { provideEtcd, provideRelease, type ProvideEtcdOptions } from './provide-etcd.js';

const archive = `etcd-v${baseRelease.version}-linux-amd64.tar.gz`;
let folder: string;
let mirror: EtcdMirror;

beforeEach(async () => {
  folder = await temporaryFolder();
  mirror = await startEtcdMirror(baseRelease.version);
  // A machine without apt, tar or unzip.
  vi.stubEnv('PATH', folder);
});
afterEach(() => vi.unstubAllEnvs());

async function provide(
  release: Partial<EtcdRelease> = {},
  options: ProvideEtcdOptions = {},
): Promise<string> {
  // No request is made for this one.
  const current = { ...currentRelease, platform: 'none' };
  return provideEtcd({
    folder,
    env: mirror.env,
    release: { ...mirror.release, ...release },
    current,
    ...options,
  });
}

async function installed(): Promise<string[]> {
  return (await readdir(folder, { recursive: true })).sort();
}

it.each([
  ['linux', 'x64', 'linux-amd64'],
  ['linux', 'arm64', 'linux-arm64'],
  ['darwin', 'x64', 'darwin-amd64'],
  ['darwin', 'arm64', 'darwin-arm64'],
])('installs the release for %s on %s, once', async (platform, arch, target) => {
  expect(await readFile(await provide({ platform, arch }), 'utf8')).toContain(target);
  expect(await installed()).toEqual(['bin', 'bin/etcd', 'copyright']);
  await provide({ platform, arch });
  expect(mirror.requests).toEqual(['SHA256SUMS', expect.stringContaining(target)]);
});

it('needs only the archive if its checksum is pinned, and reports progress', async () => {
  const bytes = mirror.files.get(archive);
  const onProgress = vi.fn();
  await provide({ checksums: { [archive]: sha256(bytes) } }, { onProgress });
  expect(mirror.requests).toEqual([archive]);
  expect(onProgress).toHaveBeenLastCalledWith({ received: bytes?.length, total: bytes?.length });
});

it.each(['x64', 'arm64'])("trusts the pinned checksum for Linux on %s, not the mirror's", async (arch) => {
  await expect(provide({ arch, checksums: baseRelease.checksums })).rejects.toThrow('damaged or altered');
  const { env } = await startEtcdMirror(currentRelease.version);
  const current = provideRelease({ ...currentRelease, platform: 'linux', arch }, folder, { env });
  await expect(current).rejects.toThrow('damaged or altered');
  expect(await installed()).toEqual(['bin']);
});

it.each([
  [`${sha256('other')}  ${archive}\n`, 'damaged or altered'],
  ['<html>Sign in to this network</html>', `has no checksum for ${archive}`],
])('installs nothing if SHA256SUMS is %j', async (sums, reason) => {
  mirror.files.set('SHA256SUMS', Buffer.from(sums));
  await expect(provide()).rejects.toThrow(reason);
  expect(await installed()).toEqual(['bin']);
});

it('refuses an archive without the program, and a version that is not acceptable', async () => {
  await expect(provide({}, { accepts: () => false })).rejects.toThrow('is not supported');
  const other = mirror.files.get(archive.replace('amd64', 'arm64')) ?? Buffer.alloc(0);
  mirror.files.set(archive, other);
  await expect(provide({ checksums: { [archive]: sha256(other) } })).rejects.toThrow('does not contain');
  expect(await installed()).toEqual(['bin']);
});

it('names the file that a mirror lacks', async () => {
  mirror.files.delete(archive);
  await expect(provide()).rejects.toThrow(`${archive}: HTTP status 404`);
});

it('says in one line what to do without a connection', async () => {
  const env = { HOLDFAST_ETCD_MIRROR: await serveHttp(({ socket }) => socket.destroy()) };
  await expect(provide({}, { env })).rejects.toThrow(
    /^etcd is not installed .*127\.0\.0\.1.*check the network.*Install etcd .*HOLDFAST_ETCD_MIRROR.*$/,
  );
});

it('requests nothing for another system or a malformed mirror, and prints no password', async () => {
  await expect(provide({ platform: 'win32' })).rejects.toThrow('not for win32 on x64');
  await expect(provide({ arch: 'arm' })).rejects.toThrow('not for linux on arm');
  for (const start of ['', 'ftp://', 'http://ann:secret@']) {
    const env = { HOLDFAST_ETCD_MIRROR: mirror.env.HOLDFAST_ETCD_MIRROR.replace('http://', start) };
    await expect(provide({}, { env })).rejects.toThrow(/^(?!.*secret).*HOLDFAST_ETCD_MIRROR must be/);
  }
  expect(mirror.requests).toEqual([]);
});
