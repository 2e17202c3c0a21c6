import { defineFeature } from '../../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { emojiInAccountFile } from './account-file.js';
import { emojiActions } from './audit-actions.js';
import { EmojiStore } from './emoji-store.js';
import { emojiLines } from './export-lines.js';
import { emojiRoutes } from './routes.js';
import { emojiTables } from './tables.js';

export const emojiFeature = defineFeature({
  needs: [filesFeature],
  tables: emojiTables,
  routes: emojiRoutes,
  auditActions: emojiActions,
  exportLines: [emojiLines],
  create(parts) {
    const emoji = new EmojiStore(parts);
    const hooks = {
      accountFile: emojiInAccountFile(parts.context),
      keepsFile: emoji.keepsFile.bind(emoji),
      isShortcode: emoji.has.bind(emoji),
    };
    return { services: { emoji }, hooks };
  },
});
