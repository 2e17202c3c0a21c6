import type { JsonValue } from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { codeFromHttpStatus, errorFromJson } from '@connectrpc/connect/protocol-connect';
import { ClientError } from '../client-error.js';

/** A server's error, or that of a proxy, which is not JSON. */
export function refusalOf(status: number, answer: string): ConnectError {
  // Any other answer of a proxy counts as a lost connection, after which the file is sent again.
  const message =
    'This file exceeds the size limit of the proxy in front of the server. Contact the server operator.';
  const cause = status === 413 ? new ClientError(Code.InvalidArgument, 'FILE_TOO_LARGE', message) : undefined;
  const fallback = new ConnectError(`HTTP ${status}`, codeFromHttpStatus(status), {}, [], cause);
  try {
    return errorFromJson(JSON.parse(answer) as JsonValue, undefined, fallback);
  } catch {
    return fallback;
  }
}
