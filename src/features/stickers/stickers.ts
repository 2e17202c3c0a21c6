import type { Caller, FileInfo } from '../../chat/context/types.js';
import type { FilePlace } from '../files/files.js';

/** `added`: false if the person had the sticker already. */
export type AddedSticker = { readonly file: FileInfo; readonly added: boolean };

/** A person's own stickers. All methods are idempotent, and throw UPGRADE_UNFINISHED before schema 6. */
export interface Stickers {
  /** Throws FILE_NOT_FOUND, FILE_INCOMPLETE, FILE_KIND_INVALID or STICKERS_TOO_MANY. */
  add(caller: Caller, place: FilePlace): Promise<AddedSticker>;
  /** Latest first. */
  list(caller: Caller): Promise<readonly FileInfo[]>;
  remove(caller: Caller, stickerId: string): Promise<void>;
}
