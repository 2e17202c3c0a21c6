import { deleteMessage, getPermalink, postEphemeral } from './chat-methods.js';
import {
  conversationInfo,
  createConversation,
  invite,
  joinConversation,
  listConversations,
  listMembers,
  openConversation,
  setTopic,
} from './conversation-methods.js';
import { completeUpload, getUploadUrl } from './file-methods.js';
import { history, replies } from './history-methods.js';
import type { SlackMethod } from './method.js';
import { postOrAlert, updateOrAlert } from './notifier-methods.js';
import { pin, react } from './reaction-methods.js';
import { openConnection } from './socket-mode/open-connection.js';
import { botInfo, listUsers, teamInfo, testAuth, userInfo } from './user-methods.js';

export const slackMethods = new Map<string, SlackMethod>([
  ['apps.connections.open', { rpc: 'Subscribe', handle: openConnection }],
  ['auth.test', { rpc: 'GetAccount', forNotifiers: true, handle: testAuth }],
  ['bots.info', { rpc: 'GetProfiles', handle: botInfo }],
  ['chat.postMessage', { rpc: 'SendMessage', forNotifiers: true, handle: postOrAlert }],
  ['chat.update', { rpc: 'EditMessage', forNotifiers: true, handle: updateOrAlert }],
  ['chat.delete', { rpc: 'DeleteMessages', forNotifiers: true, handle: deleteMessage }],
  ['chat.postEphemeral', { rpc: 'PostEphemeral', handle: postEphemeral }],
  ['chat.getPermalink', { rpc: 'GetMessages', forNotifiers: true, handle: getPermalink }],
  ['conversations.list', { rpc: 'ListConversations', handle: listConversations }],
  ['conversations.info', { rpc: 'GetConversation', handle: conversationInfo }],
  ['conversations.join', { rpc: 'GetConversation', handle: joinConversation }],
  ['conversations.open', { rpc: 'GetConversation', handle: openConversation }],
  ['conversations.members', { rpc: 'ListMembers', handle: listMembers }],
  ['conversations.history', { rpc: 'ListMessages', handle: history }],
  ['conversations.replies', { rpc: 'ListAnswers', handle: replies }],
  ['conversations.create', { rpc: 'CreateGroup', handle: createConversation }],
  ['conversations.invite', { rpc: 'AddMembers', handle: invite }],
  ['conversations.setTopic', { rpc: 'UpdateGroup', handle: setTopic }],
  ['files.getUploadURLExternal', { rpc: 'CreateFile', handle: getUploadUrl }],
  ['files.completeUploadExternal', { rpc: 'SendMessage', handle: completeUpload }],
  ['reactions.add', { rpc: 'React', forNotifiers: true, handle: async (request) => react(request, false) }],
  ['reactions.remove', { rpc: 'React', forNotifiers: true, handle: async (request) => react(request, true) }],
  ['pins.add', { rpc: 'PinMessage', handle: pin }],
  ['team.info', { rpc: 'GetStatus', handle: teamInfo }],
  ['users.info', { rpc: 'GetProfiles', handle: userInfo }],
  ['users.list', { rpc: 'ListMembers', handle: listUsers }],
]);
