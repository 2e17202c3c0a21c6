// An account is deleted on another node before each commit of a request in turn.
import { describe, expect, it } from 'vitest';
import type { Caller } from '../../../src/chat/context/types.js';
import { noEntry } from '../../../src/chat/membership/conversation-entries.js';
import { partitions } from '../../../src/chat/tables/partitions.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { BotUse } from '../../../src/features/integrations/bots/accounts/bot-use.js';
import { botEventTables } from '../../../src/features/integrations/bots/event-queue/bot-event-tables.js';
import { botTables } from '../../../src/features/integrations/bots/tables.js';
import { changeEntry } from '../../../src/features/integrations/imports/existing-profile.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { hour } from '../../testkit/domain/bots.js';
import { setUpEncryption } from '../../testkit/domain/encryption.js';
import { uploadTo } from '../../testkit/domain/files.js';
import { groupOf } from '../../testkit/domain/group-requests.js';
import { atEachCommit, startRaces, type Races } from '../../testkit/domain/races.js';
import { login, password, say } from '../../testkit/domain/test-chat.js';
import { appCode } from '../../testkit/external/authenticator-app.js';

type Request = (world: Races) => Promise<() => Promise<unknown>> | (() => Promise<unknown>);

const ofPeople: Record<string, Request> = {
  'a sign-in':
    ({ slow }) =>
    async () =>
      login(slow, 'ben'),
  'the first step of a sign-in': async ({ chat, slow, clock, ben }) => {
    const { secret, setup } = await chat.secondFactors.startCodes(ben, '');
    await chat.secondFactors.confirmCodes(ben, { setup, code: appCode(secret, clock.now) });
    return async () => login(slow, 'ben');
  },
  'a wrong password':
    ({ slow }) =>
    async () =>
      slow.sessions.login({ username: 'ben', password: 'a wrong guess', deviceName: '' }),
  'a new password':
    ({ slow, ben }) =>
    async () =>
      slow.accounts.changePassword(ben, { oldPassword: password, newPassword: 'another one' }),
  'a first message':
    ({ slow, ben }) =>
    async () =>
      say(slow, ben, 'ann', 'Hello'),
  'an urgent message':
    ({ slow, ben, id }) =>
    async () =>
      slow.messages.send(ben, {
        target: { conversationId: id },
        text: 'Fire @ann',
        content: { type: 'urgent', mode: 'any' },
        clientMessageId: 'a',
        knownSeq: undefined,
      }),
  'a new channel':
    ({ slow, ben }) =>
    async () =>
      slow.groups.create(ben, groupOf()),
  'a draft':
    ({ slow, ben, id }) =>
    async () =>
      slow.drafts.save(ben, { conversationId: id, text: 'Hm', knownVersion: 0 }),
  'a folder':
    ({ slow, ben }) =>
    async () =>
      slow.folders.create(ben, 'Work'),
  'an upload':
    ({ slow, ben }) =>
    async () =>
      uploadTo(slow, ben),
  'a scheduled message':
    ({ slow, clock, ben }) =>
    async () =>
      slow.scheduled.schedule(ben, {
        id: 'a',
        target: { username: 'ann' },
        text: 'Later',
        sendTime: clock.now + hour,
      }),
  'encryption keys':
    ({ slow, ben }) =>
    async () =>
      setUpEncryption(slow, ben),
  'an imported conversation':
    ({ slowContext, ben: { accountId } }) =>
    async () =>
      changeEntry(
        slowContext.store,
        { accountId, username: 'ben' },
        tables.entry.at(accountId, 'A'.repeat(22)),
        noEntry,
      ),
};

async function remove({ chat }: Races, username: string): Promise<void> {
  await chat.administration.delete(operator, { username, freeName: true });
}

describe('a deleted account keeps no row of', () => {
  it.each(Object.entries(ofPeople))('%s', async (_, prepare) => {
    await atEachCommit(async (world, race) => {
      if (await race(await prepare(world), async () => remove(world, 'ben')))
        expect(await world.store.count(partitions.user.of(world.ben.accountId))).toBe(0);
    });
  });
});

describe('a deleted bot keeps no row of', () => {
  it.each<[string, { has(key: Uint8Array): boolean }, (world: Races, bot: Caller) => Promise<unknown>]>([
    [
      'a new token',
      tables.session,
      async ({ slow, ann, id }) =>
        slow.bots.createToken(ann, { conversationId: id, name: 'ci', scope: 'post', label: '' }),
    ],
    [
      "a token's creator",
      botTables.maker,
      async ({ slow, ann, id }) =>
        slow.bots.createToken(ann, { conversationId: id, name: 'ci', scope: 'post', label: '' }),
    ],
    ['its queue of events', botEventTables.queue, async ({ slow }, bot) => slow.botEvents.queue(bot).start()],
    ['its last read', botTables.lastRead, async ({ slow, id }, bot) => slow.botReads.note(bot, id)],
    [
      'its last use',
      botTables.lastUse,
      async ({ slowContext, whenHeld }, bot) => {
        new BotUse(slowContext).note(bot.accountId);
        await whenHeld();
      },
    ],
  ])('%s', async (_, table, request) => {
    const world = await startRaces();
    const { caller } = await world.addBot('ci', 'write');
    await world.race(
      table,
      async () => request(world, caller),
      async () => remove(world, 'ci[bot]'),
    );
    expect(await world.store.count(partitions.user.of(caller.accountId))).toBe(0);
  });
});

it.each([
  ['closes the account', 0],
  ['frees the name', 1],
])(
  "a deletion that another node has completed leaves the name's next owner alone when it %s",
  async (_, before) => {
    const { chat, slow, ben, join, race } = await startRaces();
    await race(
      tables.account,
      async () => slow.accounts.delete(ben, { password }),
      ...Array<undefined>(before),
      async () => {
        await chat.accounts.delete(ben, { password });
        await join('ben');
      },
    );
    expect(await reasonOf(login(chat, 'ben'))).toBe('none');
  },
);
