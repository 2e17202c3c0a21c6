import type { Caller, Page, PageRequest, SavedMessage, MessageRequest } from '../../chat/context/types.js';

/**
 * Messages that a user has saved for later. `save` throws UPGRADE_UNFINISHED while the store's schema does
 * not support it.
 */
export interface SavedMessages {
  /** Saves a message, or removes it from the list with `remove`. Repeating the call changes nothing. */
  save(caller: Caller, request: MessageRequest & { readonly remove: boolean }): Promise<void>;
  /** Most recently saved first. Shows the messages as they are now. */
  list(caller: Caller, request: PageRequest): Promise<Page<SavedMessage>>;
}
