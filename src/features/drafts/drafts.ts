import type { Caller, Draft, Page, PageRequest } from '../../chat/context/types.js';

/**
 * Drafts that a user's devices share. To change a draft, a device has to pass its last known version, so that
 * it can't overwrite a change from another device. Every method throws UPGRADE_UNFINISHED while the store's
 * schema does not support drafts.
 */
export interface Drafts {
  /**
   * Returns the draft after the call. `saved` is false if the stored draft has another version than
   * `knownVersion` (0: there is no draft) and another text. An empty text removes the draft.
   */
  save(
    caller: Caller,
    request: { readonly conversationId: string; readonly text: string; readonly knownVersion: number },
  ): Promise<{ readonly draft: Draft; readonly saved: boolean }>;
  list(caller: Caller, request: PageRequest): Promise<DraftPage>;
}

/** `lastVersion`: a draft that is not listed and has a lower version was removed. */
export type DraftPage = Page<Draft> & { readonly lastVersion: number };
