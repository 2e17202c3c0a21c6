import { ConversationService, GroupHistory } from '../../api/holdfast/v1/conversation_pb.js';
import type { Chat } from '../../features/create-chat.js';
import { receipts, roles } from '../../wire/names.js';
import { session } from '../../rpc/auth/policies.js';
import { decodeJoin, decodeSettings, decodeTime } from '../../rpc/codec/decode.js';
import { encodeInvitation, encodeSummary } from '../../rpc/codec/encode-group.js';
import { encodeConversation, encodeConversationFor } from '../../rpc/codec/encode.js';
import { unary, type Routes } from '../../rpc/route.js';

const { method } = ConversationService;

export const groupRoutes: Routes<Chat> = [
  unary(
    method.createGroup,
    'long',
    { ...session, bots: 'manage', breakGlass: true, onCallTokens: true },
    async (call, request, caller) => {
      call.limits.addition(caller, request.usernames.length + 1);
      const settings = { ...request, ...decodeSettings(request) };
      if (caller.scope)
        return { conversation: encodeConversation(await call.chat.bots.createGroup(caller, settings)) };
      return { conversation: encodeConversationFor(caller, await call.chat.groups.create(caller, settings)) };
    },
  ),

  unary(method.updateGroup, 'change', { ...session, bots: 'manage' }, async (call, request, caller) => {
    const { conversationId, title, topic, handle, retentionDays, pictureFileId: picture } = request;
    const readReceipts = receipts.nameOf(request.readReceipts);
    const settings = {
      conversationId,
      title,
      topic,
      handle,
      retentionDays,
      picture,
      topics: request.topics,
      preview: request.preview,
      readReceipts,
      ...decodeSettings(request),
    };
    return { conversation: encodeConversation(await call.chat.groups.update(caller, settings)) };
  }),

  unary(method.deleteGroup, 'long', session, async (call, request, caller) => {
    await call.chat.groups.delete(caller, request.conversationId);
    return {};
  }),

  unary(
    method.listGroups,
    'long',
    { ...session, breakGlass: true, onCallTokens: true },
    async (call, request, caller) => {
      const list = async () => call.chat.groups.list(caller, request);
      const { items, nextPageToken } = await call.limits.list(caller.accountId, list);
      return { groups: items.map(encodeSummary), nextPageToken };
    },
  ),

  unary(method.joinGroup, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    call.limits.addition(caller, 1);
    const { target } = request;
    return { conversation: encodeConversation(await call.chat.groups.join(caller, decodeJoin(target))) };
  }),

  unary(method.leaveGroup, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    const newOwner = await call.chat.groups.leave(caller, request.conversationId);
    return newOwner === undefined ? {} : { newOwner };
  }),

  unary(
    method.addMembers,
    'long',
    { ...session, bots: 'manage', breakGlass: true, onCallTokens: true },
    async (call, request, caller) => {
      const { conversationId, usernames, history, clientGroupId } = request;
      call.limits.addition(caller, usernames.length);
      const allHistory = history === GroupHistory.ALL;
      const wanted = { conversationId, usernames, allHistory, clientGroupId };
      const conversation = await call.chat.groups.addMembers(caller, wanted);
      return { conversation: encodeConversationFor(caller, conversation) };
    },
  ),

  unary(method.removeMember, 'change', { ...session, bots: 'manage' }, async (call, request, caller) => {
    return { conversation: encodeConversation(await call.chat.groups.removeMember(caller, request)) };
  }),

  unary(method.setRole, 'change', session, async (call, request, caller) => {
    const { conversationId, username, role } = request;
    const change = { conversationId, username, role: roles.nameOf(role) };
    return { conversation: encodeConversation(await call.chat.groups.setRole(caller, change)) };
  }),

  unary(
    method.listMembers,
    'long',
    { ...session, bots: 'read', breakGlass: true, onCallTokens: true },
    async (call, request, caller) => {
      const list = async () => call.chat.groups.listMembers(caller, request);
      const { items, nextPageToken } = await call.limits.list(caller.accountId, list);
      return { members: items, nextPageToken };
    },
  ),

  unary(method.createInvitation, 'change', { ...session, bots: 'manage' }, async (call, request, caller) => {
    const { conversationId, expireTime, maxUses, history } = request;
    const allHistory = history === GroupHistory.ALL;
    const wanted = { conversationId, expireTime: decodeTime(expireTime), maxUses, allHistory };
    const invitation = await call.chat.groups.createInvitation(caller, wanted);
    return { invitation: encodeInvitation(invitation, call.addresses.webServers[0] ?? '') };
  }),

  unary(
    method.getInvitation,
    'read',
    { ...session, breakGlass: true },
    async (call, { invitation }, caller) => {
      const { group, creator } = await call.chat.groups.getInvitation(caller, invitation);
      return { group: encodeSummary(group), creator };
    },
  ),

  unary(method.listInvitations, 'read', { ...session, bots: 'manage' }, async (call, request, caller) => {
    const invitations = await call.chat.groups.listInvitations(caller, request.conversationId);
    const page = call.addresses.webServers[0] ?? '';
    return { invitations: invitations.map((invitation) => encodeInvitation(invitation, page)) };
  }),

  unary(method.revokeInvitation, 'change', { ...session, bots: 'manage' }, async (call, request, caller) => {
    await call.chat.groups.revokeInvitation(caller, request);
    return {};
  }),
];
