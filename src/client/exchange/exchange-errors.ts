// The errors that Connect's own transports throw in the same situations.
import { durationFromMs } from '@bufbuild/protobuf/wkt';
import { Code, ConnectError } from '@connectrpc/connect';
import { ErrorInfoSchema, RetryInfoSchema } from '../../api/google/rpc/error_details_pb.js';
import type { ExchangeError } from '../../api/holdfast/v1/stream_pb.js';

export function decodeError(error: Omit<ExchangeError, '$typeName'>): ConnectError {
  const { code, message, reason, metadata, retryDelayMs } = error;
  return new ConnectError(message, code, undefined, [
    ...(reason === '' ? [] : [{ desc: ErrorInfoSchema, value: { domain: 'holdfast', reason, metadata } }]),
    ...(retryDelayMs === undefined
      ? []
      : [{ desc: RetryInfoSchema, value: { retryDelay: durationFromMs(retryDelayMs) } }]),
  ]);
}

/** The call may have taken effect. */
export function lostError(cause?: unknown): ConnectError {
  return new ConnectError('the connection was lost', Code.Unavailable, undefined, undefined, cause);
}

export function abortError(signal: AbortSignal | undefined): ConnectError {
  return ConnectError.from(signal?.reason, Code.Canceled);
}

export type CallLimits = { readonly signal: AbortSignal | undefined; readonly timeoutMs: number | undefined };

/** Reports a later abort, or the deadline. Returns a function that stops watching. */
export function watchLimits(
  { signal, timeoutMs = 0 }: CallLimits,
  fail: (error: ConnectError) => void,
): () => void {
  const onAbort = (): void => fail(abortError(signal));
  const onTimeout = (): void => fail(new ConnectError('the operation timed out', Code.DeadlineExceeded));
  const timer = timeoutMs > 0 ? setTimeout(onTimeout, timeoutMs) : undefined;
  signal?.addEventListener('abort', onAbort);
  return () => {
    clearTimeout(timer);
    signal?.removeEventListener('abort', onAbort);
  };
}
