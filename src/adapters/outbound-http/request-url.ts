import { request as httpRequest } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { onSwitchedProtocol } from './switched-protocol.js';

/** Characters of a response that are read. */
const maxBody = 1_024;

export type UrlRequest = {
  /** Sent with POST. Without it, the method is GET. */
  readonly json?: object;
  readonly signal: AbortSignal;
  /** Milliseconds for the whole request. Default: 10,000. */
  readonly timeout?: number;
};

/** `problem`: why the request has failed, in words that reveal nothing of the URL. `status`: 0 without a response. */
export type UrlResponse = { readonly status: number; readonly body: string; readonly problem?: string };

/**
 * Requests a URL from the configuration. The operator has chosen it, so it may be in a private network. Follows no
 * redirects, and never throws.
 */
export async function requestUrl(
  url: string,
  { json, signal, timeout = 10_000 }: UrlRequest,
): Promise<UrlResponse> {
  const deadline = timeoutSignal(timeout);
  const ending = new AbortController();
  // `AbortSignal.any` would leave a reference in the caller's long-lived signal for each request.
  const end = (): void => ending.abort();
  for (const one of [signal, deadline]) one.addEventListener('abort', end);
  try {
    signal.throwIfAborted();
    const response = await send(url, json, ending.signal);
    const status = response.statusCode ?? 0;
    let body = '';
    for await (const part of response.setEncoding('utf8') as AsyncIterable<string>) {
      body += part;
      if (body.length >= maxBody) break;
    }
    const isAccepted = status >= 200 && status < 300;
    return { status, body, ...(!isAccepted && { problem: `the response had status ${status}` }) };
  } catch (error) {
    // The error's message can contain the host.
    const { code = 'unknown error' } = error as NodeJS.ErrnoException;
    return {
      status: 0,
      body: '',
      problem: deadline.aborted ? 'the request timed out' : `the connection failed (${code})`,
    };
  } finally {
    signal.removeEventListener('abort', end);
    deadline.removeEventListener('abort', end);
  }
}

async function send(url: string, json: object | undefined, signal: AbortSignal): Promise<IncomingMessage> {
  const target = new URL(url);
  const headers = { 'user-agent': 'Holdfast', ...(json && { 'content-type': 'application/json' }) };
  const options = { method: json ? 'POST' : 'GET', headers, signal, agent: false };
  return new Promise((resolve, reject) => {
    const request = (target.protocol === 'https:' ? httpsRequest : httpRequest)(target, options, resolve);
    request.on('error', reject);
    onSwitchedProtocol(request, reject);
    request.end(json && JSON.stringify(json));
  });
}
