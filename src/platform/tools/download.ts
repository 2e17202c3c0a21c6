import { proxyClient } from './proxy.js';
import type { Environment } from './tool-folders.js';

/** In bytes. `total` is undefined if the server does not announce it. */
export type DownloadProgress = { readonly received: number; readonly total: number | undefined };

export type DownloadOptions = {
  /** Milliseconds without any data after which a download fails. Default: 30,000. */
  readonly idleTimeout?: number;
  /** Milliseconds for a whole download. Default: 30 minutes. */
  readonly timeout?: number;
  /** Default: 200 MB. */
  readonly maxBytes?: number;
  /** Called for each chunk that arrives. */
  readonly onProgress?: ((progress: DownloadProgress) => void) | undefined;
  /** Names the proxies. Default: none. */
  readonly env?: Environment;
  readonly signal?: AbortSignal | undefined;
};

/** Reads a file into memory, following redirects. Throws an error with a message of one line. */
export async function download(
  url: string,
  {
    idleTimeout = 30_000,
    timeout = 1_800_000,
    maxBytes = 200e6,
    onProgress,
    env = {},
    signal,
  }: DownloadOptions = {},
): Promise<Buffer> {
  const proxy = await proxyClient(env);
  const end = new AbortController();
  const abort = (reason: string): void => end.abort(new Error(reason));
  const idle = setTimeout(
    abort,
    idleTimeout,
    `no data received for ${idleTimeout / 1_000} s; check the network`,
  );
  const deadline = setTimeout(abort, timeout, `timed out after ${timeout / 1_000} s`);
  const cancel = (): void => end.abort();
  signal?.addEventListener('abort', cancel);
  try {
    signal?.throwIfAborted();
    const response = await (proxy?.fetch ?? fetch)(url, {
      signal: end.signal,
      headers: { 'accept-encoding': 'identity' },
    });
    if (!response.ok || !response.body) throw new Error(`HTTP status ${response.status}`);
    const total = Number(response.headers.get('content-length')) || undefined;
    const chunks: Uint8Array[] = [];
    let received = 0;
    for await (const chunk of response.body as AsyncIterable<Uint8Array>) {
      idle.refresh();
      received += chunk.length;
      if (received > maxBytes) throw new Error(`larger than ${maxBytes} bytes`);
      chunks.push(chunk);
      onProgress?.({ received, total });
    }
    return Buffer.concat(chunks);
  } catch (cause) {
    signal?.throwIfAborted();
    const route = proxy?.used() ? ` through the proxy ${proxy.used()}` : '';
    throw new Error(`${url}${route}: ${describeFetchError(end.signal.aborted ? end.signal.reason : cause)}`, {
      cause,
    });
  } finally {
    clearTimeout(idle);
    clearTimeout(deadline);
    signal?.removeEventListener('abort', cancel);
    end.abort();
    await proxy?.close();
  }
}

/** fetch reports every failure of the network with the same message, and the reason as its cause. */
export function describeFetchError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (!(error.cause instanceof Error)) return error.message;
  let { cause } = error;
  while (cause.cause instanceof Error) cause = cause.cause;
  const { code, message }: NodeJS.ErrnoException = cause;
  // undici has no code for a proxy's refusal.
  const [, status] = /^Proxy (?:response|Authentication Required) \((\d+)\)/.exec(message) ?? [];
  if (status === '407')
    return 'the proxy requires a valid username and password in its URL (HTTP status 407)';
  if (status !== undefined) return `the proxy refused the connection with HTTP status ${status}`;
  return `the connection failed with ${code ?? message}; check the network`;
}
