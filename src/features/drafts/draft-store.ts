import { decodeKey, keyAfter } from '../../storage/kv/key-codec.js';
import type { Entry } from '../../storage/kv/store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { checkConversationId, isGroupId } from '../../chat/context/ids.js';
import type { Caller, Draft, PageRequest } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { Accesses } from '../../chat/membership/access.js';
import { checkText } from '../../chat/message-log/message-text.js';
import { Paging } from '../../chat/paging/paging.js';
import { callerProfile, profileCheck } from '../../chat/people/account-lookup.js';
import { tables } from '../../chat/tables/tables.js';
import { optimistically } from '../../chat/store-access/optimistic.js';
import { requireSchema } from '../../chat/store-access/schema.js';
import type { DraftPage, Drafts } from './drafts.js';
import { draftTables } from './tables.js';

export class DraftStore implements Drafts {
  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
  ) {}

  async save(caller: Caller, request: { conversationId: string; text: string; knownVersion: number }) {
    const { store, now } = this.context;
    const { accountId } = caller;
    const { conversationId: id, text, knownVersion } = request;
    checkConversationId(id);
    if (text !== '') checkText(text);
    await requireSchema(store, 3);
    const [key, draftingKey] = [draftTables.draft.key(accountId, id), draftTables.head.key(accountId)];
    const entryKey = isGroupId(id) ? tables.groupEntry.key(accountId, id) : tables.entry.key(accountId, id);
    return optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      await this.accesses.require(caller, id);
      const { results } = await store.read([{ key }, { key: draftingKey }, { key: entryKey }]);
      const [known, drafting, entry] = [results[0]?.[0], results[1]?.[0], results[2]?.[0]];
      if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
      const lastVersion = lastVersionIn(drafting);
      const before = known ? toDraft(known) : { conversationId: id, ...noDraft, version: lastVersion };
      // Also covers a repeated call whose first answer was lost.
      if (before.text === text) return { draft: before, saved: true };
      if ((known ? before.version : 0) !== knownVersion) return { draft: before, saved: false };
      const version = lastVersion + 1;
      const removed = text === '' ? id : '';
      const draft = { conversationId: id, text, version, saveTime: text === '' ? 0 : now() };
      const result = await store.commit({
        // Removing a draft must work on a full disk too.
        reserve: text === '',
        checks: [
          profileCheck(accountId, profile),
          // Leaving a group writes this entry and removes the draft, so a concurrent save must fail.
          { key: entryKey, revision: entry.revision },
          { key, revision: known?.revision ?? null },
          { key: draftingKey, revision: drafting?.revision ?? null },
        ],
        writes: [
          text === ''
            ? { type: 'delete', key }
            : { type: 'put', key, value: draftTables.draft.encode(draft), erase: true },
          {
            type: 'put',
            key: draftingKey,
            value: draftTables.head.encode({ lastVersion: version, removed }),
          },
        ],
      });
      return result.ok ? { draft, saved: true } : undefined;
    });
  }

  async list({ accountId }: Caller, request: PageRequest): Promise<DraftPage> {
    const { store } = this.context;
    const paging = new Paging(['drafts', accountId], request, ['text']);
    await callerProfile(store, accountId);
    const { start, end } = draftTables.draft.range(accountId);
    const [last] = paging.position ?? [];
    const range = {
      start: last === undefined ? start : keyAfter(draftTables.draft.key(accountId, last)),
      end,
    };
    const { results } = await store.read([
      { ...range, limit: paging.size + 1 },
      { key: draftTables.head.key(accountId) },
    ]);
    const [entries = [], drafting = []] = results;
    const page = await paging.page(
      entries.map(toDraft),
      ({ conversationId }) => [conversationId],
      (some) => some,
    );
    return { ...page, lastVersion: lastVersionIn(drafting[0]) };
  }
}

const noDraft = { text: '', saveTime: 0 } as const;

function lastVersionIn(drafting: Entry | undefined): number {
  return drafting ? draftTables.head.decode(drafting.value).lastVersion : 0;
}

function toDraft({ key, value }: Pick<Entry, 'key' | 'value'>): Draft {
  return { conversationId: String(decodeKey(key)[3]), ...draftTables.draft.decode(value) };
}
