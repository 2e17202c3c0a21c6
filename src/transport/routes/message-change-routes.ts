import { MessageService, type EditBase as ApiEditBase } from '../../api/holdfast/v1/message_pb.js';
import { maxEdits } from '../../chat/commits/messages/log-commit-builder.js';
import { buttonBytes, buttonsIn } from '../../chat/message-log/buttons.js';
import { abridgerFor } from '../../chat/message-views/abridged-teams.js';
import { textWith } from '../../model/content/fallback.js';
import { shortcodeOf } from '../../model/custom-emoji.js';
import type { EditBase } from '../../model/edit-base.js';
import { decodeContentInput } from '../../wire/content.js';
import { cachedSession, session } from '../../rpc/auth/policies.js';
import { decodeEncrypted, decodeOptionalSeq, decodeSeq, decodeTime } from '../../rpc/codec/decode.js';
import { unary, type Route } from '../../rpc/route.js';

const { method } = MessageService;

export const messageChangeRoutes: readonly Route[] = [
  unary(
    method.editMessage,
    'change',
    { ...cachedSession, bots: 'write', withoutCreator: 'open', breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { conversationId, text, clientEditId } = request;
      const content = request.content && decodeContentInput(request.content);
      const encrypted = decodeEncrypted(request.encrypted, call.chat);
      const stored = encrypted?.ciphertext ?? textWith(content, text);
      call.limits.send(caller, Buffer.byteLength(stored) + buttonBytes(buttonsIn(content)));
      const base = request.base && decodeBase(request.base);
      const edit = {
        conversationId,
        seq: decodeSeq(request.seq),
        text,
        content,
        encrypted,
        clientEditId,
        base,
      };
      return { message: await call.chat.changes.edit(caller, edit) };
    },
  ),

  unary(
    method.listVersions,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const { conversationId } = request;
      const versions = await call.chat.changes.listVersions(
        caller,
        {
          conversationId,
          seq: decodeSeq(request.seq),
        },
        request.skip,
      );
      return { more: versions.length > maxEdits, versions };
    },
  ),

  unary(
    method.react,
    'change',
    { ...cachedSession, bots: 'write', breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { conversationId, customEmoji, remove } = request;
      const emoji = customEmoji === '' ? request.emoji : shortcodeOf(customEmoji);
      // A reaction counts as a short message.
      call.limits.send(caller, 0);
      await call.chat.changes.react(caller, { conversationId, seq: decodeSeq(request.seq), emoji, remove });
      return {};
    },
  ),

  unary(
    method.listReactions,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const { items, nextPageToken } = await call.chat.changes.listReactions(caller, {
        ...request,
        seq: decodeSeq(request.seq),
      });
      return { members: items, nextPageToken };
    },
  ),

  unary(
    method.vote,
    'change',
    { ...cachedSession, bots: 'write', breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { conversationId, optionId, remove } = request;
      // A vote counts as a short message.
      call.limits.send(caller, 0);
      await call.chat.changes.vote(caller, { conversationId, seq: decodeSeq(request.seq), optionId, remove });
      return {};
    },
  ),

  unary(
    method.listVoters,
    'read',
    { ...session, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      const { items, nextPageToken } = await call.chat.changes.listVoters(caller, {
        ...request,
        seq: decodeSeq(request.seq),
      });
      return { members: items, nextPageToken };
    },
  ),

  unary(
    method.closePoll,
    'change',
    { ...cachedSession, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      call.limits.send(caller, 0);
      const poll = { conversationId: request.conversationId, seq: decodeSeq(request.seq) };
      return { message: await call.chat.changes.closePoll(caller, poll) };
    },
  ),

  unary(
    method.pinMessage,
    'change',
    { ...cachedSession, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      const { conversationId, remove } = request;
      call.limits.send(caller, 0);
      await call.chat.changes.pin(caller, { conversationId, seq: decodeSeq(request.seq), remove });
      return {};
    },
  ),

  unary(
    method.listPinned,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true },
    async (call, request, caller) => {
      const { conversationId, skipUnreadable } = request;
      const { changes } = call.chat;
      const { pinned, unreadableSeqs } = await call.limits.page(caller.accountId, async () =>
        skipUnreadable
          ? changes.listReadablePinned(caller, conversationId)
          : { pinned: await changes.listPinned(caller, conversationId), unreadableSeqs: [] },
      );
      const abridge = abridgerFor(caller, pinned);
      return {
        messages: pinned.map(({ message }) => abridge(message)),
        pinnedBy: pinned.map(({ pinnedBy }) => pinnedBy),
        unreadableSeqs,
      };
    },
  ),

  unary(
    method.listChanges,
    'read',
    { ...session, bots: 'read', hears: true, breakGlass: true, timed: true },
    async (call, request, caller) => {
      const { conversationId } = request;
      const after = decodeOptionalSeq(request.after);
      const { messages, next, more } = await call.limits.page(caller.accountId, () =>
        call.chat.changes.list(caller, { conversationId, after }),
      );
      // One commit can change more messages than fit on a page.
      const abridged = messages.map(abridgerFor(caller, messages));
      return { messages: abridged, next, more };
    },
  ),
];

function decodeBase({ version }: ApiEditBase): EditBase {
  return version.case === 'clientEditId'
    ? { clientEditId: version.value }
    : { editTime: decodeTime(version.value) };
}
