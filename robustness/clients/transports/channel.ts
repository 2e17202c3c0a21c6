/** The error of a call. */
export type Failure = {
  /** The gRPC status code. */
  readonly code: number;
  /**
   * Reason of the server's refusal. NOT_CONNECTED: the call was not sent. Empty: the server gave no reason.
   */
  readonly reason: string;
  /** The error has ended the whole exchange, and says nothing about this call's outcome. */
  readonly unanswered?: boolean;
};

export type EncodedCall = {
  /** Such as "holdfast.v1.MessageService/SendMessage". */
  readonly method: string;
  readonly body: Uint8Array;
  /** Empty for calls without a session. */
  readonly token: string;
  /** Milliseconds. Undefined for a stream. */
  readonly deadline?: number;
  /** Gets the response, or each item of a stream. */
  readonly onBody: (body: Uint8Array) => void;
  readonly onEnd: (failure?: Failure) => void;
};

/** Carries calls to one node, in the order in which they start. */
export interface Channel {
  /** Returns a function that cancels the call. */
  start(call: EncodedCall): () => void;
  close(): void;
}

export type LinkListener = {
  readonly onFrame: (frame: Uint8Array) => void;
  /** May be called more than once. */
  readonly onEnd: (failure: Failure) => void;
};

/** Carries the frames of one exchange. */
export interface Link {
  write(frame: Uint8Array): void;
  close(): void;
}

export const exchangePath = '/holdfast.v1.StreamService/Exchange';
