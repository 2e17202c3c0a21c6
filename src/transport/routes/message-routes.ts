import { MessageService, type SendMessageRequest } from '../../api/holdfast/v1/message_pb.js';
import type { Caller } from '../../chat/context/types.js';
import { buttonBytes, buttonsIn } from '../../chat/message-log/buttons.js';
import { abridgerFor } from '../../chat/message-views/abridged-teams.js';
import type { SendTurn } from '../../chat/writer/send-order.js';
import { textWith } from '../../model/content/fallback.js';
import { decodeContentInput } from '../../wire/content.js';
import { authenticate } from '../../rpc/auth/authenticate.js';
import { cachedSession, patientSession, session } from '../../rpc/auth/policies.js';
import {
  decodeEncrypted,
  decodeForward,
  decodeKinds,
  decodeOptionalSeq,
  decodeSeq,
  decodeTarget,
} from '../../rpc/codec/decode.js';
import { encodeThread } from '../../rpc/codec/encode-threads.js';
import { encodeEvent } from '../../rpc/codec/encode.js';
import { eventBytes } from '../../rpc/codec/event-bytes.js';
import type { Policy } from '../../rpc/policy.js';
import { stream, unary, type Route } from '../../rpc/route.js';

const { method } = MessageService;

/** Takes the send's turn before the first `await`, so that sends keep their order while their sessions are read (G4). */
const sender: Policy<{ readonly caller: Caller; readonly turn: SendTurn }, SendMessageRequest> = {
  credential: 'session',
  async guard(call, rules, request, handle) {
    const turn = call.chat.messages.takeTurn(call.authorization ?? '');
    try {
      // Forwarding reads a message.
      const caller = await (request.forwardConversationId === ''
        ? authenticate(call, rules, 'cached', request)
        : authenticate(call, { ...rules, withoutCreator: undefined }, 'current', request));
      return await handle({ caller, turn });
    } finally {
      turn.leave();
    }
  },
};

export const messageRoutes: readonly Route[] = [
  unary(
    method.sendMessage,
    'change',
    { ...sender, bots: 'write', withoutCreator: 'open', breakGlass: true, priority: 'send', timed: true },
    async (call, request, { caller, turn }) => {
      const { time, chat } = call;
      const { text, clientMessageId, replyQuietly: quietly, fileIds } = request;
      const content = request.content && decodeContentInput(request.content);
      const encrypted = decodeEncrypted(request.encrypted, chat);
      const stored = encrypted?.ciphertext ?? textWith(content, text);
      call.limits.send(caller, Buffer.byteLength(stored) + buttonBytes(buttonsIn(content)));
      const target = decodeTarget(request.target);
      if (caller.scope && content?.type !== 'urgent' && target && 'conversationId' in target)
        await chat.botGuard.requireNoLoop(caller, target.conversationId, clientMessageId);
      const knownSeq = decodeOptionalSeq(request.knownSeq);
      const replyTo = decodeSeq(request.replyToSeq);
      const forward = decodeForward(request);
      const { alsoToGroup, title } = request;
      const threadSeq = decodeSeq(request.threadSeq);
      const send = {
        target,
        text,
        content,
        encrypted,
        clientMessageId,
        knownSeq,
        replyTo,
        quietly,
        forward,
        fileIds,
        limit: time,
        turn,
        threadSeq,
        alsoToGroup,
        title,
      };
      return { message: await chat.messages.send(caller, send) };
    },
  ),

  unary(
    method.listMessages,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { pageSize, pageToken } = request;
      const {
        items,
        nextPageToken,
        threads = [],
      } = await call.limits.page(caller.accountId, () =>
        call.chat.messages.list(caller, {
          target: decodeTarget(request.target),
          pageSize,
          pageToken,
          beforeSeq: decodeOptionalSeq(request.beforeSeq),
          afterSeq: decodeOptionalSeq(request.afterSeq),
          preview: request.preview,
          threads: request.threads,
          directThreads: request.directThreads,
        }),
      );
      return { messages: items, nextPageToken, threads: threads.map(encodeThread) };
    },
  ),

  unary(
    method.listUnread,
    'long',
    { ...session, bots: 'read', hears: true, breakGlass: true },
    async (call, request, caller) => {
      const list = async () =>
        call.chat.messages.listUnread(caller, { ...request, kinds: decodeKinds(request.kinds) });
      const { items, nextPageToken } = await call.limits.list(caller.accountId, list);
      return { messages: items, nextPageToken };
    },
  ),

  unary(
    method.deleteMessages,
    'change',
    { ...session, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      const { conversationId, forEveryone } = request;
      const seqs = request.seqs.map(decodeSeq);
      await call.chat.messages.delete(caller, { conversationId, seqs, forEveryone });
      return {};
    },
  ),

  unary(
    method.getMessages,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { conversationId, seqs } = request;
      const messages = await call.limits.page(caller.accountId, () =>
        call.chat.changes.get(caller, { conversationId, seqs: seqs.map(decodeSeq) }),
      );
      return { messages: messages.map(abridgerFor(caller, messages)) };
    },
  ),

  unary(
    method.listReaders,
    'long',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const message = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
      const list = async () => call.chat.readers.list(caller, message);
      return call.limits.list(caller.accountId, list);
    },
  ),

  unary(
    method.signalTyping,
    'read',
    { ...patientSession, bots: 'write', uncounted: true, breakGlass: true, priority: 'signal' },
    async (call, request, { caller }) => {
      await call.chat.live.typing(caller, request.conversationId, decodeSeq(request.threadSeq));
      return {};
    },
  ),

  stream(
    method.subscribe,
    { ...cachedSession, bots: 'read', breakGlass: true, priority: 'subscription', openEnded: true },
    (call, request, caller) => {
      const cursors = new Map(Object.entries(request.cursors).map(([id, seq]) => [id, decodeSeq(seq)]));
      const { resumeToken, changes, live, personal, readers, threads, directThreads } = request;
      const kinds = decodeKinds(request.kinds);
      const subscription = {
        cursors,
        resumeToken,
        kinds,
        changes,
        live,
        personal,
        readers,
        threads,
        directThreads,
      };
      const { chat, signal } = call;
      const release = call.limits.subscription(caller.sessionId);
      const unfollow = kinds.includes('group') ? chat.botReads.follow(caller) : undefined;
      const onEnd = (): void => {
        release();
        unfollow?.();
      };
      return { items: chat.delivery.subscribe(caller, subscription, { signal }), onEnd };
    },
    encodeEvent,
    eventBytes,
  ),
];
