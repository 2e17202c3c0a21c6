import { Pagination } from '../../chat/pagination/pagination.js';
import type { Thread } from '../../model/threads.js';
import type { Conversation, Message } from '../../model/types.js';
import { isSet } from './arguments.js';
import { tsOf } from './ids.js';
import { channelOf, findMessage } from './lookup.js';
import { SlackError, type SlackCall } from './method.js';
import { itemsOf, nextCursor, pageOf } from './pagination.js';
import { showMessages } from './show-messages.js';

/** A page ends early after this many deleted messages. */
const maxSkipped = 200;

/** The messages with after < seq < before. */
type Range = { readonly after: number; readonly before: number };

/** Each page has its newest message first. With `oldest` alone, the pages go forward from there. */
export async function history(request: SlackCall): Promise<object> {
  const { call, caller } = request;
  const conversation = await channelOf(request);
  void call.chat.botReads.note(caller, conversation.id);
  const range = await rangeOf(request, conversation);
  const forward = boundOf(request, 'oldest') > 0n && boundOf(request, 'latest') === 0n;
  const pagination = new Pagination(['slack history', conversation.id, Number(forward)], pageOf(request), [
    'number',
  ]);
  const from = pagination.position?.[0] ?? (forward ? range.after : range.before);
  const threads: Thread[] = [];
  const all = itemsOf<Message>(async (page) => {
    if (conversation.headSeq === 0) return { items: [], nextPageToken: '' };
    const found = await call.chat.messages.list(caller, {
      ...page,
      target: { conversationId: conversation.id },
      afterSeq: forward ? from : undefined,
      beforeSeq: forward ? undefined : from,
      threads: true,
      directThreads: true,
    });
    threads.push(...(found.threads ?? []));
    return found;
  }, pagination.size + 1);
  const { items, more } = await take(all, range, pagination, threads);
  return { messages: await showMessages(request, forward ? items.reverse() : items, threads), ...more };
}

/** The first page begins with the root. */
export async function replies(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const conversation = await channelOf(request);
  void call.chat.botReads.note(caller, conversation.id);
  const named = await findMessage(request, conversation, args.text('ts'));
  if (!named) throw new SlackError('thread_not_found');
  if (named.event)
    return { messages: await showMessages(request, [named]), has_more: false, ...nextCursor('') };
  const range = await rangeOf(request, conversation);
  const pagination = new Pagination(['slack replies', conversation.id, named.seq], pageOf(request), [
    'number',
  ]);
  const wanted = {
    conversationId: conversation.id,
    threadSeq: named.seq,
    afterSeq: pagination.position?.[0] ?? range.after,
  };
  const pageSize = pagination.size + 1;
  const first = await call.chat.threads.listAnswers(caller, { ...wanted, pageSize, pageToken: '' });
  const all = itemsOf<Message>(
    async (page) =>
      page.pageToken === '' ? first : call.chat.threads.listAnswers(caller, { ...wanted, ...page }),
    pageSize,
  );
  const { items, more } = await take(all, range, pagination, []);
  if (first.root && !pagination.position) items.unshift(first.root);
  return { messages: await showMessages(request, items, [first.thread]), ...more };
}

/** Fills a page. A deleted message stays only as the root of one of `threads`. */
async function take(
  messages: AsyncIterable<Message>,
  { after, before }: Range,
  pagination: Pagination<readonly ['number']>,
  threads: readonly Thread[],
): Promise<{ items: Message[]; more: object }> {
  const page = pagination.begin<Message>();
  const { items } = page;
  let [last, skipped] = [0, 0];
  for await (const message of messages) {
    const { seq, deleted } = message;
    if (seq <= after || seq >= before) break;
    const isSkipped = deleted && !threads.some((one) => one.seq === seq && one.answerCount > 0);
    if (isSkipped ? skipped === maxSkipped : !page.add(message))
      return { items, more: { has_more: true, ...nextCursor(pagination.tokenAt([last])) } };
    if (isSkipped) skipped += 1;
    last = seq;
  }
  return { items, more: { has_more: false, ...nextCursor('') } };
}

async function rangeOf(request: SlackCall, conversation: Conversation): Promise<Range> {
  const [oldest, latest] = [boundOf(request, 'oldest'), boundOf(request, 'latest')];
  const inclusive = isSet(request.args, 'inclusive');
  const after =
    oldest === 0n ? 0 : await lastSeqUpTo(request, conversation, inclusive ? oldest - 1n : oldest);
  const last =
    latest === 0n
      ? conversation.headSeq
      : await lastSeqUpTo(request, conversation, inclusive ? latest : latest - 1n);
  return { after, before: last + 1 };
}

/** A binary search, because no index has the times. 0: all messages are later. */
async function lastSeqUpTo(
  { call, caller }: SlackCall,
  { id, headSeq }: Conversation,
  time: bigint,
): Promise<number> {
  const one = { target: { conversationId: id }, beforeSeq: undefined, pageSize: 1, pageToken: '' };
  let [low, high] = [0, headSeq];
  while (low < high) {
    const afterSeq = Math.floor((low + high) / 2);
    const [next] = (await call.chat.messages.list(caller, { ...one, afterSeq })).items;
    if (next && microseconds(tsOf(next)) <= time) low = next.seq;
    else high = afterSeq;
  }
  return low;
}

/** In microseconds; 0 if there is none. */
function boundOf({ args }: SlackCall, name: 'oldest' | 'latest'): bigint {
  const ts = args.text(name);
  if (name === 'latest' && ts === 'now') return 0n;
  if (!/^\d{0,16}(?:\.\d+)?$/.test(ts)) throw new SlackError(`invalid_ts_${name}`);
  return microseconds(ts);
}

function microseconds(ts: string): bigint {
  const [seconds = '', fraction = ''] = ts.split('.');
  return BigInt(seconds + fraction.slice(0, 6).padEnd(6, '0'));
}
