import type { Caller, FileInfo, Page, PageRequest, SentFiles, Time } from '../../chat/context/types.js';
import type { StoredKind } from '../../chat/tables/stored-kind.js';

/**
 * Names a file: one of a message that the caller can read, or the picture of a group or a person. Without any of
 * these, it is one of the caller's own files that was not sent yet, one of the caller's stickers, or a custom emoji.
 */
export type FilePlace = {
  readonly fileId: string;
  readonly message?: { readonly conversationId: string; readonly seq: number } | undefined;
  readonly groupId?: string | undefined;
  readonly accountId?: string | undefined;
};

export type UploadLink = { readonly caller: Caller; readonly fileId: string };

export type NewFileRequest = {
  readonly name: string;
  readonly size: number;
  readonly clientFileId: string;
  readonly keepDetails: boolean;
  /** Default: the name decides. */
  readonly kind?: StoredKind | undefined;
};

/** Longest side of a smaller picture, in pixels. */
export type PreviewPixels = 320 | 1_280;

export type OpenedFile = {
  /** For a preview: with its own type and size. */
  readonly file: FileInfo;
  /**
   * The bytes with from <= position < to. Checks again and again whether the caller may still read the file,
   * and throws FILE_NOT_FOUND as soon as that is over.
   */
  readonly read: (from: number, to: number) => AsyncIterable<Uint8Array, unknown>;
};

/** Files of messages. Every method throws UPGRADE_UNFINISHED while the store's schema does not support files. */
export interface Files {
  /** Idempotent for the same `clientFileId`. */
  create(caller: Caller, request: NewFileRequest): Promise<FileInfo>;
  /**
   * Stores bytes that begin at `offset` of the content, and completes the file with the last one. Skips what
   * is stored already. If `bytes` end too early, with or without an error, everything up to there is kept.
   */
  upload(
    caller: Caller,
    request: { readonly fileId: string; readonly offset: number },
    bytes: AsyncIterable<Uint8Array, unknown>,
  ): Promise<FileInfo>;
  get(caller: Caller, place: FilePlace): Promise<FileInfo>;
  open(caller: Caller, place: FilePlace, preview?: PreviewPixels): Promise<OpenedFile>;
  /** Returns a token for `openLink`. */
  createLink(
    caller: Caller,
    place: FilePlace,
  ): Promise<{ readonly token: string; readonly expireTime: Time }>;
  /** Throws FILE_LINK_ENDED. */
  openLink(token: string): Promise<OpenedFile>;
  /** Returns a token with which the content of one of the caller's files can be uploaded without a login. */
  createUploadLink(caller: Caller, fileId: string): Promise<string>;
  /** Returns the arguments for `upload`. Throws FILE_LINK_ENDED or SESSION_ENDED. */
  openUploadLink(token: string): Promise<UploadLink>;
  /** Deletes a file that was not sent yet. */
  delete(caller: Caller, fileId: string): Promise<void>;
  /** Latest message first. */
  list(caller: Caller, request: PageRequest & { readonly conversationId: string }): Promise<Page<SentFiles>>;
}
