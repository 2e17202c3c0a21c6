import { defineFeature } from '../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { StickerStore } from './sticker-store.js';

export const stickersFeature = defineFeature({
  needs: [filesFeature],
  create: (parts) => ({ services: { stickers: new StickerStore(parts.context, parts) } }),
});
