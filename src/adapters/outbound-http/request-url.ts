import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { retryAfter } from '../../platform/retry/retry-after.js';
import { detourAgent } from './detour-agent.js';
import type { Detour } from './dial.js';
import { httpProbe, isWayFailure } from './probes.js';
import { onSwitchedProtocol } from './switched-protocol.js';
import { sendByBestWay, serviceOf } from './ways.js';

export type UrlRequest = {
  /** Default: POST with `json` or `form`, otherwise GET. */
  readonly method?: 'PUT';
  readonly json?: object;
  readonly form?: Record<string, string> | undefined;
  readonly authorization?: string | undefined;
  /** Characters of the response that are read. Default: 1,024. */
  readonly maxLength?: number;
  readonly signal: AbortSignal;
  /** Default: only this node connects. */
  readonly detour?: Detour | undefined;
  /** The URL leads to a node, so the proxy doesn't apply. */
  readonly isNode?: boolean;
  /** Milliseconds for the whole request, on each way. Default: 10,000. */
  readonly timeout?: number;
};

/** `problem`: why the request has failed, in words that reveal nothing of the URL. `status`: 0 without a response. */
export type UrlResponse = {
  readonly status: number;
  readonly body: string;
  readonly problem?: string;
  /** Milliseconds for which the response asks to wait. */
  readonly retryAfter?: number;
};

/**
 * Requests a URL from the configuration. The operator has chosen it, so it may be in a private network. Follows no
 * redirects, and never throws.
 */
export async function requestUrl(url: string, request: UrlRequest): Promise<UrlResponse> {
  if (!URL.canParse(url)) return { status: 0, body: '', problem: 'the URL is not valid' };
  const destination = serviceOf(url);
  return sendByBestWay({
    destination,
    detour: request.detour,
    probe: httpProbe(destination),
    signal: request.signal,
    send: async (turn, signal) => requestOnce(url, { ...request, signal }, turn),
    hasFailed: ({ status }) => isWayFailure(status),
    isLimited: ({ status }) => status === 429,
  });
}

async function requestOnce(
  url: string,
  { signal, timeout = 10_000, maxLength = 1_024, ...content }: UrlRequest,
  turn: number | undefined,
): Promise<UrlResponse> {
  const deadline = timeoutSignal(timeout, signal);
  try {
    signal.throwIfAborted();
    const response = await send(url, content, turn, deadline);
    const status = response.statusCode ?? 0;
    let body = '';
    for await (const part of response.setEncoding('utf8') as AsyncIterable<string>) {
      body += part;
      if (body.length >= maxLength) break;
    }
    const isAccepted = status >= 200 && status < 300;
    if (isAccepted) return { status, body };
    const wait = retryAfter(response.headers, Date.now());
    return {
      status,
      body,
      problem: `the response had status ${status}`,
      ...(wait > 0 && { retryAfter: wait }),
    };
  } catch (error) {
    // The error's message can contain the host.
    const { code = 'unknown error' } = error as NodeJS.ErrnoException;
    return {
      status: 0,
      body: '',
      problem:
        deadline.aborted && !signal.aborted ? 'the request timed out' : `the connection failed (${code})`,
    };
  }
}

async function send(
  url: string,
  { method, json, form, authorization, detour, isNode }: Omit<UrlRequest, 'signal'>,
  turn: number | undefined,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  const target = new URL(url);
  const body = json ? JSON.stringify(json) : form && new URLSearchParams(form).toString();
  const headers = {
    'user-agent': 'Holdfast',
    ...(body !== undefined && {
      'content-type': json ? 'application/json' : 'application/x-www-form-urlencoded',
    }),
    ...(authorization !== undefined && { authorization }),
  };
  const agent = isNode ? false : detourAgent(target.protocol, { detour, turn, connecting: () => signal });
  const options = { method: method ?? (body === undefined ? 'GET' : 'POST'), headers, signal, agent };
  return new Promise((resolve, reject) => {
    const request = (target.protocol === 'https:' ? httpsRequest : httpRequest)(target, options, resolve);
    request.on('error', reject);
    onSwitchedProtocol(request, reject);
    request.end(body);
  });
}
