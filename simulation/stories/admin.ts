import { MaintenanceService } from '../../src/api/holdfast/internal/v1/maintenance_pb.js';
import { SecretService } from '../../src/api/holdfast/internal/v1/secret_pb.js';
import { AccountState, AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import {
  ConversationKind,
  ConversationService,
  GroupJoin,
  MemberRole,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { EmailInvitationService, InviteeState } from '../../src/api/holdfast/v1/email_invitation_pb.js';
import { MailService } from '../../src/api/holdfast/v1/mail_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ScimService } from '../../src/api/holdfast/v1/scim_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { moderationTables } from '../../src/features/workspace/moderation/tables.js';
import { targetOf, type Person } from '../stage/person.js';
import { password, type Scenario, type Stage } from '../stage/stage.js';
import {
  emailedCodes,
  isSignedIn,
  logged,
  managedAccount,
  memberNames,
  trySignIn,
} from './account-checks.js';

const admin = AdminService.method;
const { createGroup, createInvitation, getConversation, joinGroup, listReports } = ConversationService.method;
const { acceptEmailInvitation, getEmailInvitation, inviteByEmail, listInvitees } =
  EmailInvitationService.method;

const day = 86_400_000;
const username = 'ben';
const address = 'cat@example.org';

export const adminStories: readonly Scenario[] = [
  {
    name: 'account-preparation',
    async play(stage) {
      await stage.start();
      const { operator } = stage;
      await stage.withFaults(async () => {
        await operator.attempt(admin.addAccount, { username });
        await operator.call(admin.setServiceRole, { username, role: ServiceRole.GUEST });
      });
      stage.expect(
        'the account has its role',
        (await managedAccount(stage, username))?.role,
        ServiceRole.GUEST,
      );
      stage.expect(
        'each step is logged once',
        [await logged(stage, 'account.create'), await logged(stage, 'account.role')],
        [1, 1],
      );
    },
  },
  {
    name: 'admin-creation',
    async play(stage) {
      await stage.start();
      const wanted = { username, displayName: 'Ben Lee', role: ServiceRole.ADMINISTRATOR };
      await stage.withFaults(async () => stage.operator.attempt(admin.addAccount, wanted));
      const account = await managedAccount(stage, username);
      stage.expect('the account has its role', account?.role, wanted.role);
    },
  },
  {
    name: 'on-call-token',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      await stage.withFaults(async () => ann.call(SessionService.method.createOnCallToken, { name: 'ci' }));
      stage.expect('the token is logged', (await logged(stage, 'on-call-token.create')) > 0, true);
    },
  },
  {
    name: 'account-disabling',
    async play(stage) {
      const { ann, ben, conversationId } = await startWithChannel(stage);
      const { operator } = stage;
      await stage.withFaults(async () => operator.call(admin.disableAccount, { username }));
      stage.expect(
        'a disabled person is locked out',
        [await isSignedIn(ben), (await trySignIn(stage, username, password)).token],
        [false, ''],
      );
      const { conversation } = await ann.call(getConversation, { target: targetOf(conversationId) });
      stage.expect('the channel has a new owner', conversation?.role, MemberRole.OWNER);
      await stage.withFaults(async () => operator.call(admin.enableAccount, { username }));
      stage.expect(
        'only a new session works',
        [await isSignedIn(ben), await isSignedIn(await stage.signIn(username))],
        [false, true],
      );
    },
  },
  {
    name: 'account-silencing',
    async play(stage) {
      const { ben, conversationId } = await startWithChannel(stage);
      const [later] = await stage.withFaults(async () =>
        Promise.all([
          stage.signIn(username),
          stage.operator.through(1).call(admin.silenceAccount, { username, silenced: true }),
        ]),
      );
      const request = {
        target: targetOf(conversationId),
        text: 'Spam',
        clientMessageId: crypto.randomUUID(),
      };
      for (const device of [ben, later])
        stage.expect(
          'no session can send',
          (await device.attempt(MessageService.method.sendMessage, request)).reason,
          'SILENCED',
        );
    },
  },
  {
    name: 'account-removal',
    async play(stage) {
      const { ann, ben, conversationId } = await startWithChannel(stage);
      await ben.say(conversationId, 'Spam');
      const { operator } = stage;
      await stage.withFaults(async () => {
        await operator.attempt(admin.removeAccount, { username, eraseMessages: true });
        stage.expect(
          'the name is reserved',
          (await managedAccount(stage, username))?.state,
          AccountState.RESERVED,
        );
        await operator.attempt(admin.releaseUsername, { username });
      });
      stage.expect(
        'the messages are erased',
        (await ann.messages(conversationId)).filter(({ text }) => text !== ''),
        [],
      );
      const { conversations } = await (
        await stage.person(username)
      ).call(ConversationService.method.listConversations, { kinds: [ConversationKind.GROUP] });
      stage.expect("the name's next holder inherits nothing", conversations, []);
    },
  },
  {
    name: 'channel-administration',
    async play(stage) {
      await stage.start();
      const [ann, ben] = await Promise.all([stage.person('ann'), stage.person(username)]);
      await ben.call(createGroup, {
        title: 'Ops',
        handle: 'ops',
        join: GroupJoin.OPEN,
        clientGroupId: crypto.randomUUID(),
      });
      const { operator } = stage;
      await operator.call(admin.disableAccount, { username });
      const group = { case: 'handle', value: 'ops' } as const;
      await stage.withFaults(async () => {
        await operator.call(admin.assignGroupOwner, { group, username: 'ann' });
        await operator.call(admin.setGroupPreview, { group, preview: true });
        await operator.call(admin.archiveGroup, { group, readOnly: true });
      });
      const { conversation } = await ann.call(getConversation, { target: group });
      stage.expect(
        'the channel has an owner and is archived',
        [conversation?.role, conversation?.readOnly],
        [MemberRole.OWNER, true],
      );
      for (const action of ['group.owner', 'group.preview-on', 'group.archive'] as const)
        stage.expect('every change is logged', (await logged(stage, action)) > 0, true);
    },
  },
  {
    name: 'moderation',
    jobs: ['report_pruning'],
    async play(stage) {
      const { ann, ben, conversationId } = await startWithChannel(stage);
      const { seq } = await ben.say(conversationId, 'Spam');
      const { operator } = stage;
      const counts = async (): Promise<number[]> => [
        (await operator.call(admin.listServiceReports, {})).reports.length,
        (await ben.call(listReports, { conversationId })).reports.flatMap(({ reports }) => reports).length,
      ];
      await stage.withFaults(async () => {
        await ann.call(MessageService.method.reportMessage, { conversationId, seq, reason: 'Spam' });
        stage.expect('admins and moderators get one report', await counts(), [1, 1]);
        await operator.call(admin.eraseMessages, { conversationId, seqs: [seq] });
        stage.skip(30_000);
        await stage.wait(200);
      });
      stage.expect('the reports go with the message', await counts(), [0, 0]);
      stage.expect('the deletion is logged', (await logged(stage, 'message.delete')) > 0, true);
      stage.skip(30_000);
      const { key } = moderationTables.report.at(conversationId, Number(seq));
      await stage.eventually(
        "the report's reason is erased",
        () => stage.cluster.environment.data.get(key),
        undefined,
      );
    },
  },
  {
    name: 'email-invitation',
    jobs: ['invitations'],
    async play(stage) {
      await stage.start();
      await stage.withFaults(async () => invite(stage, stage.operator));
      // An attempt without a result is repeated.
      stage.skip(300_000);
      await stage.eventually(
        'the invitation is sent',
        async () => (await stage.operator.call(listInvitees, {})).invitees[0]?.state,
        InviteeState.SENT,
      );
      const { reason } = await stage
        .device()
        .attempt(getEmailInvitation, { code: emailedCodes(stage).at(-1) ?? '' });
      stage.expect('the latest link works', reason, '');
    },
  },
  {
    name: 'email-invitation-acceptance',
    async play(stage) {
      await stage.start();
      const ann = await stage.owner('ann');
      const channel = await stage.channel(ann);
      await invite(stage, ann, [channel]);
      const [code = ''] = emailedCodes(stage);
      await stage.withFaults(async () =>
        stage.device().attempt(acceptEmailInvitation, { code, username: 'cat', password }),
      );
      await stage.eventually('the person joins the channel', async () => memberNames(ann, channel), [
        'ann',
        'cat',
      ]);
      const cat = await stage.signIn('cat');
      await stage.eventually(
        'the address is verified',
        async () => (await cat.call(MailService.method.getMail, {})).mail?.address,
        address,
      );
      const { reason } = await stage
        .device()
        .attempt(acceptEmailInvitation, { code, username: 'dan', password });
      stage.expect('a link works once', reason, 'EMAIL_INVITATION_ENDED');
    },
  },
  {
    name: 'admin-pruning',
    jobs: ['audit_log_pruning', 'invitation_pruning'],
    async play(stage) {
      await stage.start();
      const { operator } = stage;
      await stage.person(username);
      await invite(stage, operator);
      await stage.withFaults(async () => {
        stage.skip(366 * day);
        await operator.call(inviteByEmail, { people: [{ address: 'dan@example.org' }] });
        await stage.wait(200);
      });
      stage.skip(day);
      await stage.wait(500);
      const { entries } = await operator.call(admin.listAuditLog, {});
      stage.expect(
        'only recent entries stay',
        new Set(entries.map(({ subject }) => subject)),
        new Set(['dan@example.org']),
      );
      const { invitees } = await operator.call(listInvitees, {});
      stage.expect(
        'only recent invitations stay',
        invitees.map(({ person }) => person?.address),
        ['dan@example.org'],
      );
    },
  },
  {
    name: 'secret-rotation',
    async play(stage) {
      const { ann, ben, conversationId } = await startWithChannel(stage);
      const { operator } = stage;
      const { invitation } = await ben.call(createInvitation, { conversationId });
      await stage.enablePush(ann);
      await operator.call(ScimService.method.createScimToken, {});
      await invite(stage, operator);
      await stage.withFaults(async () =>
        operator.call(SecretService.method.rotateSecrets, { endSessions: true }),
      );
      stage.expect('all sessions end', await Promise.all([ann, ben].map(isSignedIn)), [false, false]);
      const dan = await stage.person('dan');
      const outcomes = [
        await dan.attempt(joinGroup, { target: { case: 'invitation', value: invitation?.code ?? '' } }),
        await dan.attempt(getEmailInvitation, { code: emailedCodes(stage)[0] ?? '' }),
      ];
      stage.expect(
        'all invitations end',
        outcomes.map(({ reason }) => reason),
        ['INVITATION_ENDED', 'EMAIL_INVITATION_ENDED'],
      );
      stage.expect(
        'the SCIM token is revoked',
        (await operator.call(ScimService.method.getScimStatus, {})).tokenTime,
        undefined,
      );
    },
  },
  {
    name: 'node-maintenance',
    async play(stage) {
      await stage.start();
      const { listMaintenance, setMaintenance } = MaintenanceService.method;
      const { response } = await stage.withFaults(async () =>
        stage.operator.once(setMaintenance, { seconds: 600 }),
      );
      const { windows } = await stage.operator.call(listMaintenance, {});
      if (response) stage.expect('the node is under maintenance', windows.length, 1);
      stage.expect(
        'every window is logged',
        (await logged(stage, 'maintenance.begin')) >= windows.length,
        true,
      );
    },
  },
];

/** Ben owns the channel. */
async function startWithChannel(stage: Stage): Promise<{ ann: Person; ben: Person; conversationId: string }> {
  await stage.start();
  const [ann, ben] = await Promise.all([stage.person('ann'), stage.person(username)]);
  return { ann, ben, conversationId: await stage.channel(ben, ann) };
}

/** Without a fault, the email has been sent when this returns. */
async function invite(stage: Stage, inviter: Person, groups: string[] = []): Promise<void> {
  await inviter.through(0).call(inviteByEmail, { people: [{ address }], groups });
  await stage.wait(1_000);
}
