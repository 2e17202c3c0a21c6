import type { Sticker } from '../../model/content/file-kind.js';
import type { FileInfo } from '../types.js';
import type { FilePlace } from './file-transfer.js';

/** One of the user's stickers. `place`: from where to download it. */
export type PersonalSticker = { readonly kind: Sticker; readonly file: FileInfo; readonly place: FilePlace };
