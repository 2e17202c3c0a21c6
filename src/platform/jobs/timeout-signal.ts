/**
 * Aborts after so many milliseconds, or with `signal`. Within `AbortSignal.any`, Node.js 20 may collect the signal of
 * `AbortSignal.timeout`, which then never fires (https://github.com/nodejs/node/pull/57867).
 */
export function timeoutSignal(milliseconds: number, signal?: AbortSignal | null): AbortSignal {
  const timeout = new AbortController();
  const abort = (): void =>
    timeout.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  setTimeout(abort, milliseconds).unref();
  return signal ? AbortSignal.any([signal, timeout.signal]) : timeout.signal;
}
