/** What all calls of an exchange have in common. */
export type ExchangeHeaders = { readonly authorization: string; readonly accept?: string };

/** Carries the frames of one exchange: a WebSocket or a gRPC stream. */
export interface FrameSocket {
  /** Only after `onOpen`. */
  send(frame: Uint8Array<ArrayBuffer>): void;
  close(): void;
}

export interface FrameListener {
  onOpen(): void;
  onFrame(frame: Uint8Array): void;
  /** Only the first call counts. */
  onClose(cause: unknown): void;
}

/** Never throws, and calls the listener only after it has returned. The socket keeps no process alive. */
export type OpenSocket = (headers: ExchangeHeaders, listener: FrameListener) => FrameSocket;

export const exchangePath = '/holdfast.v1.StreamService/Exchange';
