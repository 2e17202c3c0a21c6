import { timestampFromMs, timestampNow } from '@bufbuild/protobuf/wkt';
import { vi } from 'vitest';
import { ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { importJobTables } from '../../src/features/integrations/import-jobs/tables.js';
import { password } from '../testkit/domain/test-chat.js';
import { byId, byName, codeIn, data, defined, type Fixture } from './fixture.js';
import { reads, writes, type Row } from './row.js';

const ben = () => ({ username: 'ben' });
const source = 'slack';
const place = { source, key: 'C1' };
const createTime = timestampFromMs(1_600_000_000_000);
const people = { source, people: [{ key: 'U1', username: 'ida' }] };

async function importPerson(f: Fixture) {
  return defined((await f.ann.importPeople(people)).outcomes[0]?.account);
}

const newJob = { id: 'job', fileName: 'export.zip', size: 1n };

/** As if another node had the export and its preview. */
async function readyJob(f: Fixture) {
  await f.ann.createImportJob(newJob);
  await transact(f.store, async (tx) => {
    const row = defined(await tx.readRow(importJobTables.job.at()));
    tx.put(row, { ...row.record, state: 'ready', file: 'elsewhere' });
  });
  return { id: newJob.id };
}

async function groupRequest(f: Fixture) {
  return { place, title: 'General', handle: 'general', createTime, creator: await importPerson(f) };
}

async function messagesRequest(f: Fixture) {
  const group = await groupRequest(f);
  await f.ann.importGroup(group);
  const { headSeq } = await f.ann.getImported({ place });
  const messages = [{ id: Buffer.alloc(8, 1), text: 'hello', createTime }];
  return { place, afterSeq: headSeq, people: [group.creator], messages };
}

async function importMessage(f: Fixture) {
  const request = await messagesRequest(f);
  await f.ann.importMessages(request);
  return { place, people: request.people, seq: request.afterSeq + 1n };
}

const invitees = () => ({ people: [{ address: 'fay@example.org' }] });

async function invitationCode(f: Fixture) {
  await f.ann.inviteByEmail(invitees());
  await f.node.chat.invitationSender.round();
  return { code: defined(/invitation\/(\S+)/.exec(f.emails.at(-1)?.text ?? '')?.[1]) };
}

export const adminRows: readonly Row[] = [
  reads('getStatus'),
  reads('ping'),
  reads('getServiceRole'),
  writes('startDrill', [4, 4], () => ({ id: 'one' })),
  writes('setDrillSchedule', [2, 2], (f) => ({
    schedule: { nextTime: timestampFromMs(f.clock.now + 60_000) },
  })),
  reads('listDrills'),
  reads('readAddressList'),
  writes('inviteByEmail', [2, 2], invitees),
  reads('listInvitees'),
  writes('revokeEmailInvitation', [2, 2], async (f) => {
    await f.ann.inviteByEmail(invitees());
    return { inviteeId: defined((await f.ann.listInvitees({ text: 'fay@' })).invitees[0]).id };
  }),
  reads('getEmailInvitation', invitationCode),
  writes('acceptEmailInvitation', [7, 7], async (f) => ({
    ...(await invitationCode(f)),
    username: 'fay',
    password,
  })),
  reads('getOverview'),
  reads('listManagedBots'),
  writes('revokeBotCredentials', [6, 6], () => ({ maker: { case: 'username' as const, value: 'ann' } })),
  reads('listDrillResults', async (f) => {
    await f.ann.startDrill({ id: 'one' });
    return { id: 'one' };
  }),
  reads('getPendingDrill'),
  writes('answerDrill', [2, 2], async (f) => {
    await f.ann.startDrill({ id: 'one' });
    return {};
  }),
  writes('setServiceRole', [4, 4], () => ({ username: 'ben', role: ServiceRole.ADMINISTRATOR })),
  reads('listManagedAccounts'),
  writes('addAccount', [5, 5], () => ({ username: 'fay', password })),
  writes('disableAccount', [6, 6], ben),
  writes('enableAccount', [5, 5], (f) => f.ann.disableAccount(ben()).then(ben)),
  writes('silenceAccount', [6, 6], () => ({ username: 'ben', silenced: true })),
  writes('eraseMessages', [3, 3], (f) => ({ ...f.group, seqs: [f.unread.seq] })),
  reads('listServiceReports'),
  writes('dismissServiceReport', [2, 2], (f) => f.unreadDirect),
  writes('acceptServiceInvitation', [4, 4], async (f) => {
    f.token = f.logins.ben.token;
    return { invitation: codeIn(await f.ann.createServiceInvitation({ role: ServiceRole.ADMINISTRATOR })) };
  }),
  reads('setLogLevel', () => ({ level: 'debug' })),
  reads('confirmDate', () => ({ time: timestampNow() })),
  reads('getMailServer'),
  writes('setMailServer', [2, 2], (f) => {
    vi.spyOn(f.node.chat.mailer, 'isInFile', 'get').mockReturnValue(false);
    return { server: { host: '127.0.0.1', sender: 'chat@chat.example', linkUrl: 'https://chat.example' } };
  }),
  reads('removeMailServer'),
  reads('getPasswordReset'),
  writes('setPasswordReset', [2, 2], () => ({ enabled: false })),
  writes('requestPasswordReset', [2, 2], () => ({ account: 'nobody' })),
  reads('sendTestMail', () => ({ address: 'ann@chat.example' })),
  // Only the first request creates the channel.
  reads('openSystemChannel', (f) => f.ann.openSystemChannel({}).then(() => ({}))),
  writes('sendTestAlert', [9, 9], (f) =>
    f.ann.openSystemChannel({}).then(() => ({ clientMessageId: 'one' })),
  ),
  reads('getLastBackup'),
  writes('noteBackup', [2, 2]),
  writes('endSessions', [5, 5], ben),
  writes('removeAccount', [13, 13], ben),
  writes('releaseUsername', [4, 4], (f) =>
    f.ann.removeAccount({ username: 'dan' }).then(() => ({ username: 'dan' })),
  ),
  writes('createResetLink', [2, 2], ben),
  writes('resetSecondFactor', [4, 4], ben),
  reads('getServiceSetup'),
  writes('updateServiceSetup', [2, 2], () => ({ name: 'Acme' })),
  reads('getServiceSettings'),
  writes('updateServiceSettings', [2, 2], () => ({ settings: { logDays: 100 } })),
  writes('createServiceInvitation', [2, 2]),
  reads('listServiceInvitations'),
  writes('revokeServiceInvitation', [2, 2], (f) => ({
    invitationId: defined(f.serviceInvitation.invitation).id,
  })),
  reads('listAuditLog'),
  writes('exportManagedAccount', [2, 2], ben),
  writes('setLegalHold', [2, 2], () => ({ subject: byName('ben'), held: true })),
  reads('listLegalHolds'),
  reads('listManagedGroups'),
  writes('archiveGroup', [3, 3], (f) => ({ group: byId(f.group.conversationId), readOnly: true })),
  writes('setGroupPreview', [3, 3], (f) => ({ group: byId(f.group.conversationId), preview: true })),
  // Repeated for somebody who is an owner already.
  reads('assignGroupOwner', (f) => ({ group: byId(f.group.conversationId), username: 'ann' })),
  writes('setGroupRetention', [3, 3], (f) => ({ group: byId(f.group.conversationId), retentionDays: 30 })),

  reads('getImportJob'),
  reads('getImportReport', readyJob),
  writes('createImportJob', [2, 3], () => newJob),
  writes('runImportJob', [2, 3], readyJob),
  writes('cancelImportJob', [2, 3], readyJob),
  writes('deleteImportJob', [2, 3], readyJob),
  writes('importPeople', [7, 7], () => people),
  reads('getImported', (f) => importMessage(f).then(() => ({ place }))),
  writes('importGroup', [5, 6], groupRequest),
  reads('importEmoji: without a file', () => ({ source, name: 'logo' })),
  writes('importFile', [5, 6], async (f) => ({
    source,
    key: 'F1',
    owner: await importPerson(f),
    name: 'log.txt',
    size: BigInt(data.length),
    data,
  })),
  writes('importMessages', [2, 3], messagesRequest),
  writes('importChanges', [2, 3], async (f) => ({
    ...(await importMessage(f)),
    reactions: [{ emoji: '👍', people: [0] }],
  })),
  writes('importMembers', [3, 4], async (f) => {
    const { people: accounts, seq } = await importMessage(f);
    return { place, members: accounts.map((account) => ({ account })), readSeq: seq, finish: true };
  }),
];
