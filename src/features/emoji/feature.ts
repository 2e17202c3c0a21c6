import { defineFeature } from '../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { EmojiStore } from './emoji-store.js';
import { emojiRoutes } from './routes.js';

export const emojiFeature = defineFeature({
  needs: [filesFeature],
  routes: emojiRoutes,
  create: (parts) => ({
    services: { emoji: new EmojiStore(parts.context, parts.service, parts.attachments) },
  }),
});
