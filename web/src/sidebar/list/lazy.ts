import { lazy } from '../../ui/lazy/lazy-component.js';

const chunk = async () => import('./list-chunk.js');

export const ArchiveRow = lazy(async () => (await chunk()).ArchiveRow);
export const PendingConversationRow = lazy(async () => (await chunk()).PendingConversationRow);
export const DeliveryTick = lazy(async () => (await chunk()).DeliveryTick);
export const FolderHeading = lazy(async () => (await chunk()).FolderHeading);
export const NothingListed = lazy(async () => (await chunk()).NothingListed);
export const OnlineDot = lazy(async () => (await chunk()).OnlineDot);
export const UnreadElsewhere = lazy(async () => (await chunk()).UnreadElsewhere);
export const TypingLine = lazy(async () => (await chunk()).TypingLine);
