import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry } from '../../storage/kv/store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { checkConversationId } from '../../chat/context/ids.js';
import type {
  Caller,
  Message,
  Page,
  PageRequest,
  SavedMessage,
  MessageRequest,
} from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { MessageViews } from '../../chat/message-views/message-views.js';
import { requireMessage } from '../../chat/message-views/require-message.js';
import { Paging } from '../../chat/paging/paging.js';
import { callerProfile, profileCheck } from '../../chat/people/account-lookup.js';
import { applied, optimistically } from '../../chat/store-access/optimistic.js';
import { requireSchema } from '../../chat/store-access/schema.js';
import { savedReasons } from './reasons.js';
import type { SavedMessages } from './saved-messages.js';
import { savedTables } from './tables.js';

/** The maximum number of entries that one read returns. */
export const maxSaved = 1_000;

type SavedRow = Omit<SavedMessage, 'message'> & { readonly order: number };

/**
 * Stores the position of saved messages, not their texts. So the list shows messages as they are now, if the
 * user may still read them.
 */
export class SavedStore implements SavedMessages {
  constructor(
    private readonly context: ChatContext,
    private readonly views: MessageViews,
  ) {}

  async save(caller: Caller, request: MessageRequest & { readonly remove: boolean }): Promise<void> {
    const { store, now } = this.context;
    const { accountId } = caller;
    const { conversationId: id, seq, remove } = request;
    checkConversationId(id);
    await requireSchema(store, 3);
    if (!remove) await requireMessage(store, this.views, accountId, request);
    const [key, savingKey] = [savedTables.saved.key(accountId, id, seq), savedTables.head.key(accountId)];
    await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      const { results } = await store.read([{ key }, { key: savingKey }]);
      const [known, saving] = [results[0]?.[0], results[1]?.[0]];
      if ((known === undefined) === remove) return true;
      const { count, lastOrder } = saving
        ? savedTables.head.decode(saving.value)
        : { count: 0, lastOrder: 0 };
      if (!remove && count >= maxSaved) throw new ChatError(savedReasons.SAVED_TOO_MANY);
      const order = lastOrder + 1;
      const after = remove ? { count: count - 1, lastOrder } : { count: count + 1, lastOrder: order };
      const result = await store.commit({
        reserve: remove,
        checks: [profileCheck(accountId, profile), { key: savingKey, revision: saving?.revision ?? null }],
        writes: [
          remove
            ? { type: 'delete', key }
            : { type: 'put', key, value: savedTables.saved.encode({ order, saveTime: now() }) },
          { type: 'put', key: savingKey, value: savedTables.head.encode(after) },
        ],
      });
      return applied(result);
    });
  }

  async list({ accountId }: Caller, request: PageRequest): Promise<Page<SavedMessage>> {
    const { store } = this.context;
    const paging = new Paging(['saved', accountId], request, ['number']);
    await callerProfile(store, accountId);
    const [entries = []] = (await store.read([savedTables.saved.range(accountId)])).results;
    const [before = Infinity] = paging.position ?? [];
    const rest = entries
      .map(toRow)
      .filter(({ order }) => order < before)
      .sort((a, b) => b.order - a.order);
    return paging.page(
      rest,
      ({ order }) => [order],
      async (some) => this.show(accountId, some),
    );
  }

  private async show(accountId: string, page: readonly SavedRow[]): Promise<SavedMessage[]> {
    const shown = new Map<string, Message>();
    for (const id of new Set(page.map(({ conversationId }) => conversationId))) {
      const wanted = page.flatMap(({ conversationId, seq }) => (conversationId === id ? [seq] : []));
      for (const message of (await this.views.read(accountId, id, wanted)) ?? []) {
        shown.set(`${id} ${message.seq}`, message);
      }
    }
    return page.map(({ conversationId, seq, saveTime }) => {
      const message = shown.get(`${conversationId} ${seq}`);
      return { conversationId, seq, saveTime, ...(message && { message }) };
    });
  }
}

function toRow({ key, value }: Entry): SavedRow {
  const [, , , conversationId, seq] = decodeKey(key);
  return { conversationId: String(conversationId), seq: Number(seq), ...savedTables.saved.decode(value) };
}
