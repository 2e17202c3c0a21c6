// Serves the manual, which `npm run setup` builds into dist-help/. It needs no session and no store, so the runbooks stay
// available in an outage. Files are read when they are requested, because the manual is large and rarely opened.
import type { Stats } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { LRUCache } from 'lru-cache';
import { packagePath } from '../../platform/package-path.js';
import { securityHeaders } from '../../rpc/http/security-headers.js';
import type { MemoryHold } from '../../rpc/limits/request-memory.js';
import { contentType } from './web-files.js';
import { acceptedEncodings, matchesTag } from './web-page.js';

const folder = packagePath('dist-help/');
const prefix = '/help';
/** No segment begins with a dot, and nothing is decoded, so a path cannot leave the folder. */
const safePath = /^(\/\w[\w.-]{0,99}){0,8}\/?$/;

/** The manual shares its origin with the web app's session, so it allows nothing inline and nothing from other hosts. */
const policy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "font-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  "trusted-types 'none'",
].join('; ');

type ManualFile = { readonly path: string; readonly stats: Stats };

/** Simultaneous requests share a file's bytes. Otherwise, one packet of requests for the search index would take a gigabyte. */
const contents = new LRUCache<string, Buffer, string>({
  maxSize: 4 * 1_024 * 1_024,
  sizeCalculation: (bytes) => bytes.length + 1,
  ttl: 10_000,
  ttlAutopurge: true,
  ignoreFetchAbort: true,
  fetchMethod: async (_key, _stale, { context: path }) => readFile(path),
});

export function isManualPath(path: string): boolean {
  return path === prefix || path.startsWith(`${prefix}/`);
}

/** Responds to a GET or HEAD request. Returns false, without responding, if the manual has not been built. */
export async function sendManualFile(
  request: IncomingMessage,
  path: string,
  response: ServerResponse,
  hold: MemoryHold,
): Promise<boolean> {
  const found = await firstFile(candidates(path.slice(prefix.length)));
  const file = found ?? (await firstFile([join(folder, '404.html')]));
  if (!file) return false;
  const tag = `W/"${file.stats.size}-${Math.round(file.stats.mtimeMs)}"`;
  const headers = {
    ...securityHeaders,
    'content-security-policy': policy,
    'cache-control': 'no-cache',
    vary: 'accept-encoding',
    ...(found && { etag: tag }),
  };
  if (found && matchesTag(request.headers['if-none-match'], tag)) {
    response.writeHead(304, headers).end();
    return true;
  }
  const acceptsGzip = acceptedEncodings(request.headers['accept-encoding']).includes('gzip');
  const compressed = acceptsGzip ? await firstFile([`${file.path}.gz`]) : undefined;
  const sent = compressed ?? file;
  hold.add(sent.stats.size);
  const bytes = await contents.forceFetch(`${sent.path} ${sent.stats.mtimeMs}`, { context: sent.path });
  response.writeHead(found ? 200 : 404, {
    ...headers,
    'content-type': contentType(file.path),
    'content-length': bytes.length,
    ...(compressed && { 'content-encoding': 'gzip' }),
  });
  response.end(request.method === 'HEAD' ? undefined : bytes);
  return true;
}

/** The address of a page has no extension. */
function candidates(name: string): string[] {
  if (!safePath.test(name)) return [];
  const names = extname(name) === '' ? [`${name}.html`, `${name}/index.html`] : [name];
  return names.map((one) => join(folder, one));
}

async function firstFile(paths: readonly string[]): Promise<ManualFile | undefined> {
  for (const path of paths) {
    const stats = await stat(path).catch((error: unknown) => {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
      throw error;
    });
    if (stats?.isFile()) return { path, stats };
  }
  return undefined;
}
