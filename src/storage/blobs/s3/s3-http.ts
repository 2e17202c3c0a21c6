import { request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { SocketTimeout } from './s3-error.js';

export type HttpLimits = {
  /** Milliseconds for which a connection can be silent. Unlike `setTimeout`, this also limits the time for connecting. */
  readonly timeout: number;
  readonly signal?: AbortSignal | undefined;
};

/** Bytes of a list or of an error. A list of 1,000 objects has some 400 KB. */
const maxTextBytes = 4 * 1_024 * 1_024;

/** Resolves with the response, whose body must be read or destroyed. Follows no redirects. */
export async function sendHttp(
  url: URL,
  options: RequestOptions & HttpLimits,
  body?: Readable,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const outgoing = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, options);
    let incoming: IncomingMessage | undefined;
    outgoing.once('timeout', () =>
      (incoming ?? outgoing).destroy(new SocketTimeout(url.host, options.timeout)),
    );
    outgoing.on('error', reject);
    outgoing.on('response', (response) => {
      incoming = response;
      // Whoever reads the response gets its errors. It may be destroyed before.
      response.on('error', () => undefined);
      // A store may respond before it has read everything. Then the response counts, and the rest is not sent.
      response.once('close', () => {
        if (!outgoing.writableEnded && response.statusCode !== 200) outgoing.destroy();
      });
      resolve(response);
    });
    if (body) pipeline(body, outgoing).catch(reject);
    else outgoing.end();
  });
}

export async function textOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > maxTextBytes) throw new Error('the response is too long');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}
