// Two requests about the same thing. The rival completes on another node before each commit of the slow one in turn.
import { expect, it } from 'vitest';
import { partitions } from '../../../src/chat/tables/partitions.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour } from '../../testkit/domain/bots.js';
import { keyProof, setUpEncryption } from '../../testkit/domain/encryption.js';
import { inChunks } from '../../testkit/domain/files.js';
import { incidentCalls } from '../../testkit/domain/incidents.js';
import { person } from '../../testkit/domain/invitations.js';
import { atEachCommit, type Races } from '../../testkit/domain/races.js';
import { login, password } from '../../testkit/domain/test-chat.js';

type Request = (node: Chat) => Promise<unknown>;
/** `look`: what people see afterward, given the slow request's refusal. It must match `expected`. */
type Pair = readonly [slow: Request, rival: Request, look: (reason: string) => unknown, expected: unknown];

const ofAccounts: Record<string, (world: Races) => Pair | Promise<Pair>> = {
  'one name gets one account': ({ chat }) => {
    const create =
      (secret: string): Request =>
      async (node) =>
        node.accounts.create({ username: 'cat', password: secret });
    return [create('another one'), create(password), async () => reasonOf(login(chat, 'cat')), 'none'];
  },
  "a new status doesn't undo a new role": ({ chat, ben }) => [
    async (node) => node.profiles.set(ben, { status: 'Away' }),
    async (node) => node.administration.setRole(operator, { username: 'ben', role: 'guest' }),
    async () => login(chat, 'ben'),
    { guest: true },
  ],
  "a privacy setting doesn't undo a new status": ({ chat, ben }) => [
    async (node) => node.live.setPrivacy(ben, { hideTyping: true }),
    async (node) => node.profiles.set(ben, { status: 'Away' }),
    async () => chat.profiles.get([ben.accountId]),
    [{ status: 'Away' }],
  ],
  "a new role doesn't undo a new status": ({ chat, ben }) => [
    async (node) => node.administration.setRole(operator, { username: 'ben', role: 'guest' }),
    async (node) => node.profiles.set(ben, { status: 'Away' }),
    async () => chat.profiles.get([ben.accountId]),
    [{ status: 'Away' }],
  ],
  "renaming a session doesn't bring it back": ({ chat, ben }) => [
    async (node) =>
      node.sessions.update(ben, { sessionId: ben.sessionId, deviceName: 'Phone', confirm: false }),
    async (node) => node.sessions.logout(ben),
    async () => chat.sessions.list(ben),
    [],
  ],
  "silencing doesn't bring a session back": ({ chat, ben }) => [
    async (node) => node.administration.silence(operator, { username: 'ben', silenced: true }),
    async (node) => node.sessions.logout(ben),
    async () => chat.sessions.list(ben),
    [],
  ],
  'ending all sessions also ends a new on-call token': ({ chat, ben }) => [
    async (node) => node.onCall.tokens.create(ben, 'Phone'),
    async (node) => node.administration.endSessions(operator, { username: 'ben' }),
    async () => chat.sessions.list(ben),
    [],
  ],
  "deleting a member doesn't bring back a deleted team": async ({ chat }) => {
    await chat.teams.create(operator, { name: 'sre', usernames: ['ann', 'ben'] });
    return [
      async (node) => node.administration.delete(operator, { username: 'ben', freeName: true }),
      async (node) => node.teams.delete(operator, 'sre'),
      async () => chat.teams.list('operator'),
      [],
    ];
  },
  "a device's mark advances once": async ({ chat, ann }) => {
    await setUpEncryption(chat, ann);
    const advance =
      (mark: string): Request =>
      async (node) =>
        node.deviceMemory.advance(ann, [], mark);
    return [advance('late'), advance('first'), async () => chat.encryptionKeys.own(ann), { mark: 'first' }];
  },
  'a dehydrated device is not replaced with a key in its inbox': async ({ chat, ann }) => {
    await setUpEncryption(chat, ann);
    const inbox = (await chat.encryptionKeys.own(ann)).dehydrated?.deviceId ?? '';
    const dehydrated = { device: { deviceId: 'next', keys: '{}', fallbackKey: '{}' }, data: '{}' };
    return [
      async (node) =>
        node.encryptionKeys.putDehydrated(ann, {
          keyProof,
          dehydrated,
          previousDeviceId: inbox,
          lastItemId: '',
        }),
      async (node) => node.inboxes.send(ann, '', [{ accountId: ann.accountId, inbox, content: 'a key' }]),
      async () => (await chat.inboxes.list(ann, inbox, '')).items,
      [{ content: 'a key' }],
    ];
  },
  "sending an invitation doesn't undo its revocation": async ({ chat }) => {
    await chat.emailInvitations.invite(operator, { people: [person('cat@x.org')] });
    const list = async () => (await chat.emailInvitations.list(operator, {})).items;
    const id = (await list())[0]?.id ?? '';
    return [
      async (node) => node.invitationSender.round(),
      async (node) => node.emailInvitations.revoke(operator, id),
      list,
      [],
    ];
  },
};

const ofMessaging: typeof ofAccounts = {
  'both keywords are added': ({ chat, ann }) => {
    const add =
      (word: string): Request =>
      async (node) =>
        node.keywords.update(ann, { add: [word] });
    return [add('fire'), add('smoke'), async () => chat.keywords.update(ann, {}), { length: 2 }];
  },
  'both people can break through quiet hours': async ({ chat, ann, join }) => {
    await join('cat');
    const add =
      (name: string): Request =>
      async (node) =>
        node.quiet.update(ann, { addPeople: [name] });
    return [add('ben'), add('cat'), async () => chat.quiet.get(ann), { people: { length: 2 } }];
  },
  "a due reminder doesn't undo its removal": async ({ chat, clock, ann }) => {
    await chat.reminders.setText(ann, { id: 'a', text: 'Lunch', remindTime: clock.now + hour });
    clock.now += hour;
    return [
      async (node) => node.reminderJob.round(),
      async (node) => node.reminders.remove(ann, { id: 'a' }),
      async () => chat.reminders.listTexts(ann),
      [],
    ];
  },
  "an email setting doesn't bring back a removed address": async ({ chat, ann, confirmAddress }) => {
    await confirmAddress(ann, 'ann@x.org');
    return [
      async (node) => node.mail.set(ann, { address: 'ann@x.org', withText: true, language: 'en' }),
      async (node) => node.mail.remove(ann),
      async () => chat.mail.state(ann),
      { address: '' },
    ];
  },
  "a wrong code doesn't bring back an earlier address": async ({ chat, ann }) => {
    const set =
      (address: string): Request =>
      async (node) =>
        node.mail.set(ann, { address, withText: false, language: 'en' });
    await set('typo@x.org')(chat);
    return [
      async (node) => node.mail.confirm(ann, 'wrong'),
      set('ann@x.org'),
      async () => chat.mail.state(ann),
      { unconfirmed: 'ann@x.org' },
    ];
  },
  "an upload doesn't bring back its deleted file": async ({ chat, store, ann }) => {
    const { id: fileId } = await chat.files.create(ann, {
      name: 'a.bin',
      size: 3,
      clientFileId: 'a',
      keepDetails: false,
    });
    return [
      async (node) => node.files.upload(ann, { fileId, offset: 0 }, inChunks(Buffer.from('abc'))),
      async (node) => node.files.delete(ann, fileId),
      async () => store.count(partitions.file.of(fileId)),
      0,
    ];
  },
  'a repeated upload keeps its file complete': ({ chat, ann }) => {
    const request = { name: 'a.bin', size: 3, clientFileId: 'a', keepDetails: false };
    const upload: Request = async (node) =>
      node.files.upload(
        ann,
        { fileId: (await node.files.create(ann, request)).id, offset: 0 },
        inChunks(Buffer.from('abc')),
      );
    const look = async () =>
      reasonOf(chat.files.open(ann, { fileId: (await chat.files.create(ann, request)).id }));
    return [async (node) => node.files.create(ann, request), upload, look, 'none'];
  },
  'one command gets one hook': async ({ ann, addBot }) => {
    const { named } = await addBot('ci');
    const create: Request = async (node) => node.bots.createHook(ann, { ...named, ...hook });
    return [create, create, (reason) => reason, 'HOOK_COMMAND_TAKEN'];
  },
  "resuming a hook doesn't undo its deletion": async ({ chat, ann, id, addBot }) => {
    await chat.bots.createHook(ann, { ...(await addBot('ci')).named, ...hook });
    const target = { conversationId: id, hookId: '/ship' };
    return [
      async (node) => node.bots.resumeHook(ann, target),
      async (node) => node.bots.deleteHook(ann, target),
      async () => chat.bots.list(ann, id),
      [{ hooks: [] }],
    ];
  },
};

const ofPaging: typeof ofAccounts = {
  'one name gets one monitor': ({ chat, ann, id: conversationId }) => {
    const create: Request = async (node) =>
      node.heartbeats.create(ann, { conversationId, name: 'backup', periodSeconds: 60, graceSeconds: 60 });
    return [create, create, async () => chat.heartbeats.list(ann), { length: 1 }];
  },
  "both of an incident's changes apply": async ({ chat, ann }) => {
    const { id } = await incidentCalls(chat).declare(ann);
    return [
      async (node) => incidentCalls(node).change(ann, id, { severity: 'critical' }),
      async (node) => incidentCalls(node).change(ann, id, { status: 'monitoring' }),
      async () => chat.incidents.get(ann, id),
      { severity: 'critical', status: 'monitoring' },
    ];
  },
  "starting a drill doesn't bring back its canceled schedule": async ({ chat, clock }) => {
    await chat.drills.admin.setSchedule(operator, { to: ['ben'], nextTime: clock.now + 1, intervalDays: 1 });
    clock.now += 1;
    return [
      async (node) => node.drills.sender.round(),
      async (node) => node.drills.admin.setSchedule(operator, undefined),
      async () => (await chat.drills.admin.list(operator)).schedule ?? 'none',
      'none',
    ];
  },
};

const hook = { url: 'http://127.0.0.1/', events: [], command: 'ship', withBots: false };

it.each(Object.entries({ ...ofAccounts, ...ofMessaging, ...ofPaging }))('%s', async (_, prepare) => {
  await atEachCommit(async (world, race) => {
    const [slow, rival, look, expected] = await prepare(world);
    const reason = await race(
      async () => slow(world.slow),
      async () => rival(world.chat),
    );
    if (reason !== undefined) expect({ seen: await look(reason) }).toMatchObject({ seen: expected });
  });
});
