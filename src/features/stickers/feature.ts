import { defineFeature } from '../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { stickerRoutes } from './routes.js';
import { StickerStore } from './sticker-store.js';

export const stickersFeature = defineFeature({
  needs: [filesFeature],
  routes: stickerRoutes,
  create: (parts) => ({ services: { stickers: new StickerStore(parts.context, parts) } }),
});
