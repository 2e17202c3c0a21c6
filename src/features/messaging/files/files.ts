import type { Caller, FileInfo, Time } from '../../../chat/context/types.js';
import type { StoredKind } from '../../../chat/tables/stored-kind.js';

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

export type FileLink = { readonly token: string; readonly expireTime: Time };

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
