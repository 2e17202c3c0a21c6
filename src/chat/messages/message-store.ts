import type { UrgentPreview } from '../../model/content/urgent.js';
import type { UrgentSends } from '../urgent/urgent-sends.js';
import { replacesText, textWith } from '../../model/content/fallback.js';
import { encryptedFileName, isEncrypted } from '../../model/content/encryption.js';
import type { Attachments } from '../attachments/attachments.js';
import { isUnopened } from '../commits/direct/direct-log.js';
import { checkedTitle } from '../commits/threads/thread-title.js';
import { lruCache } from '../concurrency/lru-cache.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, isGroupId, requireUnencrypted } from '../context/ids.js';
import type { Caller, Message, Page } from '../context/types.js';
import { ChatError, isRefusal, type Reason } from '../errors/chat-error.js';
import { BucketFailure } from '../errors/unreadable-pack.js';
import { accessIn, previewFor, type Accesses } from '../membership/access.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import { annotationQueries, decodeAnnotations } from '../message-log/annotations.js';
import { checkContent, newContent } from '../message-log/message-content.js';
import { readMessages } from '../message-log/message-log.js';
import { checkText } from '../message-log/message-text.js';
import type { MessageViews } from '../message-views/message-views.js';
import { Pagination, pageSizeOf } from '../pagination/pagination.js';
import { assertNotSilenced } from '../people/restrictions.js';
import type { Usernames } from '../people/usernames.js';
import { isReadable, readableFrom, readableUpTo } from '../tables/readable-ranges.js';
import { isAside } from '../tables/sender-blocks.js';
import { LegalHoldList } from '../service/legal-hold-list.js';
import { tables, type InfoRecord } from '../tables/tables.js';
import type { ThreadedPages } from '../threads/threaded-pages.js';
import { unreadPosition, type UnreadList } from '../unread/unread-list.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { SendOrder, type SendTurn } from '../writer/send-order.js';
import { deleteForCaller } from './delete-for-caller.js';
import { botButtons } from './bot-buttons.js';
import { checkEncryption, isMentionSource, mentionSource } from './encrypted-text.js';
import type { MentionResolver } from './mention-resolver.js';
import type {
  DeleteMessagesRequest,
  ListMessagesRequest,
  ListUnreadRequest,
  MessagePage,
  SendRequest,
} from './messages.js';

const maxDeleted = 100;
/** The most messages in one read while a page skips the replies in a direct conversation. */
const maxSkimmed = 400;
/** Higher than every message number. */
const endOfLog = Number.MAX_SAFE_INTEGER;
/** What a send can end with if the username has led to a former account. */
const staleNameReasons: readonly Reason[] = [
  'CONVERSATION_CLOSED',
  'ACCOUNT_NOT_FOUND',
  'KNOWN_SEQ_NOT_FOUND',
];

function validateSend(request: SendRequest): void {
  const { target, text, content, encrypted, clientMessageId, forward, fileIds = [] } = request;
  checkEncryption(target && 'conversationId' in target ? target.conversationId : undefined, request);
  if (isEncrypted(forward?.conversationId) || (encrypted && (forward || request.title)))
    throw new ChatError('ENCRYPTION_EXCLUDES');
  if (content && (forward || (fileIds.length > 0 && replacesText(content))))
    throw new ChatError('CONTENT_INVALID');
  if (content) checkContent(content);
  const isEmpty = text === '' && fileIds.length === 0;
  if (forward && !isEmpty) throw new ChatError('FORWARD_WITH_TEXT');
  if (!forward && !encrypted && (isEmpty || text !== '')) checkText(text);
  if (clientMessageId === '') throw new ChatError('CLIENT_MESSAGE_ID_MISSING');
  if (clientMessageId.length > 64) throw new ChatError('CLIENT_MESSAGE_ID_TOO_LONG');
  if (!/^[\x21-\x7e]+$/.test(clientMessageId)) throw new ChatError('CLIENT_MESSAGE_ID_INVALID');
}

export class MessageStore {
  private readonly order = new SendOrder();
  /** Groups that have had a thread. */
  private readonly withThreads = lruCache<string, 1>(20_000);

  constructor(
    private readonly context: ChatContext,
    private readonly directory: DirectConversations,
    private readonly writers: ConversationWriters,
    private readonly accesses: Accesses,
    private readonly usernames: Usernames,
    private readonly unread: UnreadList,
    private readonly views: MessageViews,
    private readonly mentioned: MentionResolver,
    private readonly attachments: Attachments,
    private readonly threaded: ThreadedPages,
    private readonly urgent: UrgentSends,
  ) {}

  /**
   * Keeps the messages of a session in the order of the calls. Take a turn before the first `await`, pass it
   * to `send`, and leave it when the call ends. `session` is any name for the session.
   */
  takeTurn(session: string): SendTurn {
    return this.order.enter(session);
  }

  async send(caller: Caller, given: SendRequest): Promise<Message> {
    assertNotSilenced(caller);
    const request = given.content ? { ...given, text: textWith(given.content, given.text) } : given;
    validateSend(request);
    const { target } = request;
    const resolved = await this.directory.resolveForSending(caller, target);
    try {
      return await this.sendOnce(caller, request, resolved);
    } catch (error) {
      const gone = isRefusal(error, ...staleNameReasons);
      if (!gone || !target || !('username' in target)) throw error;
      // The name may belong to a new account by now.
      this.directory.forget(caller, target.username);
      return await this.sendOnce(caller, request, await this.directory.resolve(caller, target));
    }
  }

  /** Whom an urgent message with this text would address in a group. Stores nothing. */
  async previewUrgent(caller: Caller, groupId: string, text: string): Promise<UrgentPreview> {
    checkConversationId(groupId);
    if (text !== '') checkText(text);
    if (!isMentionSource(text)) requireUnencrypted(groupId);
    await this.accesses.requireGroup(caller, groupId);
    const writer = { ...caller, folded: await this.usernames.of(caller.accountId) };
    return this.urgent.preview(caller, groupId, await this.mentioned.in(writer, groupId, text));
  }

  private async sendOnce(
    caller: Caller,
    request: SendRequest,
    resolved: { readonly conversationId: string; readonly peerId: string | undefined },
  ): Promise<Message> {
    const { accountId } = caller;
    const { conversationId, peerId = request.peerId } = resolved;
    const { clientMessageId, knownSeq, limit, turn, replyTo = 0, quietly = false } = request;
    const place = this.placeOf(conversationId, request);
    const buttons =
      request.content?.type === 'buttons'
        ? botButtons(await this.usernames.of(accountId), request.content)
        : undefined;
    const content = await this.contentOf(caller, conversationId, request);
    const isGroup = isGroupId(conversationId);
    const sender = { accountId, folded: isGroup ? await this.usernames.of(accountId) : '' };
    const source = mentionSource(content.text, request.encrypted);
    // Mentions in a forwarded text don't notify anybody again.
    const mentions =
      isGroup && !request.forward
        ? await this.mentioned.in({ ...caller, ...sender }, conversationId, source)
        : { mentioned: [] };
    const opening = isGroup ? undefined : await this.openingOf(caller, conversationId, peerId);
    const urgency =
      request.content?.type === 'urgent' && !('unavailable' in content)
        ? await this.urgent.prepare(caller, conversationId, {
            ...request.content,
            isFiring: request.isFiring,
            ...mentions,
            opening,
            clientMessageId,
            knownSeq,
          })
        : undefined;
    const message = {
      sender,
      ...mentions,
      opening,
      clientMessageId,
      knownSeq,
      limit,
      turn,
      replyTo,
      quietly,
      membersVersion: request.encrypted?.membersVersion,
      usesReserve: request.usesReserve,
      ...content,
      ...place,
      ...urgency,
      ...(buttons && buttons.buttons.length > 0 && { content: buttons }),
    };
    return await this.writers.get(conversationId).append(message);
  }

  /** Prepares a direct conversation that has no message yet, and returns the info record for the first one. */
  private async openingOf(
    caller: Caller,
    id: string,
    peerId: string | undefined,
  ): Promise<InfoRecord | undefined> {
    const opening = peerId === undefined ? undefined : await this.directory.openIfNew(caller, peerId, id);
    if (opening) return opening;
    const state = this.writers.openedDirect(id) ?? (await this.writers.direct(id).state());
    if (!state || isUnopened(state)) {
      // If the conversation has no message yet, the known state may be outdated. The writer checks it again.
      if (!state && peerId === undefined) throw new ChatError('CONVERSATION_NOT_FOUND');
      if (peerId !== undefined) return this.directory.open(caller, peerId);
    } else if (peerId === undefined && !state.info.memberIds.includes(caller.accountId)) {
      throw new ChatError('CONVERSATION_NOT_FOUND');
    }
    return undefined;
  }

  /** The thread or the title that the sender has asked for. */
  private placeOf(id: string, request: SendRequest) {
    const { threadSeq: thread = 0, alsoToGroup = false } = request;
    const title = request.title ? checkedTitle(request.title) : '';
    if (thread === 0 && title === '') return { alsoToGroup };
    if (thread > 0 && title !== '') throw new ChatError('THREAD_TITLE_OF_ANSWER');
    if (title !== '' && !isGroupId(id)) throw new ChatError('NOT_A_GROUP');
    return { thread, alsoToGroup, title };
  }

  /** The text and files to send: those of the request, or those of the forwarded message. */
  private async contentOf(
    caller: Caller,
    target: string,
    { text: plain, encrypted, content, forward, fileIds = [] }: SendRequest,
  ) {
    const { accountId } = caller;
    const text = encrypted?.ciphertext ?? plain;
    if (replacesText(content)) return { text, content: newContent(content) };
    if (!forward && fileIds.length === 0) return { text };
    if (!forward) {
      try {
        const files = await this.attachments.attach(caller, target, fileIds);
        if (encrypted && files.some(([, name]) => name !== encryptedFileName))
          throw new ChatError('ENCRYPTION_REQUIRED');
        return { text, files };
      } catch (error) {
        // The message may have been sent and deleted since, and its files with it.
        if (isRefusal(error, 'FILE_NOT_FOUND')) return { text, unavailable: error };
        throw error;
      }
    }
    const { conversationId, seq } = forward;
    checkConversationId(conversationId);
    const [found] = (await this.views.read(accountId, conversationId, [seq])) ?? [];
    if (!found || found.deleted || found.event) {
      return { text: '', forwardedFrom: '', unavailable: new ChatError('FORWARD_NOT_FOUND') };
    }
    return {
      text: found.withoutText ? '' : found.text,
      forwardedFrom: found.forwardedFrom ?? found.sender,
      ...(found.files && { files: await this.attachments.share(target, found.files) }),
    };
  }

  /** While the bucket fails, a page that reaches back into a pack is shortened, so that the newest messages can be read. */
  async list(caller: Caller, request: ListMessagesRequest): Promise<MessagePage> {
    try {
      return await this.page(caller, request);
    } catch (error) {
      const pageSize = Math.floor(pageSizeOf(request) / 2);
      if (!(error instanceof BucketFailure) || pageSize === 0 || request.afterSeq !== undefined) throw error;
      return this.list(caller, { ...request, pageSize });
    }
  }

  private async page(caller: Caller, request: ListMessagesRequest): Promise<MessagePage> {
    const { beforeSeq, afterSeq } = request;
    if (beforeSeq !== undefined && afterSeq !== undefined) throw new ChatError('SEQ_RANGE_AMBIGUOUS');
    const { conversationId, peerId } = await this.directory.resolve(caller, request.target);
    const forward = afterSeq !== undefined;
    const bound = forward ? afterSeq : (beforeSeq ?? endOfLog);
    const query = ['messages', caller.accountId, conversationId, forward ? 1 : 0, bound];
    const pagination = new Pagination(query, request, ['number']);
    const page = pagination.begin<Message>();
    // The last message that was examined. The next page starts beyond it.
    let position = Math.min(pagination.position?.[0] ?? bound, endOfLog);
    const options = previewFor(caller, request.preview === true);
    const withoutAnswers = async (): Promise<MessagePage> => {
      this.withThreads.set(conversationId, 1);
      const wanted = { forward, position: pagination.position?.[0] ?? bound, most: pagination.size };
      const { found, threads } = await this.threaded.read(caller, conversationId, wanted, options);
      return { ...pagination.finish(found, ({ seq }) => [seq]), threads };
    };
    if (request.threads && this.withThreads.has(conversationId)) return withoutAnswers();
    const about = await this.accesses.queries(caller.accountId, conversationId, options);
    for (let limit = pagination.size + 1; ;) {
      // Message numbers have no gaps, so a range of numbers is one cheap read.
      const from = forward ? Math.min(position + 1, endOfLog) : Math.max(1, position - limit);
      const to = forward ? Math.min(from + limit, endOfLog) : position;
      const queries = annotationQueries(conversationId, caller.accountId, from, to);
      const { messages, beside } = await readMessages(
        this.context.store,
        [{ id: conversationId, from, to }],
        [
          about,
          tables.hidden.between(
            [caller.accountId, conversationId, from],
            [caller.accountId, conversationId, to],
          ),
          queries,
        ],
      );
      const [membership, marks, changes] = beside;
      const access = accessIn(caller.accountId, conversationId, membership);
      if (!access) {
        await this.directory.requireCaller(caller);
        if (peerId === undefined) throw new ChatError('CONVERSATION_NOT_FOUND');
        return { items: [], nextPageToken: '' };
      }
      if (request.threads && access.kind === 'group' && access.head.threadTurn > 0) return withoutAnswers();
      const last = access.head.seq;
      if (!forward && position > last + 1) {
        position = last + 1;
        continue;
      }
      const hidden = new Set(marks.map(({ parts: [, , seq] }) => seq));
      const found = [...(messages[0] ?? [])];
      if (!forward) found.reverse();
      const isThreaded = request.directThreads && access.kind === 'direct' && access.head.threadTurn > 0;
      const shown = found.filter(
        ({ seq, record }) =>
          !hidden.has(seq) && isReadable(access.readable, seq) && !(isThreaded && isAside(record)),
      );
      const annotations = await decodeAnnotations(this.context.store, queries, changes);
      await page.fill(shown, async (some) => this.views.show(access, some, annotations));
      // Skip to the next message that the caller may read.
      const next = forward ? readableFrom(access.readable, to) : readableUpTo(access.readable, from - 1);
      if (page.isFull || next === undefined || next < 1 || next > last) {
        const done = pagination.finish(page, ({ seq }) => [seq]);
        if (!isThreaded) return done;
        return { ...done, threads: await this.threaded.threadsOf(caller, conversationId, done.items) };
      }
      if (isThreaded) limit = Math.min(2 * limit, maxSkimmed);
      position = forward ? next - 1 : next + 1;
      await yieldToEventLoop();
    }
  }

  async listUnread(caller: Caller, request: ListUnreadRequest): Promise<Page<Message>> {
    const { kinds = ['direct'] } = request;
    const query = ['unread', caller.accountId, ...kinds.filter((kind) => kind !== 'direct')];
    const pagination = new Pagination(query, request, unreadPosition);
    await this.directory.requireCaller(caller);
    return this.unread.page(caller, kinds, pagination, request);
  }

  async delete(caller: Caller, { conversationId, seqs, forEveryone }: DeleteMessagesRequest): Promise<void> {
    checkConversationId(conversationId);
    if (seqs.length === 0) throw new ChatError('SEQS_MISSING');
    if (seqs.length > maxDeleted) throw new ChatError('SEQS_TOO_MANY');
    const { access, rows } = await this.accesses.read(caller, conversationId, [tables.holds.at()]);
    const missing = seqs.some((seq) => seq < 1 || seq > access.head.seq || !isReadable(access.readable, seq));
    if (missing) throw new ChatError('MESSAGE_NOT_FOUND');
    if (!forEveryone) {
      await deleteForCaller(this.context.store, caller, access, [...new Set(seqs)]);
      return;
    }
    const { accountId } = caller;
    const folded = access.kind === 'group' ? await this.usernames.of(accountId) : '';
    await this.writers.get(conversationId).delete({ accountId, folded }, seqs, LegalHoldList.from(rows[0]));
  }
}
