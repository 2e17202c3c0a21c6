// The components of the conversation list that load together, after the first page.
export { ArchiveRow } from './archive-row.js';
export { PendingConversationRow } from './pending-conversation-row.js';
export { DeliveryTick } from './delivery-tick.js';
export { FolderHeading } from '../folders/folder-heading.js';
export { NothingListed } from './nothing-listed.js';
export { OnlineDot } from './online-dot.js';
export { UnreadElsewhere } from './unread-elsewhere.js';
export { TypingLine } from './typing-line.js';
