import type { Route } from '../../rpc/route.js';
import { addSticker } from './add-sticker.js';
import { listStickers } from './list-stickers.js';
import { removeSticker } from './remove-sticker.js';

/** The methods of StickerService. */
export const stickerRoutes: readonly Route[] = [addSticker, listStickers, removeSticker];
