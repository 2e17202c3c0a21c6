import { isEncrypted } from '../../model/content/encryption.js';
import type { ListedThread, Thread } from '../../model/threads.js';
import { checkedTitle } from '../commits/threads/thread-title.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, checkGroupId, isGroupId } from '../context/ids.js';
import type { Caller, Message, Page } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import { previewFor, type Accesses, type AccessOptions } from '../membership/access.js';
import { entryAt } from '../membership/conversation-entries.js';
import { readMessage } from '../message-log/message-log.js';
import { firstReplies, lastReplies } from '../message-log/reply-rows.js';
import { decodePositions, positionQueries } from '../message-log/thread-positions.js';
import type { MessageViews } from '../message-views/message-views.js';
import { PageBuilder } from '../pagination/page-builder.js';
import { maxPageSize, Pagination } from '../pagination/pagination.js';
import { callerProfile, transactAs } from '../people/account-lookup.js';
import { assertNotSilenced } from '../people/restrictions.js';
import type { Usernames, Writer } from '../people/usernames.js';
import { read } from '../store-access/read-rows.js';
import { isReadable, readableFrom, readableUpTo } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import { noReplies } from '../tables/thread-tables.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { ThreadList } from './thread-list.js';
import type { OwnThread, ThreadReader } from './thread-reader.js';
import type { ThreadReaders } from './thread-readers.js';
import { readNews } from './thread-scans.js';
import type { ListRepliesRequest, ListThreadsRequest, ThreadRequest, ThreadState } from './threads.js';

export type ThreadStoreDependencies = {
  readonly context: ChatContext;
  readonly writers: ConversationWriters;
  readonly accesses: Accesses;
  readonly usernames: Usernames;
  readonly views: MessageViews;
  readonly readers: ThreadReaders;
};

/** The threads of conversations (proto/holdfast/v1/thread.proto). Answers are sent with `MessageStore.send`. */
export class ThreadStore {
  private readonly lists: ThreadList;

  constructor(private readonly parts: ThreadStoreDependencies) {
    this.lists = new ThreadList(parts.context.store, parts.accesses, parts.readers);
  }

  async listAnswers(caller: Caller, request: ListRepliesRequest): Promise<Page<Message> & ListedThread> {
    const { conversationId: id, threadSeq, beforeSeq, afterSeq } = request;
    if (beforeSeq !== undefined && afterSeq !== undefined) throw new ChatError('SEQ_RANGE_AMBIGUOUS');
    if (!isGroupId(id)) checkConversationId(id);
    const forward = afterSeq !== undefined;
    const bound = afterSeq ?? beforeSeq ?? Number.MAX_SAFE_INTEGER;
    const query = ['answers', caller.accountId, id, threadSeq, forward ? 1 : 0, bound];
    const pagination = new Pagination(query, request, ['number']);
    const options = previewFor(caller, request.preview === true);
    return this.parts.readers.using(
      caller,
      id,
      async (reader) => {
        const { own, thread } = await this.find(reader, threadSeq);
        const [found, [root]] = await Promise.all([
          this.answers(reader, own, {
            forward,
            position: pagination.position?.[0] ?? bound,
            most: pagination.size,
          }),
          this.messages(caller, id, [own.root], options),
        ]);
        return { ...pagination.finish(found, ({ seq }) => [seq]), thread, root };
      },
      options,
    );
  }

  async list(caller: Caller, request: ListThreadsRequest): Promise<Page<ListedThread>> {
    await callerProfile(this.parts.context.store, caller.accountId);
    return this.lists.page(caller, request);
  }

  async get(
    caller: Caller,
    { conversationId, seqs }: { readonly conversationId: string; readonly seqs: readonly number[] },
  ): Promise<Thread[]> {
    if (seqs.length === 0) throw new ChatError('SEQS_MISSING');
    if (seqs.length > maxPageSize) throw new ChatError('THREADS_TOO_MANY');
    return this.parts.readers.using(caller, conversationId, async (reader) => {
      const threads = await reader.show(await reader.read([...new Set(seqs)]));
      return threads.filter((one) => one !== undefined);
    });
  }

  async markRead(caller: Caller, request: ThreadRequest & { readonly seq: number }): Promise<ThreadState> {
    const { context, readers } = this.parts;
    const { store } = context;
    const { conversationId: id, threadSeq, seq } = request;
    const { accountId } = caller;
    checkConversationId(id);
    const root = await transactAs(store, accountId, async (tx) => {
      const reader = await readers.open(caller, id);
      const { own } = await this.find(reader, threadSeq);
      if (seq > reader.own.access.head.seq) throw new ChatError('MESSAGE_NOT_FOUND');
      const positions = await read(store, positionQueries(accountId, id, [own.root]));
      const before = decodePositions(positions).get(own.root) ?? own.root;
      if (seq <= before || own.row === noReplies) return own.root;
      reader.planned = { root: own.root, readSeq: seq };
      const { check } = await readNews(reader);
      tx.put(tables.position.at(accountId, id, own.root), { readSeq: seq });
      // The entry is written too: its revision tells streams that catch up, and orders the member's devices.
      const entry = entryAt(accountId, id);
      tx.check(entry, reader.own);
      tx.put(entry, { ...reader.own.entry, ...check });
      tx.useReserve();
      return own.root;
    });
    return afterCommit(async () => this.state(caller, id, root));
  }

  async follow(caller: Caller, request: ThreadRequest & { readonly leave: boolean }): Promise<ThreadState> {
    const { conversationId: id, threadSeq, leave } = request;
    if (!isGroupId(id) && !leave) return this.state(caller, id, threadSeq);
    const by = await this.writerIn(caller, id);
    const root = await this.parts.writers.group(id).request(by, { type: 'follow', seq: threadSeq, leave });
    return afterCommit(async () => this.state(caller, id, root));
  }

  /** Moves the message `seq`. `threadSeq` 0: into the conversation. */
  async move(caller: Caller, request: ThreadRequest & { readonly seq: number }): Promise<Message> {
    assertNotSilenced(caller);
    const { conversationId: id, seq, threadSeq } = request;
    // A ciphertext names its thread.
    if (isEncrypted(id)) throw new ChatError('ENCRYPTION_EXCLUDES');
    const by = await this.writerIn(caller, id);
    await this.requireMessage(caller, id, seq);
    await this.parts.writers.group(id).request(by, { type: 'move', seq, threadSeq });
    return afterCommit(async () => this.requireMessage(caller, id, seq));
  }

  async setTitle(caller: Caller, request: ThreadRequest & { readonly title: string }): Promise<Message> {
    assertNotSilenced(caller);
    const { conversationId: id, threadSeq: seq } = request;
    if (isEncrypted(id)) throw new ChatError('ENCRYPTION_EXCLUDES');
    const title = checkedTitle(request.title);
    const by = await this.writerIn(caller, id);
    await this.requireMessage(caller, id, seq);
    await this.parts.writers.group(id).request(by, { type: 'title', seq, title });
    return afterCommit(async () => this.requireMessage(caller, id, seq));
  }

  private async state(caller: Caller, id: string, root: number): Promise<ThreadState> {
    return this.parts.readers.using(caller, id, async (reader) => {
      const [{ thread }, { news }] = await Promise.all([this.find(reader, root), readNews(reader)]);
      return { thread, news };
    });
  }

  /** The thread that the message `seq` is in, or begins. Throws THREAD_NOT_FOUND. */
  private async find(reader: ThreadReader, seq: number): Promise<{ own: OwnThread; thread: Thread }> {
    const { id, access } = reader.own;
    const message = seq > access.head.seq ? undefined : await readMessage(reader.store, id, seq);
    // The place of an answer is part of it.
    if (!message || (message.record.thread > 0 && !isReadable(access.readable, seq)))
      throw new ChatError('THREAD_NOT_FOUND');
    const root = message.record.thread || seq;
    const [own = reader.decode(root)] = await reader.read([root]);
    const [thread] = await reader.show([own]);
    if (!thread) throw new ChatError('THREAD_NOT_FOUND');
    return { own, thread };
  }

  /** Up to `most` answers beyond a position. */
  private async answers(
    { store, accountId, own: { id, access } }: ThreadReader,
    { root, row }: OwnThread,
    wanted: { readonly forward: boolean; readonly position: number; readonly most: number },
  ): Promise<PageBuilder<Message>> {
    const { readable } = access;
    const preview = access.kind === 'group' && access.isPreview;
    const end = (row.tail.at(-1) ?? root) + 1;
    const found = new PageBuilder<Message>(wanted.most);
    for (let position = Math.min(wanted.position, end); !found.isFull;) {
      // One more shows whether there is a further page.
      const most = Math.min(wanted.most + 1 - found.items.length, found.batch);
      const from = wanted.forward ? (readableFrom(readable, position + 1) ?? end) : root;
      const to = wanted.forward ? end : readableUpTo(readable, position - 1) + 1;
      const rows = await (wanted.forward ? firstReplies : lastReplies)(store, { id, root, from, to }, most);
      const seqs = rows.map(({ seq }) => seq);
      const messages = await this.messages({ accountId }, id, seqs, { preview });
      // Some may have been deleted or moved since their rows were read.
      for (const message of messages) if (message.threadSeq === root && !message.deleted) found.add(message);
      if (rows.length < most) break;
      position = seqs.at(-1) ?? position;
    }
    return found;
  }

  private async messages(
    { accountId }: Pick<Caller, 'accountId'>,
    id: string,
    seqs: readonly number[],
    options?: AccessOptions,
  ) {
    const messages = seqs.length === 0 ? [] : await this.parts.views.read(accountId, id, seqs, options);
    if (!messages) throw new ChatError('CONVERSATION_NOT_FOUND');
    return messages;
  }

  private async requireMessage(caller: Caller, id: string, seq: number): Promise<Message> {
    const [message] = await this.messages(caller, id, [seq]);
    if (!message) throw new ChatError('MESSAGE_NOT_FOUND');
    return message;
  }

  private async writerIn(caller: Caller, id: string): Promise<Writer> {
    checkGroupId(id);
    return this.parts.usernames.writer(caller);
  }
}
