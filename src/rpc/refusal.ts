import { create, toBinary } from '@bufbuild/protobuf';
import { anyPack } from '@bufbuild/protobuf/wkt';
import { Code, ConnectError } from '@connectrpc/connect';
import {
  ErrorInfoSchema,
  RetryInfoSchema,
  type ErrorInfo,
  type RetryInfo,
} from '../api/google/rpc/error_details_pb.js';
import { StatusSchema } from '../api/google/rpc/status_pb.js';
import { ChatError, type Reason, type StatusCode } from '../chat/errors/chat-error.js';
import { BucketFailure } from '../chat/errors/unreadable-pack.js';
import { StoreError, type StoreErrorCode } from '../storage/kv/store-error.js';

export const domain = 'holdfast';

// The numbers are the same in gRPC and Connect.
const numbers: Record<StatusCode, Code> = {
  CANCELLED: Code.Canceled,
  DEADLINE_EXCEEDED: Code.DeadlineExceeded,
  INVALID_ARGUMENT: Code.InvalidArgument,
  NOT_FOUND: Code.NotFound,
  ALREADY_EXISTS: Code.AlreadyExists,
  PERMISSION_DENIED: Code.PermissionDenied,
  UNAUTHENTICATED: Code.Unauthenticated,
  FAILED_PRECONDITION: Code.FailedPrecondition,
  RESOURCE_EXHAUSTED: Code.ResourceExhausted,
  UNAVAILABLE: Code.Unavailable,
  UNIMPLEMENTED: Code.Unimplemented,
  INTERNAL: Code.Internal,
};

const storeReasons: Partial<Record<StoreErrorCode, Reason>> = {
  UNAVAILABLE: 'STORE_UNAVAILABLE',
  UNKNOWN_OUTCOME: 'OUTCOME_UNKNOWN',
  OUT_OF_SPACE: 'STORE_FULL',
  CLOSED: 'SHUTTING_DOWN',
};

/** The error that a caller receives (guarantee G10), in any protocol. */
export class Refusal {
  constructor(readonly error: ChatError) {}

  /** Converts any error. Unexpected ones become INTERNAL. */
  static from(error: unknown): Refusal {
    if (error instanceof ChatError) return new Refusal(error);
    // STORE_UNAVAILABLE would make clients leave this node, and end their streams.
    if (error instanceof BucketFailure)
      return new Refusal(new ChatError('FILES_UNAVAILABLE', { cause: error }));
    // Another node still has descriptors and a writable disk. A thread that can't start names the cause only in its message.
    if (error instanceof Error && /\bE([MN]FILE|ROFS)\b/.test(error.message))
      return new Refusal(new ChatError('OUTCOME_UNKNOWN', { cause: error }));
    const reason = error instanceof StoreError ? storeReasons[error.code] : undefined;
    return new Refusal(new ChatError(reason ?? 'INTERNAL', { cause: error }));
  }

  get code(): Code {
    return numbers[this.error.code];
  }

  get info(): ErrorInfo {
    return create(ErrorInfoSchema, {
      reason: this.error.reason,
      domain,
      metadata: this.error.metadata ?? {},
    });
  }

  get retry(): RetryInfo | undefined {
    const { retryDelay } = this.error;
    if (retryDelay === undefined) return undefined;
    const nanos = (retryDelay % 1_000) * 1_000_000;
    return create(RetryInfoSchema, {
      retryDelay: { seconds: BigInt(Math.floor(retryDelay / 1_000)), nanos },
    });
  }

  /** The refusal as Connect's handlers throw it. */
  toConnectError(): ConnectError {
    const { retry } = this;
    const details = [
      { desc: ErrorInfoSchema, value: this.info },
      ...(retry ? [{ desc: RetryInfoSchema, value: retry }] : []),
    ];
    return new ConnectError(this.error.message, this.code, undefined, details, this.error);
  }

  /** google.rpc.Status, for the trailer `grpc-status-details-bin`. */
  statusBytes(): Buffer {
    const { retry } = this;
    const details = [
      anyPack(ErrorInfoSchema, this.info),
      ...(retry ? [anyPack(RetryInfoSchema, retry)] : []),
    ];
    const status = create(StatusSchema, { code: this.code, message: this.error.message, details });
    return Buffer.from(toBinary(StatusSchema, status));
  }
}
