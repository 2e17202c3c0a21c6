import { defineFeature } from '../../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { stickerLines } from './export-lines.js';
import { stickerRoutes } from './routes.js';
import { StickerStore } from './sticker-store.js';
import { stickerTables } from './tables.js';

export const stickersFeature = defineFeature({
  needs: [filesFeature],
  tables: stickerTables,
  routes: stickerRoutes,
  exportLines: [stickerLines],
  create(parts) {
    const stickers = new StickerStore(parts, parts.files);
    return { services: { stickers }, hooks: { keepsFile: stickers.keepsFile.bind(stickers) } };
  },
});
