import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { proxyFetch } from '../../platform/proxy/proxy-agent.js';

/** The other end did not answer in time, or not with anything that makes sense of it. It may later. */
class OutageError extends Error {
  override readonly name = 'OutageError';
}

/** The other end has answered with status 429 or 5xx. */
export class StatusError extends OutageError {
  constructor(
    origin: string,
    readonly status: number,
  ) {
    super(`${origin} returned HTTP ${status}`);
  }
}

/** The outage among an error and its causes. */
export function outageIn(error: unknown): OutageError | undefined {
  for (let one = error; one instanceof Error; one = one.cause) if (one instanceof OutageError) return one;
  return undefined;
}

export type FetchLimits = {
  /** Milliseconds for the whole answer. */
  readonly time: number;
  /** Maximum length of an answer. */
  readonly bytes: number;
};

type Fetch = (url: string, options: RequestInit) => Promise<Response>;

/**
 * A `fetch` that reads the whole answer within limits, so that a provider can keep no memory and no call for long. Throws
 * OutageError, also for a status that says that the server has failed or is busy.
 */
export function boundedFetch({ time, bytes }: FetchLimits, send: Fetch = proxyFetch): Fetch {
  return async (url, options) => {
    const signal = timeoutSignal(time, options.signal);
    try {
      const answer = await send(url, { ...options, redirect: 'manual', signal });
      const body = await readWithin(answer, bytes);
      const { status, statusText, headers } = answer;
      if (status >= 500 || status === 429) throw new StatusError(new URL(url).origin, status);
      const isEmpty = status === 204 || status === 205 || status === 304;
      return new Response(isEmpty ? null : body, { status, statusText, headers });
    } catch (error) {
      if (error instanceof OutageError) throw error;
      throw new OutageError(`${new URL(url).origin} is not responding`, { cause: error });
    }
  };
}

async function readWithin({ body }: Response, most: number): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array[] = [];
  let length = 0;
  if (!body) return new Uint8Array();
  // Leaving the loop cancels the rest.
  for await (const part of body as unknown as AsyncIterable<Uint8Array>) {
    length += part.length;
    if (length > most) throw new OutageError(`the response is larger than ${most} bytes`);
    parts.push(part);
  }
  return new Uint8Array(Buffer.concat(parts));
}
