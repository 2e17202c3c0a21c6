import { botsFeature } from '../bots/feature.js';
import { defineFeature } from '../define-feature.js';
import { draftsFeature } from '../drafts/feature.js';
import { drillsFeature } from '../drills/feature.js';
import { emojiFeature } from '../emoji/feature.js';
import { foldersFeature } from '../folders/feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { remindersFeature } from '../reminders/feature.js';
import { savedMessagesFeature } from '../saved-messages/feature.js';
import { scheduledMessagesFeature } from '../scheduled-messages/feature.js';
import { stickersFeature } from '../stickers/feature.js';
import { singleSignOnFeature } from '../single-sign-on/feature.js';
import { AccountFileStore } from './account-file.js';
import { accountExportRoutes } from './routes.js';

export const accountExportFeature = defineFeature({
  needs: [
    singleSignOnFeature,
    botsFeature,
    draftsFeature,
    drillsFeature,
    emojiFeature,
    foldersFeature,
    notificationsFeature,
    remindersFeature,
    savedMessagesFeature,
    scheduledMessagesFeature,
    stickersFeature,
  ],
  routes: accountExportRoutes,
  create: (parts) => ({
    services: {
      accountFiles: new AccountFileStore(parts.context, parts.service, parts.accesses, parts.ephemeral),
    },
  }),
});
