import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import type { Caller, Page, PageRequest, SentFiles } from '../../../chat/context/types.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { latestFirst } from '../../../chat/tables/latest-first.js';
import { tables } from '../../../chat/tables/tables.js';

export type SentFilesRequest = PageRequest & { readonly conversationId: string };

/** The files in a conversation's messages, latest message first. */
export async function listSentFiles(
  { context, accesses, views }: Pick<Core, 'context' | 'accesses' | 'views'>,
  caller: Caller,
  request: SentFilesRequest,
): Promise<Page<SentFiles>> {
  const { conversationId: id } = request;
  checkConversationId(id);
  const pagination = new Pagination(['files', caller.accountId, id], request, ['number']);
  const items: SentFiles[] = [];
  await accesses.require(caller, id);
  for (let before = pagination.position?.[0]; ;) {
    const passed = before === undefined ? undefined : tables.filesOfMessage.at(id, latestFirst(before));
    const rest = tables.filesOfMessage.range(id).after(passed);
    const [rows] = await read(context.store, [rest.first(pagination.size + 1)]);
    const seqs = rows.map(({ parts: [, order] }) => latestFirst(order));
    const messages = seqs.length === 0 ? [] : ((await views.read(caller.accountId, id, seqs)) ?? []);
    for (const { seq, sender, createTime, files } of messages) {
      if (!files) continue;
      const last = items.at(-1);
      if (items.length === pagination.size && last)
        return { items, nextPageToken: pagination.tokenAt([last.seq]) };
      items.push({ seq, sender, createTime, files });
    }
    before = seqs.at(-1);
    if (before === undefined || rows.length <= pagination.size) return { items, nextPageToken: '' };
  }
}
