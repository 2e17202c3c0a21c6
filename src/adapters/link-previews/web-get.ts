import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { proxyAgent } from '../../platform/proxy/proxy-agent.js';
import type { AddressRules } from '../outbound-http/address-rules.js';
import { allowedLookup } from '../outbound-http/allowed-lookup.js';
import { onSwitchedProtocol } from '../outbound-http/switched-protocol.js';

/** Heartbeat monitors recognize it, so that a preview is no call. */
export const previewUserAgent = 'Mozilla/5.0 (compatible; Holdfast link preview bot)';

const mostRedirects = 5;

/** `url`: after the redirects. `type`: the header `content-type`. */
export type WebResponse = { readonly url: URL; readonly type: string; readonly bytes: Buffer };

export type WebRequest = {
  readonly rules: AddressRules;
  readonly signal: AbortSignal;
  /** The number of bytes that are read of a type; 0: none. The rest is cut off. */
  readonly mostOf: (type: string) => number;
};

/**
 * Fetches an address without cookies. It checks each address on the way, so that no redirect leads into the operator's
 * network. Undefined if the answer is not wanted or may not be fetched. Throws errors of the network.
 */
export async function webGet(address: string, request: WebRequest): Promise<WebResponse | undefined> {
  let url = URL.canParse(address) ? new URL(address) : undefined;
  for (let redirects = 0; url && redirects <= mostRedirects; redirects += 1) {
    const answer = await open(url, request);
    if (!answer) return undefined;
    try {
      const { statusCode, headers } = answer;
      const type = headers['content-type'] ?? '';
      const most = statusCode === 200 ? request.mostOf(type) : 0;
      if (most > 0) return { url, type, bytes: await read(answer, most) };
      // Node.js reads headers as Latin-1, browsers read this one as UTF-8.
      const location = Buffer.from(headers.location ?? '', 'latin1').toString();
      const leadsOn = [301, 302, 303, 307, 308].includes(statusCode ?? 0) && URL.canParse(location, url.href);
      url = leadsOn ? new URL(location, url) : undefined;
    } finally {
      answer.destroy();
    }
  }
  return undefined;
}

/** Only addresses that the operator has named are called without TLS, or at other ports. Others are tried with TLS. */
async function open(url: URL, request: WebRequest): Promise<IncomingMessage | undefined> {
  if (url.protocol !== 'http:') return send(url, request);
  const plain = await send(url, request).catch(() => undefined);
  return plain ?? (url.port === '' ? send(new URL(url.href.replace('http:', 'https:')), request) : undefined);
}

async function send(url: URL, { rules, signal }: WebRequest): Promise<IncomingMessage | undefined> {
  // The rules for plain text allow only named addresses.
  const strictness = url.port === '' ? url.protocol : 'http:';
  if (!rules.mayCallUrl(url.href) || !rules.mayCallUrl(url.href.replace(url.protocol, strictness)))
    return undefined;
  const options = {
    signal,
    agent: proxyAgent(url.protocol),
    lookup: allowedLookup(rules, strictness),
    headers: {
      // Many sites have their tags in the first answer only for programs that call themselves a bot.
      'user-agent': previewUserAgent,
      accept: 'text/html, image/webp, image/png, image/jpeg, */*;q=0.1',
      'accept-encoding': 'gzip',
    },
  };
  return new Promise((resolve, reject) => {
    const call = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, options, resolve);
    onSwitchedProtocol(call, reject);
    call.on('error', reject).end();
  });
}

async function read(answer: IncomingMessage, most: number): Promise<Buffer> {
  const isPacked = answer.headers['content-encoding'] === 'gzip';
  const body: Readable = isPacked ? pipeline(answer, createGunzip(), () => undefined) : answer;
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const part of body as AsyncIterable<Buffer>) {
      parts.push(part);
      length += part.length;
      if (length >= most) break;
    }
  } catch (error) {
    // The beginning of a page is enough.
    if (length === 0) throw error;
  }
  return Buffer.concat(parts, Math.min(length, most));
}
