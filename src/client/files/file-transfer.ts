import type { Transport } from '@connectrpc/connect';

/** The server that a call has chosen. */
export type FileServer = {
  /** As `createTransport` takes it: HOST:PORT for gRPC, or a URL. */
  readonly address: string;
  readonly transport: Transport;
  /** To be sent with every request. */
  readonly headers: Readonly<Record<string, string>>;
};

/**
 * Names a file: one of a message that the user can read; with only `conversationId`, the picture of that group; with
 * `accountId`, the picture of that person. Otherwise it is one of the user's own files that was not sent yet, or
 * one of the user's stickers.
 */
export type FilePlace = {
  readonly fileId: string;
  readonly accountId?: string | undefined;
  readonly conversationId?: string | undefined;
  readonly seq?: number | undefined;
};

export type PreviewSize = 'small' | 'large';

export type UploadPart<Content> = {
  readonly fileId: string;
  readonly content: Content;
  /** Position in the content from which to send. */
  readonly offset: number;
  /** To be called with the position up to which the content was sent. */
  readonly onSent: (position: number) => void;
  readonly signal: AbortSignal;
};

export type DownloadPart = {
  readonly place: FilePlace;
  readonly preview?: PreviewSize | undefined;
  readonly offset: number;
  readonly signal: AbortSignal;
};

/**
 * Moves the bytes of files between this program and one server. `Content` is what can be uploaded: a `Blob` in
 * browsers, a file on the disk in Node.js. It can be read several times, from any position.
 */
export interface FileTransfer<Content> {
  /**
   * Throws what the connection throws; then the upload goes on through another server. A ClientError that is
   * `final` ends the upload, for example if the content can't be read.
   */
  upload(server: FileServer, part: UploadPart<Content>): Promise<void>;
  /** Throws what the connection throws, also if it ends too early. */
  download(server: FileServer, part: DownloadPart): AsyncIterable<Uint8Array>;
  /** Needed to send files to encrypted conversations, which encrypts them in memory. */
  readonly memory?: { read(content: Content): Promise<Uint8Array>; wrap(bytes: Uint8Array): Content };
}
