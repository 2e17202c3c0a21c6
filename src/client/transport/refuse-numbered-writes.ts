import type { Transport } from '@connectrpc/connect';
import { ClientError } from '../client-error.js';

/** For requests that were made before a rewind, after which the same numbers can mean other messages. */
export function refuseNumberedWrites(transport: Transport): Transport {
  return {
    stream: transport.stream.bind(transport),
    async unary(method, signal, timeout, headers, input, values) {
      if (isNumberedWrite(method.name, input)) throw ClientError.messageRewound();
      return transport.unary(method, signal, timeout, headers, input, values);
    },
  };
}

export function isNumberedWrite(method: string, request: unknown): boolean {
  return !/^(Get|List|Search)/.test(method) && hasSeq(request);
}

/** In the API, the names of all fields with message numbers end in `seq` or `seqs`. */
function hasSeq(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return false;
  return Object.entries(value).some(([name, field]) =>
    /seqs?$/i.test(name) ? Boolean(field) : hasSeq(field),
  );
}
