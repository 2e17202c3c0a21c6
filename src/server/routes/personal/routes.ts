import type { Route } from '../../rpc/route.js';
import { listDrafts } from './list-drafts.js';
import { listSaved } from './list-saved.js';
import { markAllRead } from './mark-all-read.js';
import { markUnread } from './mark-unread.js';
import { saveDraft } from './save-draft.js';
import { saveMessage } from './save-message.js';
import { setSection } from './set-section.js';

/** The methods of PersonalService. */
export const personalRoutes: readonly Route[] = [
  listDrafts,
  listSaved,
  markAllRead,
  markUnread,
  saveDraft,
  saveMessage,
  setSection,
];
