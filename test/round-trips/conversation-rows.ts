import { BotScope, HookEvent } from '../../src/api/holdfast/v1/bot_pb.js';
import {
  GroupJoin,
  ListSection,
  MemberRole,
  NotificationLevel,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { IncidentMark, IncidentStatus } from '../../src/api/holdfast/v1/incident_pb.js';
import { TeamChange } from '../../src/api/holdfast/v1/team_pb.js';
import {
  byId,
  byName,
  createFile,
  data,
  defined,
  kinds,
  message,
  tomorrow,
  uploadFile,
  uploadSticker,
  type Fixture,
} from './fixture.js';
import { reads, writes, type Row } from './row.js';

const group = (f: Fixture) => byId(f.group.conversationId);
const events = { kinds, changes: true, live: true, personal: true, readers: true, threads: true };

/** A single choice in which the caller has chosen the first option. */
async function poll(f: Fixture): Promise<{ conversationId: string; seq: bigint }> {
  const value = { question: 'When?', options: [{ text: 'now' }, { text: 'later' }], single: true };
  const sent = await f.ann.sendMessage(message(group(f), { content: { type: { case: 'poll', value } } }));
  const { conversationId, seq } = defined(sent.message);
  await f.ann.vote({ conversationId, seq, optionId: 1 });
  return { conversationId, seq };
}

const urgency = { content: { type: { case: 'urgent', value: {} } } } as const;

async function urgent(f: Fixture, sender = f.ann): Promise<{ conversationId: string; seq: bigint }> {
  const { conversationId, seq } = defined((await sender.sendMessage(message(group(f), urgency))).message);
  return { conversationId, seq };
}

async function incident(f: Fixture): Promise<{ conversationId: string; clientRequestId: string }> {
  const clientRequestId = crypto.randomUUID();
  const declared = await f.ann.declareIncident({ title: clientRequestId, clientRequestId });
  return { conversationId: defined(declared.incident).conversationId, clientRequestId };
}

const sharedPolicy = { policy: { name: 'production', policy: { steps: [{ people: ['ben'] }] } } };

export const conversationRows: readonly Row[] = [
  writes('sendMessage: direct', [1, 2], () => message(byName('ben'))),
  writes('sendMessage: direct, by id', [1, 2], (f) =>
    message(byId(f.ownDirect.conversationId), { knownSeq: 1n }),
  ),
  writes('sendMessage: direct reply', [1, 2], (f) =>
    message(byName('ben'), { replyToSeq: f.unreadDirect.seq }),
  ),
  writes('sendMessage: group', [1, 2], (f) => message(group(f))),
  writes('sendMessage: mentions', [1, 2], (f) => message(group(f), { text: '@cat @dan look' })),
  // The commit cannot check who blocks the sender, so this read has to be current.
  writes('sendMessage: @here', [2, 2], (f) => message(group(f), { text: '@here look' })),
  writes('sendMessage: reply', [1, 2], (f) => message(group(f), { replyToSeq: f.unread.seq })),
  writes('sendMessage: in a thread', [1, 2], (f) => message(group(f), { threadSeq: f.own.seq })),
  writes('sendMessage: new thread', [1, 2], (f) => message(group(f), { threadSeq: f.file.place.seq })),
  // Like @here, this reads who blocks the sender.
  writes('sendMessage: mention in a thread', [2, 2], (f) =>
    message(group(f), { threadSeq: f.own.seq, text: '@cat look' }),
  ),
  writes('sendMessage: file', [3, 3], async (f) => message(group(f), { fileIds: [await uploadFile(f.ann)] })),
  writes('sendMessage: forward', [2, 2], (f) =>
    message(byName('ben'), { text: '', forwardConversationId: f.own.conversationId, forwardSeq: f.own.seq }),
  ),
  // The guard against loops reads the last messages.
  writes('sendMessage: bot', [2, 2], (f) => {
    f.token = f.botToken.token;
    return message(group(f));
  }),
  writes('sendMessage: first message', [2, 3], () => message(byName('dan'))),
  writes('sendMessage: first note to oneself', [2, 3], () => message(byName('ann'))),
  writes('sendMessage: first message after a block', [3, 3], async (f) => {
    await f.ann.unblock({ username: 'eve' });
    return message(byName('eve'));
  }),
  reads('sendMessage: repeated', async (f) => {
    const request = message(group(f));
    await f.ann.sendMessage(request);
    return request;
  }),
  writes('editMessage: direct', [1, 2], (f) => ({ ...f.ownDirect, text: 'fixed', clientEditId: 'second' })),
  writes('editMessage: group', [1, 2], (f) => ({
    ...f.group,
    seq: f.file.place.seq,
    text: 'fixed, @cat',
    clientEditId: 'first',
  })),
  writes('editMessage: group, with reactions', [1, 2], (f) => ({
    ...f.own,
    text: 'fixed',
    clientEditId: 'second',
  })),
  writes('react: direct', [1, 2], (f) => ({ ...f.unreadDirect, emoji: '👍' })),
  writes('react: group', [1, 2], (f) => ({ ...f.own, emoji: '👍' })),
  writes('vote', [1, 2], async (f) => ({ ...(await poll(f)), optionId: 2 })),
  writes('closePoll', [1, 2], poll),
  reads('listVoters', async (f) => ({ ...(await poll(f)), optionId: 1 })),
  // The sender's rate and the pointer are in other partitions.
  writes('sendMessage: urgent', [4, 4], (f) => message(group(f), urgency)),
  writes('acknowledgeMessage', [2, 2], async (f) => urgent(f, f.ben)),
  writes('cancelUrgent', [2, 2], urgent),
  writes('resolveUrgent', [2, 2], urgent),
  // The pointer is in another partition.
  writes('snoozeUrgent', [3, 3], async (f) => ({
    ...(await urgent(f)),
    clientRequestId: 'r',
    seconds: 3_600,
  })),
  writes('escalateUrgent', [3, 3], async (f) => {
    await f.ann.setEscalationPolicy({
      ...f.group,
      policy: { steps: [{ afterSeconds: 3_600, people: ['ben'] }] },
    });
    return { ...(await urgent(f)), clientRequestId: 'r' };
  }),
  writes('handOverUrgent', [3, 3], async (f) => ({ ...(await urgent(f)), clientRequestId: 'r', to: 'ben' })),
  reads('listUnresolvedAlerts', async (f) => ({ conversationId: (await urgent(f)).conversationId })),
  reads('listAlertHistory', async (f) => {
    await urgent(f);
    return {};
  }),
  reads('getUrgent', urgent),
  reads('listUrgentTimeline', urgent),
  reads('listPendingUrgent', async (f) => {
    await urgent(f, f.ben);
    return {};
  }),
  reads('previewUrgent', (f) => ({ ...f.group, text: '@ben' })),
  reads('getEscalationPolicy', (f) => f.group),
  reads('previewEscalationPolicy', (f) => ({ ...f.group, policy: { steps: [{ people: ['ben'] }] } })),
  reads('listEscalationPaths'),
  writes('setEscalationPolicy', [2, 2], (f) => ({
    ...f.group,
    policy: { steps: [{ people: ['ben'], hookId: f.hook.hookId }] },
  })),
  writes('setEscalationPolicy: shared', [3, 3], async (f) => {
    await f.ann.setSharedPolicy(sharedPolicy);
    return { ...f.group, policy: { shared: 'production' } };
  }),
  reads('listSharedPolicies', async (f) => f.ann.setSharedPolicy(sharedPolicy).then(() => ({}))),
  writes('setSharedPolicy', [2, 2], () => sharedPolicy),
  writes('deleteSharedPolicy', [2, 2], async (f) => {
    await f.ann.setSharedPolicy(sharedPolicy);
    return { name: 'production' };
  }),
  writes('pinMessage', [1, 2], (f) => f.unread),
  writes('deleteMessages: for oneself', [2, 2], (f) => ({ ...f.group, seqs: [f.unread.seq] })),
  writes('deleteMessages: for everyone', [3, 3], (f) => ({
    ...f.group,
    seqs: [f.own.seq],
    forEveryone: true,
  })),
  writes('reportMessage', [3, 3], (f) => ({ ...f.reply, reason: 'rude' })),
  reads('listMessages: direct', () => ({ target: byName('ben') })),
  reads('listMessages: group', (f) => ({ target: group(f) })),
  reads('listMessages: with threads', (f) => ({ target: group(f), threads: true })),
  reads('listUnread', () => ({ kinds, threads: true })),
  reads('getMessages', (f) => ({ ...f.group, seqs: [f.own.seq, f.unread.seq] })),
  reads('searchMessages', () => ({ query: 'pump' })),
  reads('listVersions', (f) => f.own),
  reads('listReactions', (f) => ({ ...f.own, emoji: '👍' })),
  reads('listReaders: direct', (f) => f.ownDirect),
  reads('listReaders: group', (f) => f.own),
  reads('listPinned', (f) => f.group),
  reads('listChanges', (f) => f.group),
  reads('signalTyping', (f) => f.group),
  reads('subscribe: from now', () => events),
  reads('subscribe: catching up', (f) => ({ ...events, resumeToken: f.resumeToken })),

  reads('listConversations', () => ({ kinds, pinnedFirst: true })),
  reads('getConversation: direct', () => ({ target: byName('ben') })),
  reads('getConversation: group', () => ({ target: { case: 'handle', value: 'pumps' } })),
  // The cursor is in the user's partition, so its commit cannot check the conversation.
  writes('markRead: direct', [2, 2], (f) => f.unreadDirect),
  writes('markRead: group', [2, 2], (f) => ({ ...f.unread, threads: true })),
  writes('setNotifications', [2, 2], (f) => ({ ...f.group, level: NotificationLevel.MENTIONS })),
  writes('createGroup', [5, 5], () => ({ title: 'Valves', handle: 'valves', usernames: ['ben', 'cat'] })),
  writes('updateGroup', [2, 2], (f) => ({ ...f.group, topic: 'All pumps' })),
  writes('deleteGroup', [10, 10], (f) => f.group),
  reads('listGroups'),
  writes('joinGroup', [3, 3], async (f) => {
    await f.ben.createGroup({ title: 'Valves', handle: 'valves', join: GroupJoin.OPEN });
    return { target: { case: 'handle' as const, value: 'valves' } };
  }),
  writes('leaveGroup', [3, 3], (f) => f.group),
  writes('addMembers', [3, 3], (f) => ({ ...f.group, usernames: ['dan'] })),
  writes('removeMember', [3, 3], (f) => ({ ...f.group, username: 'cat' })),
  writes('setRole', [2, 2], (f) => ({ ...f.group, username: 'cat', role: MemberRole.MODERATOR })),
  reads('listMembers', (f) => f.group),
  writes('createInvitation', [2, 2], (f) => f.group),
  reads('getInvitation', (f) => ({ invitation: f.invitation.code })),
  reads('listInvitations', (f) => f.group),
  writes('revokeInvitation', [2, 2], (f) => ({ ...f.group, invitationId: f.invitation.id })),
  reads('listReports', (f) => f.group),
  writes('dismissReport', [2, 2], (f) => f.unread),

  reads('listAnswers', (f) => f.thread),
  reads('listThreads: of a group', (f) => f.group),
  reads('listThreads: followed', () => ({ followed: true })),
  reads('getThreads', (f) => ({ ...f.group, seqs: [f.own.seq] })),
  writes('markThreadRead', [2, 2], (f) => ({ ...f.thread, seq: f.reply.seq })),
  writes('followThread', [2, 2], (f) => ({ ...f.thread, leave: true })),
  writes('moveMessage', [2, 2], (f) => ({ ...f.thread, seq: f.unread.seq })),
  writes('setThreadTitle', [2, 2], (f) => ({ ...f.thread, title: 'Pump 2' })),

  writes('markUnread', [2, 2], (f) => f.group),
  writes('markAllRead', [2, 2]),
  writes('setSection', [2, 2], (f) => ({ ...f.group, section: ListSection.PINNED })),
  writes('saveDraft', [2, 2], (f) => ({ ...f.group, text: 'Maybe' })),
  reads('listDrafts'),
  writes('saveMessage', [2, 2], (f) => f.unread),
  reads('listSaved'),
  writes('scheduleMessage', [4, 4], (f) => ({
    id: 'new',
    target: group(f),
    text: 'hello',
    sendTime: tomorrow,
  })),
  writes('updateScheduled', [5, 5], () => ({ id: 'later', text: 'good day' })),
  writes('cancelScheduled', [3, 3], () => ({ id: 'later' })),
  reads('listScheduled'),

  writes('createFile', [3, 3], () => ({ name: 'log.txt', size: 10n, clientFileId: 'new' })),
  writes('upload', [3, 3], async (f) => ({ fileId: await createFile(f.ann), data })),
  writes('deleteFile', [3, 3], async (f) => ({ fileId: await uploadFile(f.ann) })),
  reads('getFile', (f) => f.file),
  reads('download', (f) => f.file),
  writes("createFileLink: a node's first of the day, which stores a key", [2, 2], (f) => f.file),
  reads('listFiles', (f) => f.group),
  writes('addSticker', [3, 3], async (f) => uploadSticker(f.ann, '00000001')),
  writes('removeSticker', [2, 2], async (f) => {
    await f.ann.addSticker(await uploadSticker(f.ann, '00000002'));
    return { stickerId: '00000002' };
  }),
  reads('listStickers'),
  writes('addEmoji', [4, 4], async (f) => ({
    name: 'logo',
    ...(await uploadSticker(f.ann, '00000003')).place,
  })),
  writes('removeEmoji', [2, 2], async (f) => {
    await f.ann.addEmoji({ name: 'brand', ...(await uploadSticker(f.ann, '00000004')).place });
    return { name: 'brand' };
  }),
  reads('listEmoji'),
  writes('setReminder', [4, 4], (f) => ({ ...f.unread, remindTime: tomorrow })),
  writes('setTextReminder', [4, 4], () => ({ id: 'milk', text: 'Buy milk', remindTime: tomorrow })),
  writes('removeReminder', [2, 2], async (f) => {
    await f.ann.setReminder({ ...f.unread, remindTime: tomorrow });
    return f.unread;
  }),
  reads('listReminders'),
  writes('declareIncident', [9, 9], async (f) => ({
    title: 'Down',
    alert: await urgent(f),
    clientRequestId: crypto.randomUUID(),
  })),
  writes('changeIncident', [2, 2], async (f) => ({
    ...(await incident(f)),
    status: IncidentStatus.MONITORING,
  })),
  writes('changeIncident: resolve', [4, 4], async (f) => ({
    ...(await incident(f)),
    status: IncidentStatus.RESOLVED,
  })),
  writes('attachAlert', [3, 3], async (f) => ({ ...(await incident(f)), alert: await urgent(f) })),
  writes('markIncidentMessage', [2, 2], async (f) => {
    const sent = await f.ann.sendMessage(message(byId((await incident(f)).conversationId)));
    const { conversationId, seq } = defined(sent.message);
    return { conversationId, seq, mark: IncidentMark.TIMELINE };
  }),
  reads('getIncident', incident),
  reads('listIncidentTimeline', incident),
  reads('listIncidents'),
  reads('listNotices'),
  reads('dismissNotices: none', () => ({ ids: ['none'] })),
  writes('createTeam', [3, 3], () => ({ name: 'oncall', usernames: ['ben'] })),
  writes('updateTeam', [2, 2], async (f) => ({
    ...(await team(f, 'changed')),
    change: TeamChange.SET,
    usernames: ['ben'],
  })),
  writes('deleteTeam', [2, 2], async (f) => team(f, 'deleted')),
  writes('addTeamToGroup', [3, 3], async (f) => ({ ...f.group, ...(await team(f, 'added')) })),
  reads('listTeams'),
  reads('getTeam', async (f) => team(f, 'shown')),
  reads('listAbsentMembers', async (f) => ({ ...f.group, ...(await team(f, 'absent')) })),
  reads('listActivity'),
  reads('listKeywords'),
  writes('updateKeywords', [2, 2], () => ({ add: ['outage'] })),
  writes('createFolder', [2, 2], () => ({ name: crypto.randomUUID() })),
  writes('updateFolder', [2, 2], async (f) => ({ folderId: await newFolder(f), collapsed: true })),
  writes('setFolder', [2, 2], async (f) => ({ ...f.group, folderId: await newFolder(f) })),
  writes('deleteFolder', [2, 2], async (f) => ({ folderId: await newFolder(f) })),
  reads('listFolders'),
  reads('getLinkPreview', (f) => ({ ...f.group, url: 'https://pumps.example/' })),
  reads('getCallSettings'),
  writes('recordCall', [1, 2], async (f) => {
    const sent = await f.ann.sendMessage(
      message(group(f), { content: { type: { case: 'call', value: {} } } }),
    );
    const { conversationId, seq } = defined(sent.message);
    return { conversationId, seq };
  }),
  reads('ringMember', (f) => ({ ...f.group, username: 'ben' })),
  reads('signalCall', (f) => ({ signal: { conversationId: f.ownDirect.conversationId, content: '{}' } })),

  writes('createBot', [8, 8], (f) => ({ ...f.group, name: 'builder' })),
  reads('listBots', (f) => f.group),
  writes('updateBot', [3, 3], (f) => ({ ...f.bot, available: true })),
  reads('listAvailableBots', (f) => f.group),
  reads('addBot', (f) => f.bot),
  writes('removeBot', [6, 6], (f) => f.bot),
  writes('createBotToken', [3, 3], (f) => ({ ...f.bot, scope: BotScope.POST })),
  writes('revokeBotToken', [3, 3], (f) => ({ ...f.bot, tokenId: f.botToken.info?.id ?? '' })),
  writes('createHook', [3, 3], (f) => ({
    ...f.bot,
    url: 'https://hook.example/2',
    events: [HookEvent.CHANGES],
  })),
  writes('deleteHook', [3, 3], (f) => f.hook),
  writes('resumeHook', [2, 2], (f) => f.hook),
];

async function newFolder({ ann }: Fixture): Promise<string> {
  return (await ann.createFolder({ name: crypto.randomUUID() })).folderId;
}

async function team(f: Fixture, name: string): Promise<{ name: string }> {
  await f.ann.createTeam({ name, usernames: ['dan'] });
  return { name };
}
