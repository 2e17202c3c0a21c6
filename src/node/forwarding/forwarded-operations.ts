import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  OperationStatus,
  type ForwardedOperation as OperationMessage,
  type ForwardedOperationSchema,
  type OperationOutcome,
  type OperationOutcomeSchema,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { ChatError, reasons, type Reason } from '../../chat/errors/chat-error.js';
import type { Operation } from '../../chat/writer/forwarding/operation.js';
import type {
  ForwardedOperation,
  ForwardedOutcome,
  Outcome,
} from '../../chat/writer/forwarding/remote-writer.js';

const statuses: Record<Outcome['status'], OperationStatus> = {
  done: OperationStatus.DONE,
  refused: OperationStatus.REFUSED,
  fenced: OperationStatus.FENCED,
  declined: OperationStatus.DECLINED,
  unknown: OperationStatus.UNSPECIFIED,
};

/** `expires`: when the caller gives up, on the other node's clock. */
export function encodeOperation(
  number: number,
  expires: number,
  forwarded: ForwardedOperation,
): MessageInitShape<typeof ForwardedOperationSchema> {
  const { conversationId, epoch, unsure } = forwarded;
  return { conversationId, epoch, unsure, number, expires, operation: JSON.stringify(forwarded.operation) };
}

/** The sender is a node with the same version of operations, and may write any key anyway. */
export function decodeOperation({
  conversationId,
  epoch,
  unsure,
  operation,
}: OperationMessage): ForwardedOperation {
  return { conversationId, epoch, unsure, operation: JSON.parse(operation) as Operation };
}

export function encodeOperationOutcome(
  number: number,
  outcome: ForwardedOutcome,
): MessageInitShape<typeof OperationOutcomeSchema> {
  const common = {
    number,
    status: statuses[outcome.status],
    epoch: outcome.epoch,
    revision: BigInt(outcome.revision),
  };
  if (outcome.status === 'done' && outcome.result !== undefined)
    return { ...common, result: JSON.stringify(outcome.result) };
  if (outcome.status !== 'refused') return common;
  const { reason, message, retryDelay } = outcome.error;
  return { ...common, reason, message, retryDelay };
}

export function decodeOperationOutcome(outcome: OperationOutcome): ForwardedOutcome {
  return { ...decodeStatus(outcome), epoch: outcome.epoch, revision: Number(outcome.revision) };
}

function decodeStatus({ status, result, reason, message, retryDelay }: OperationOutcome): Outcome {
  if (status === OperationStatus.DONE)
    return { status: 'done', result: result === '' ? undefined : JSON.parse(result) };
  if (status === OperationStatus.FENCED) return { status: 'fenced' };
  if (status === OperationStatus.DECLINED) return { status: 'declined' };
  // A newer node may send a status or a reason that this program does not know.
  if (status !== OperationStatus.REFUSED || !Object.hasOwn(reasons, reason)) return { status: 'unknown' };
  const error = new ChatError(reason as Reason, retryDelay === undefined ? {} : { retryDelay });
  error.message = message;
  return { status: 'refused', error };
}
