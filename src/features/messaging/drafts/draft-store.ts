import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId, isGroupId, requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller, Page, PageRequest } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { checkText } from '../../../chat/message-log/message-text.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { callerProfile, transactAs } from '../../../chat/people/account-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import type { Draft } from '../../../model/types.js';
import { draftTables } from './tables.js';

type SaveRequest = { readonly conversationId: string; readonly text: string; readonly knownVersion: number };

/** `lastVersion`: a draft that is not listed and has a lower version was removed. */
type DraftPage = Page<Draft> & { readonly lastVersion: number };

/**
 * Drafts that a user's devices share. To change a draft, a device has to pass its last known version, so that
 * it can't overwrite a change from another device.
 */
export class DraftStore {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses'>) {}

  /**
   * Returns the draft after the call. `saved` is false if the stored draft has another version than
   * `knownVersion` (0: there is no draft) and another text. An empty text removes the draft.
   */
  async save(
    caller: Caller,
    request: SaveRequest,
  ): Promise<{ readonly draft: Draft; readonly saved: boolean }> {
    const { store, now } = this.core.context;
    const { accountId } = caller;
    const { conversationId: id, text, knownVersion } = request;
    checkConversationId(id);
    requireUnencrypted(id);
    if (text !== '') checkText(text);
    const place = draftTables.draft.at(accountId, id);
    return transactAs(store, accountId, async (tx) => {
      await this.core.accesses.require(caller, id);
      const [known, head, entry] = await tx.read([
        place,
        draftTables.head.at(accountId),
        // Leaving a group writes this entry and removes the draft, so a concurrent save must fail.
        (isGroupId(id) ? tables.groupEntry : tables.entry).at(accountId, id),
      ]);
      if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
      const lastVersion = head?.record.lastVersion ?? 0;
      const before = known
        ? toDraft(known)
        : { conversationId: id, text: '', saveTime: 0, version: lastVersion };
      // Also covers a repeated call whose first answer was lost.
      if (before.text === text) return { draft: before, saved: true };
      if ((known ? before.version : 0) !== knownVersion) return { draft: before, saved: false };
      const version = lastVersion + 1;
      const draft = { conversationId: id, text, version, saveTime: text === '' ? 0 : now() };
      if (text === '') {
        tx.delete(place);
        tx.useReserve();
      } else tx.put(place, draft, { erase: true });
      tx.put(draftTables.head.at(accountId), { lastVersion: version, removed: text === '' ? id : '' });
      return { draft, saved: true };
    });
  }

  async list({ accountId }: Caller, request: PageRequest): Promise<DraftPage> {
    const { store } = this.core.context;
    const pagination = new Pagination(['drafts', accountId], request, ['text']);
    await callerProfile(store, accountId);
    const last = pagination.position && draftTables.draft.at(accountId, ...pagination.position);
    const [rows, head] = await read(store, [
      draftTables.draft
        .range(accountId)
        .after(last)
        .first(pagination.size + 1),
      draftTables.head.at(accountId),
    ]);
    const page = await pagination.page(
      rows.map(toDraft),
      ({ conversationId }) => [conversationId],
      (some) => some,
    );
    return { ...page, lastVersion: head?.record.lastVersion ?? 0 };
  }
}

function toDraft({ parts: [, conversationId], record }: RowOf<typeof draftTables.draft>): Draft {
  return { conversationId, ...record };
}
