import { lazy } from '../../ui/lazy/lazy-component.js';

export const chunk = async () => import('./list-chunk.js');

export const ArchiveRow = lazy(async () => (await chunk()).ArchiveRow);
export const PendingConversationRow = lazy(async () => (await chunk()).PendingConversationRow);
export const DeliveryTick = lazy(async () => (await chunk()).DeliveryTick);
export const DropMark = lazy(async () => (await chunk()).DropMark);
export const FavoritesDropZone = lazy(async () => (await chunk()).FavoritesDropZone);
export const RoleWatcher = lazy(async () => (await chunk()).RoleWatcher);
export const UnreadElsewhere = lazy(async () => (await chunk()).UnreadElsewhere);
export const TypingLine = lazy(async () => (await chunk()).TypingLine);
