import { defineFeature } from '../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { EmojiStore } from './emoji-store.js';

export const emojiFeature = defineFeature({
  needs: [filesFeature],
  create: (parts) => ({
    services: { emoji: new EmojiStore(parts.context, parts.service, parts.attachments) },
  }),
});
