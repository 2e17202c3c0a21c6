// The parts of the conversation list that load together, after the first page.
export { ArchiveRow } from './archive-row.js';
export { PendingConversationRow } from './pending-conversation-row.js';
export { DeliveryTick } from './delivery-tick.js';
export { DropMark, FavoritesDropZone } from './drop-mark.js';
export { moveFolder } from '../folders/move-folder.js';
export { moveToSection } from '../sections/move-to-section.js';
export { RoleWatcher } from './role-watcher.js';
export { UnreadElsewhere } from './unread-elsewhere.js';
export { TypingLine } from './typing-line.js';
