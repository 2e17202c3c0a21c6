import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import type { Caller, Message, Page, PageRequest, MessageRequest } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireMessage } from '../../../chat/message-views/require-message.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { callerProfile, transactAs } from '../../../chat/people/account-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { SavedMessage } from '../../../model/types.js';
import { savedReasons } from './reasons.js';
import { savedTables } from './tables.js';

/** The maximum number of entries that one read returns. */
export const maxSaved = 1_000;

const { saved, head } = savedTables;

type SavedRow = Omit<SavedMessage, 'message'> & { readonly order: number };

/**
 * Stores the position of saved messages, not their texts. So the list shows messages as they are now, if the
 * user may still read them.
 */
export class SavedStore {
  constructor(private readonly core: Pick<Core, 'context' | 'views'>) {}

  /** Saves a message, or removes it from the list with `remove`. Repeating the call changes nothing. */
  async save({ accountId }: Caller, request: MessageRequest & { readonly remove: boolean }): Promise<void> {
    const { store, now } = this.core.context;
    const { conversationId, seq, remove } = request;
    checkConversationId(conversationId);
    if (!remove) await requireMessage(store, this.core.views, accountId, request);
    const place = saved.at(accountId, conversationId, seq);
    await transactAs(store, accountId, async (tx) => {
      const [known, last] = await tx.read([place, head.at(accountId)]);
      const { count, lastOrder } = last?.record ?? { count: 0, lastOrder: 0 };
      if (remove && known) {
        tx.delete(place);
        tx.put(head.at(accountId), { count: count - 1, lastOrder });
        tx.useReserve();
      } else if (!remove && !known) {
        if (count >= maxSaved) throw new ChatError(savedReasons.SAVED_TOO_MANY);
        tx.put(place, { order: lastOrder + 1, saveTime: now() });
        tx.put(head.at(accountId), { count: count + 1, lastOrder: lastOrder + 1 });
      }
    });
  }

  /** Most recently saved first. */
  async list({ accountId }: Caller, request: PageRequest): Promise<Page<SavedMessage>> {
    const { store } = this.core.context;
    const pagination = new Pagination(['saved', accountId], request, ['number']);
    await callerProfile(store, accountId);
    const [rows] = await read(store, [saved.range(accountId)]);
    const [before = Infinity] = pagination.position ?? [];
    const rest = rows
      .map(({ parts: [, conversationId, seq], record }) => ({ conversationId, seq, ...record }))
      .filter(({ order }) => order < before)
      .sort((a, b) => b.order - a.order);
    return pagination.page(
      rest,
      ({ order }) => [order],
      async (some) => this.show(accountId, some),
    );
  }

  private async show(accountId: string, page: readonly SavedRow[]): Promise<SavedMessage[]> {
    const shown = new Map<string, Message>();
    for (const id of new Set(page.map(({ conversationId }) => conversationId))) {
      const wanted = page.flatMap(({ conversationId, seq }) => (conversationId === id ? [seq] : []));
      for (const message of (await this.core.views.read(accountId, id, wanted)) ?? []) {
        shown.set(`${id} ${message.seq}`, message);
      }
    }
    return page.map(({ conversationId, seq, saveTime }) => {
      const message = shown.get(`${conversationId} ${seq}`);
      return { conversationId, seq, saveTime, ...(message && { message }) };
    });
  }
}
