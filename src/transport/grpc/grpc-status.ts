import { Metadata, status, type StatusObject } from '@grpc/grpc-js';
import { ChatError, type Reason } from '../../chat/errors/chat-error.js';
import { Refusal } from '../../rpc/refusal.js';
import type { GrpcStatus } from './grpc-internals.js';

const detailsKey = 'grpc-status-details-bin';

// Statuses that grpc-js itself returns for a call that has a handler. They always concern the request, never a failure
// of the server.
const reasons: Partial<Record<number, Reason>> = {
  [status.INTERNAL]: 'REQUEST_MALFORMED',
  [status.RESOURCE_EXHAUSTED]: 'REQUEST_TOO_LARGE',
  // The request has no message, an incomplete one, or two.
  [status.UNIMPLEMENTED]: 'REQUEST_MALFORMED',
};

/** A status with its reason, like those of all other errors. */
export function toStatus(refusal: Refusal): StatusObject {
  const metadata = new Metadata();
  metadata.set(detailsKey, refusal.statusBytes());
  return { code: refusal.code as unknown as status, details: refusal.error.message, metadata };
}

/** Adds a reason (guarantee G10) to the errors that grpc-js itself returns, such as for a request that is too large. */
export function withReason(original: GrpcStatus): GrpcStatus {
  const reason = reasons[original.code];
  return reason === undefined || original.metadata?.get(detailsKey).length ? original : statusOf(reason);
}

export function statusOf(reason: Reason): StatusObject {
  return toStatus(new Refusal(new ChatError(reason)));
}
