/** Why something could not be found out, as a clause. */
export class Unavailable {
  constructor(readonly reason: string) {}
}

const reasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection closed',
  EHOSTUNREACH: 'no route',
  ENETUNREACH: 'no route',
  ENOTFOUND: 'no such name',
  EAI_AGAIN: 'no response from DNS',
  EPROTO: 'TLS handshake failed',
  ERR_SSL_WRONG_VERSION_NUMBER: 'the port does not use TLS',
};

/** Never throws, and returns after `timeout` milliseconds even if the work ignores its signal, which aborts in any case. */
export async function attempt<T>(
  timeout: number,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T | Unavailable> {
  const end = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<Unavailable>((resolve) => {
    timer = setTimeout(() => resolve(new Unavailable(`no response within ${timeout / 1_000} s`)), timeout);
  });
  try {
    return await Promise.race([work(end.signal), late]);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    return new Unavailable(reasons[code] ?? (message.trim() || code));
  } finally {
    clearTimeout(timer);
    end.abort();
  }
}
