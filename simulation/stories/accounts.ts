import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { AdminService } from '../../src/api/holdfast/v1/admin_pb.js';
import {
  ConversationKind,
  ConversationService,
  MemberRole,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { EncryptionService } from '../../src/api/holdfast/v1/encryption_pb.js';
import { MailService } from '../../src/api/holdfast/v1/mail_pb.js';
import { PasswordResetService } from '../../src/api/holdfast/v1/password_reset_pb.js';
import { SecurityService } from '../../src/api/holdfast/v1/security_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { appCode } from '../../test/testkit/external/authenticator-app.js';
import type { Person } from '../stage/person.js';
import { password, type Scenario, type Stage } from '../stage/stage.js';
import {
  emailedCodes,
  isSignedIn,
  logged,
  managedAccount,
  memberNames,
  trySignIn,
} from './account-checks.js';

const { changePassword, createAccount, deleteAccount, resetPassword } = AccountService.method;
const { createServiceInvitation, resetSecondFactor } = AdminService.method;
const { createEncryptedConversation, getEncryption, listInbox, putDevice, putIdentity, sendToInboxes } =
  EncryptionService.method;

const newPassword = 'another horse staple';

export const accountStories: readonly Scenario[] = [
  {
    name: 'sign-up',
    async play(stage) {
      await stage.start();
      const ann = await stage.withFaults(async () => {
        await stage.device().attempt(createAccount, { username: 'ann', password });
        const person = await stage.signIn('ann');
        // The sign-in log collects entries before it writes.
        await stage.wait(600);
        return person;
      });
      const { sessions } = await ann.call(SessionService.method.listSessions, {});
      stage.expect('no sign-in is logged twice', (await logged(stage, 'sign-in')) <= sessions.length, true);
      stage.expect(
        'the name belongs to the account',
        (await managedAccount(stage, 'ann'))?.account?.id,
        ann.accountId,
      );
    },
  },
  {
    name: 'workspace-invitation',
    async play(stage) {
      await stage.start();
      const ann = await stage.owner('ann');
      const channel = await stage.channel(ann);
      const { link: invitation } = await ann.call(createServiceInvitation, { maxUses: 1, groups: [channel] });
      const names = ['ben', 'cat'];
      await stage.withFaults(async () =>
        Promise.all(
          names.map(async (username, node) =>
            stage.device().through(node).attempt(createAccount, { username, password, invitation }),
          ),
        ),
      );
      await stage.eventually(
        'one person joins the channel',
        async () => (await memberNames(ann, channel)).length,
        2,
      );
      const accounts = await Promise.all(names.map(async (name) => managedAccount(stage, name)));
      stage.expect('the last use creates one account', accounts.filter(Boolean).length, 1);
    },
  },
  {
    name: 'password-change',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const earlier = await stage.signIn('ann');
      const later = await stage.withFaults(async () => {
        await ann.attempt(changePassword, { oldPassword: password, newPassword });
        return trySignIn(stage, 'ann', newPassword);
      });
      stage.expect(
        'only the other earlier session ends',
        await Promise.all([ann, earlier, later].map(isSignedIn)),
        [true, false, true],
      );
      stage.expect('the old password is refused', (await trySignIn(stage, 'ann', password)).token, '');
    },
  },
  {
    name: 'password-reset',
    async play(stage) {
      const ann = await startWithAddress(stage);
      await requestReset(stage);
      await stage.wait(1_000);
      const [code = ''] = emailedCodes(stage);
      await stage.withFaults(async () => stage.device().attempt(resetPassword, { code, newPassword }));
      await stage.eventually('a reset ends the sessions', async () => isSignedIn(ann), false);
      const { reason } = await stage.device().attempt(resetPassword, { code, newPassword: password });
      stage.expect('a link works once', reason, 'RESET_ENDED');
      stage.expect(
        'the new password works',
        await isSignedIn(await trySignIn(stage, 'ann', newPassword)),
        true,
      );
    },
  },
  {
    name: 'reset-email',
    async play(stage) {
      await startWithAddress(stage);
      await stage.withFaults(async () => {
        await requestReset(stage);
        await stage.wait(1_000);
      });
      stage.skip(60_000);
      await stage.eventually('the link is sent', () => emailedCodes(stage).length > 0, true);
      for (const code of emailedCodes(stage))
        stage.expect(
          'every link works',
          (await stage.device().attempt(resetPassword, { code, validateOnly: true })).reason,
          '',
        );
    },
  },
  {
    name: 'account-deletion',
    async play(stage) {
      await stage.start();
      const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
      const channel = await stage.channel(ann, ben);
      const { conversationId } = await ann.say(ben, 'Bye');
      await stage.withFaults(async () => ann.attempt(deleteAccount, { password }));
      await stage.eventually('the name is free', async () => managedAccount(stage, 'ann'), undefined);
      stage.expect('the session has ended', await isSignedIn(ann), false);
      const { members } = await ben.call(ConversationService.method.listMembers, { conversationId: channel });
      stage.expect(
        'the remaining member owns the channel',
        members.map(({ role }) => role),
        [MemberRole.OWNER],
      );
      const [message] = await ben.messages(conversationId);
      stage.expect(
        'messages stay, without their sender',
        [message?.text, message?.senderDeleted],
        ['Bye', true],
      );
    },
  },
  {
    name: 'session-revocation',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      const request = { username: 'ann', password, deviceName: 'Unknown', deviceId: crypto.randomUUID() };
      const other = stage.device(
        'ann',
        (await stage.device().call(SessionService.method.login, request)).token,
      );
      await stage.withFaults(async () => ann.call(SessionService.method.revokeOtherSessions, {}));
      stage.expect(
        'the other session ends on both nodes',
        await Promise.all([ann, other.through(0), other.through(1)].map(isSignedIn)),
        [true, false, false],
      );
    },
  },
  {
    name: 'two-factor-reset',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      await stage.withFaults(async () => {
        const { secret = '', setup = '' } =
          (await ann.call(SecurityService.method.startCodes, {})).setup ?? {};
        await ann.attempt(SecurityService.method.confirmCodes, { setup, code: appCode(secret, Date.now()) });
        stage.expect("the password isn't enough", (await trySignIn(stage, 'ann', password)).token, '');
        await stage.drain();
        await stage.operator.call(resetSecondFactor, { username: 'ann' });
      });
      const { resetTime } = await (await stage.signIn('ann')).call(SecurityService.method.getSecurity, {});
      stage.expect('the person learns of the reset', resetTime !== undefined, true);
    },
  },
  {
    name: 'encrypted-admission',
    async play(stage) {
      const { appendToRoster, getRoster, setEncryptionPolicy } = EncryptionService.method;
      await stage.start();
      const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
      await stage.operator.call(setEncryptionPolicy, { allowed: true });
      for (const person of [ann, ben]) await setUpKeys(person, 'first', '');
      const entry = { statement: 'members', signature: 'signed' };
      const { conversation } = await ann.call(createEncryptedConversation, { title: 'Ops', entry });
      const channel = { conversationId: conversation?.id ?? '' };
      const { membersVersion } = await ann.call(getRoster, channel);
      const admission = { entry: { ...entry, statement: 'ben' }, position: 1, usernames: ['ben'] };
      await stage.withFaults(async () =>
        ann.attempt(appendToRoster, { ...channel, ...admission, membersVersion }),
      );
      const { length, members } = await ben.call(getRoster, channel);
      stage.expect('one entry admits the newcomer', [length, members.length], [2, 2]);
    },
  },
  {
    name: 'encryption-keys',
    async play(stage) {
      await stage.start();
      const people = await Promise.all([stage.person('ann'), stage.person('ben')]);
      const [ann, ben] = people;
      await stage.operator.call(EncryptionService.method.setEncryptionPolicy, { allowed: true });
      for (const person of people) await setUpKeys(person, 'first', '');
      const inbox = 'laptop';
      await stage.withFaults(async () => {
        await setUpKeys(ann, 'second', 'first');
        const entry = { statement: 'members', signature: 'signed' };
        const { conversation } = await ann.call(createEncryptedConversation, {
          title: 'Ops',
          usernames: ['ben'],
          entry,
        });
        const items = people.map(({ accountId }) => ({ accountId, inbox, content: 'key' }));
        await ann.call(sendToInboxes, { conversationId: conversation?.id ?? '', items });
      });
      const { identityId, replaced } = await ann.call(getEncryption, {});
      stage.expect('the replaced identity is kept once', [identityId, replaced.length], ['second', 1]);
      stage.expect('the replacement is logged', (await logged(stage, 'encryption.replace')) > 0, true);
      const { conversations } = await ben.call(ConversationService.method.listConversations, {
        kinds: [ConversationKind.GROUP],
      });
      stage.expect('there is one encrypted channel', conversations.length, 1);
      for (const person of people)
        stage.expect(
          'every device gets the key',
          (await person.call(listInbox, { inbox })).items[0]?.content,
          'key',
        );
    },
  },
];

async function startWithAddress(stage: Stage): Promise<Person> {
  await stage.start();
  const ann = await stage.person('ann');
  await ann.call(MailService.method.setMail, { address: 'ann@example.org' });
  const code = stage.providers.emails[0]?.subject.replaceAll(/\D/g, '') ?? '';
  await ann.call(MailService.method.confirmMail, { code });
  return ann;
}

async function requestReset(stage: Stage): Promise<void> {
  await stage.device().call(PasswordResetService.method.requestPasswordReset, { account: 'ann' });
}

/** The server can't read keys, so made-up ones are enough. */
export async function setUpKeys(
  person: Person,
  identityId: string,
  previousIdentityId: string,
): Promise<void> {
  const device = { deviceId: 'laptop', keys: '{}', fallbackKey: '{}' };
  const dehydrated = { device: { ...device, deviceId: identityId }, data: '{}' };
  await person.call(putIdentity, {
    identityId,
    previousIdentityId,
    identity: '{}',
    secrets: '{}',
    keyProof: identityId,
    dehydrated,
  });
  await person.call(putDevice, { device, keyProof: identityId });
}
