import type { Route } from '../../rpc/route.js';
import { addEmoji } from './add-emoji.js';
import { listEmoji } from './list-emoji.js';
import { removeEmoji } from './remove-emoji.js';

/** The methods of EmojiService. */
export const emojiRoutes: readonly Route[] = [addEmoji, listEmoji, removeEmoji];
