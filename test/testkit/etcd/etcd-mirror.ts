import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import type { EtcdRelease } from '../../../src/platform/tools/etcd-release.js';
import { zipBytes } from '../data/imports.js';

export type EtcdMirror = {
  readonly env: { readonly HOLDFAST_ETCD_MIRROR: string };
  /** The first version, for Linux on x64, without pinned checksums. */
  readonly release: EtcdRelease;
  /** By name. A test may change them. */
  readonly files: Map<string, Buffer>;
  /** Names of the files that were requested. */
  readonly requests: readonly string[];
};

/** Serves HTTP on loopback until the test ends, and returns the URL. */
export async function serveHttp(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Serves releases whose programs only print their version. It redirects each request, as GitHub does. */
export async function startEtcdMirror(first = '3.5.998', ...others: string[]): Promise<EtcdMirror> {
  const versions = [first, ...others];
  const files = new Map<string, Buffer>();
  const targets = ['linux-amd64', 'linux-arm64', 'darwin-amd64', 'darwin-arm64'];
  for (const { version, target } of versions.flatMap((version) =>
    targets.map((target) => ({ version, target })),
  )) {
    const name = `etcd-v${version}-${target}`;
    const entries = {
      [`${name}/etcdctl`]: 'x'.repeat(700),
      [`${name}/etcd`]: `#!/bin/sh\necho "etcd Version: ${version}" # ${target}\n`,
    };
    if (target.startsWith('linux')) files.set(`${name}.tar.gz`, gzipSync(tarBytes(entries)));
    else files.set(`${name}.zip`, zipBytes(entries));
  }
  const sums = [...files].map(([name, bytes]) => `${sha256(bytes)}  ${name}\n`);
  files.set('SHA256SUMS', Buffer.from(sums.join('')));
  const requests: string[] = [];
  const url = await serveHttp(({ url: path = '' }, response) => {
    const folder = versions.map((version) => `/etcd/v${version}`).find((one) => path.startsWith(one));
    if (folder !== undefined) {
      response.writeHead(302, { location: path.slice(folder.length) }).end();
      return;
    }
    requests.push(path.slice(1));
    const file = files.get(path.slice(1));
    response.statusCode = file ? 200 : 404;
    response.end(file);
  });
  const release = { version: first, platform: 'linux', arch: 'x64', checksums: {} };
  return { env: { HOLDFAST_ETCD_MIRROR: `${url}/etcd/` }, release, files, requests };
}

export function sha256(bytes: Buffer | string = ''): string {
  return createHash('sha256').update(bytes).digest('hex');
}

/** The headers have only names and sizes. */
function tarBytes(entries: Readonly<Record<string, string>>): Buffer {
  const blocks = Object.entries(entries).map(([name, text]) => {
    const entry = Buffer.alloc(512 * (1 + Math.ceil(text.length / 512)));
    entry.write(name);
    entry.write(text.length.toString(8).padStart(11, '0'), 124);
    entry.write(text, 512);
    return entry;
  });
  return Buffer.concat([...blocks, Buffer.alloc(1_024)]);
}
