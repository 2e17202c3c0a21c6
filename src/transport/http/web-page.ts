import { createHash } from 'node:crypto';
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import type { Chat } from '../../features/create-chat.js';
import { pageHeaders } from '../../wire/page-headers.js';
import type { Addresses, ServerContext } from '../../rpc/request-context.js';
import { contentSecurityPolicy } from '../../rpc/http/content-security-policy.js';
import { securityHeaders } from '../../rpc/http/security-headers.js';
import type { WebFile, WebFiles } from './web-files.js';

const forEver = 'public, max-age=31536000, immutable';

/** Serves the page's files. */
export class WebPage {
  constructor(
    private readonly files: WebFiles,
    private readonly base: Pick<ServerContext<Chat>, 'addresses' | 'chat'>,
  ) {}

  /**
   * Answers a GET or HEAD request. Returns false if there is no such file. `path`: the path of the URL, without the
   * query.
   */
  answer(request: IncomingMessage, path: string, response: ServerResponse): boolean {
    const file = this.files.get(path);
    if (!file) return false;
    // The tag includes the policy, which changes with the cluster's nodes. After an answer "not modified", a browser
    // would keep the old policy.
    const { webServers, nodeOrigins } = this.base.addresses;
    const policy = contentSecurityPolicy(webServers, nodeOrigins);
    const generation = path === '/' ? this.generation : undefined;
    const tag = `W/"${file.hash}-${createHash('sha256')
      .update(`${policy}${generation ?? ''}`)
      .digest('base64url')
      .slice(0, 8)}"`;
    const headers = {
      ...securityHeaders,
      'content-security-policy': policy,
      'cache-control': file.fingerprinted ? forEver : 'no-cache',
      etag: tag,
      ...(generation !== undefined && { [pageHeaders.generation]: generation }),
      ...(path === '/' && addressHeaders(this.base.addresses)),
      ...(file.compressed.size > 0 ? { vary: 'accept-encoding' } : {}),
    };
    if (matchesTag(request.headers['if-none-match'], tag)) {
      response.writeHead(304, headers).end();
      return true;
    }
    const [encoding, bytes] = choose(file, request.headers['accept-encoding']);
    response.writeHead(200, {
      ...headers,
      'content-type': file.type,
      'content-length': bytes.length,
      ...(encoding === undefined ? {} : { 'content-encoding': encoding }),
    });
    response.end(request.method === 'HEAD' ? undefined : bytes);
    return true;
  }

  private get generation(): number | undefined {
    try {
      return this.base.chat.rewind()?.generation;
    } catch {
      // The page is also served before the store is open.
      return undefined;
    }
  }
}

function addressHeaders({ url, webServers }: Addresses): OutgoingHttpHeaders {
  const origins = new Set(webServers.flatMap((one) => (URL.canParse(one) ? [new URL(one).origin] : [])));
  return {
    ...(url !== undefined && { [pageHeaders.url]: url }),
    ...(origins.size > 1 && { [pageHeaders.servers]: [...origins].join(' ') }),
  };
}

/** RFC 9110, 13.1.2. */
export function matchesTag(ifNoneMatch: string | undefined, tag: string): boolean {
  const given = ifNoneMatch?.split(',').map((one) => one.trim()) ?? [];
  return given.includes(tag) || given.includes('*');
}

/** RFC 9110, 12.5.3. */
export function acceptedEncodings(acceptEncoding = ''): (string | undefined)[] {
  const refused = /;\s*q=0(\.0*)?$/;
  return acceptEncoding
    .split(',')
    .map((one) => one.trim().toLowerCase())
    .filter((one) => !refused.test(one))
    .map((one) => one.split(';', 1)[0]?.trim());
}

/** The smallest form that the client accepts. */
function choose(file: WebFile, acceptEncoding?: string): [encoding: string | undefined, bytes: Buffer] {
  const taken = acceptedEncodings(acceptEncoding);
  for (const [name, bytes] of file.compressed) if (taken.includes(name)) return [name, bytes];
  return [undefined, file.bytes];
}

/** Paths that people guess, and where the page has what they look for. Its own addresses are all behind `/#`. */
const places = new Map([
  ...['login', 'signin', 'signup', 'register', 'chat'].map((name) => [name, '/'] as const),
  ...['admin', 'settings', 'cluster'].map((name) => [name, `/#/${name}`] as const),
]);

/** Where to send a browser that asks for a path such as `/login` or `/Sign-up/`. Undefined for other paths. */
export function redirectForGuess(path: string): string | undefined {
  return places.get(path.toLowerCase().replace(/^\/|-|\/$/g, ''));
}
