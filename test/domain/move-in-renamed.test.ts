// People who have another username in a later export of Mattermost.
import { expect, it } from 'vitest';
import type { Chat } from '../../src/features/create-chat.js';
import {
  claim,
  epoch,
  folderOf,
  mattermostExport,
  move,
  printed,
  seenBy,
  total,
} from '../testkit/data/imports.js';
import { operator, startService } from '../testkit/domain/admin.js';

/** `name` has begun a thread in a private channel, a chat of three and a direct conversation, and replied in each. */
async function exportWith(
  name: string,
  replies: number,
  email = 'a@example.com',
  ...others: readonly object[]
): Promise<string> {
  const post = (i: number) => ({ user: name, message: `m${i}`, create_at: (epoch + i) * 1_000 });
  const thread = {
    ...post(0),
    reactions: [{ user: name, emoji_name: 'tada' }],
    replies: Array.from({ length: replies }, (_, i) => post(i + 1)),
  };
  const teams = [{ name: 'crew', channels: [{ name: 'deck' }] }];
  const people = [{ username: name, email }, { username: 'jon' }, { username: 'kim' }, ...others];
  return folderOf(
    mattermostExport({
      channel: [{ team: 'crew', name: 'deck', type: 'P' }],
      user: people.map((one) => ({ ...one, teams })),
      post: [{ ...thread, team: 'crew', channel: 'deck' }],
      direct_post: [['jon'], ['jon', 'kim']].map((rest) => ({ ...thread, channel_members: [name, ...rest] })),
    }),
  );
}

async function expectOnce(chat: Chat, username: string, replies: number): Promise<void> {
  const seen = Object.values(await seenBy(chat, await claim(chat, username)));
  const lines = Array.from({ length: replies + 1 }, (_, i) => `${username}: m${i}`);
  expect(seen.map((one) => one.lines)).toEqual([lines, lines, lines]);
  for (const { messages } of seen) {
    expect(messages[0]?.reactions).toMatchObject([{ count: 1 }]);
    expect(messages.at(-1)?.threadSeq).toBe(messages[0]?.seq);
  }
  await expect(chat.accounts.get('zoe')).rejects.toMatchObject({ reason: 'ACCOUNT_NOT_FOUND' });
}

it.each(['ann', 'ann-mattermost'])(
  'knows %s by the mail address, through any number of renames',
  async (username) => {
    const { chat, join } = (await startService()).first;
    if (username !== 'ann') await join('ann');
    await join('lea');
    await move(chat, await exportWith('ann', 1), { separate: ['*'] });
    for (const [i, name] of ['zoe', 'zoe', 'lea'].entries()) {
      const path = await exportWith(name, 2 + i);
      for (const dryRun of [true, false]) {
        const report = await move(chat, path, { dryRun });
        expect(total(report, 'messages', 'added')).toBe(3);
        expect(printed(report)).toContain(
          `since the last import, and matched to their existing accounts: ${name} as ${username}.`,
        );
      }
    }
    await move(chat, await exportWith('ann', 5));
    await expectOnce(chat, username, 5);
  },
);

it.each([{ same: ['zoe=ann'] }, { renamed: ['ann=zoe'] }])(
  'takes and remembers %j without an address',
  async (options) => {
    const { chat } = (await startService()).first;
    await move(chat, await exportWith('ann', 1, ''));
    await move(chat, await exportWith('zoe', 2, ''), options);
    await move(chat, await exportWith('zoe', 3, ''));
    await expectOnce(chat, 'ann', 3);
  },
);

it('asks for the former name if the account does not tell it', async () => {
  const { chat, join } = (await startService()).first;
  await join('boss');
  await move(chat, await exportWith('ann', 1), { same: ['ann=boss'] });
  const path = await exportWith('zoe', 2);
  await expect(move(chat, path, { same: ['zoe=boss'] })).rejects.toThrow('--renamed OLD=zoe');
  await expect(move(chat, path, { renamed: ['an=zoe'] })).rejects.toThrow(
    'an, given in --renamed, was not part of any earlier import',
  );
  await expect(move(chat, path, { renamed: ['jon=zoe'] })).rejects.toThrow('is still in the export');
  await expect(move(chat, path, { renamed: ['ann=jon'], separate: ['zoe'] })).rejects.toThrow(
    'cannot be changed',
  );
  await move(chat, path, { renamed: ['ann=zoe'] });
  await expect(move(chat, path)).rejects.toThrow('--renamed OLD=zoe');
  await expectOnce(chat, 'boss', 2);
});

it('does not bring a deleted account back under a new name', async () => {
  const { chat } = (await startService()).first;
  await move(chat, await exportWith('ann', 1));
  await chat.administration.delete(operator, { username: 'ann', freeName: true });
  const path = await exportWith('zoe', 2);
  await expect(move(chat, path)).rejects.toThrow('a deleted account');
  expect(total(await move(chat, path, { renamed: ['ann=zoe'] }), 'messages', 'added')).toBe(0);
});

it('gives no account to somebody who has only taken over its address', async () => {
  const { chat } = (await startService()).first;
  await move(chat, await exportWith('ann', 1));
  const [alone, both] = [
    await exportWith('zoe', 1),
    await exportWith('zoe', 1, undefined, { username: 'ann' }),
  ];
  for (const { people } of [
    await move(chat, alone, { dryRun: true, separate: ['zoe'] }),
    await move(chat, alone, { dryRun: true, source: 'two' }),
    await move(chat, both, { dryRun: true }),
  ])
    expect(people[0]?.outcome).toMatchObject({ state: 'new', username: 'zoe' });
});

it('asks if nothing but the address speaks for a rename', async () => {
  const { chat } = (await startService()).first;
  await move(chat, await exportWith('ann', 1));
  const path = await exportWith('lea', 1, '', { username: 'zoe', email: 'a@example.com' });
  for (const separate of [[], ['*']])
    await expect(move(chat, path, { separate })).rejects.toThrow(/--renamed ann=zoe.*--separate zoe/);
  await expectOnce(chat, 'ann', 1);
});

it('gives a newcomer with the old address of a renamed person another account', async () => {
  const { chat } = (await startService()).first;
  await move(chat, await exportWith('ann', 1));
  const path = await exportWith('zoe', 1, 'z@example.com', { username: 'lea', email: 'a@example.com' });
  const { people } = await move(chat, path, { renamed: ['ann=zoe'] });
  expect(people.map(({ outcome }) => outcome.username)).toEqual(['ann', 'jon', 'kim', 'lea']);
});

it('finds the first name if --renamed gives the second', async () => {
  const { chat } = (await startService()).first;
  for (const name of ['ann', 'zoe']) await move(chat, await exportWith(name, 1));
  await move(chat, await exportWith('lea', 2), { renamed: ['zoe=lea'] });
  await expectOnce(chat, 'ann', 2);
});

it('asks for the former name of an account that was deleted after the rename', async () => {
  const { chat } = (await startService()).first;
  for (const name of ['ann', 'zoe']) await move(chat, await exportWith(name, 1));
  await chat.administration.delete(operator, { username: 'ann', freeName: true });
  const path = await exportWith('zoe', 1);
  await expect(move(chat, path)).rejects.toThrow('--renamed OLD=zoe');
  const { conversations } = await move(chat, path, { renamed: ['ann=zoe'] });
  expect(conversations.filter(({ result }) => result === 'added')).toEqual([]);
});

it('finds messages that are stored under two former names', async () => {
  const { chat } = (await startService()).first;
  await move(chat, await exportWith('ann', 1));
  // While ann is in the export, zoe's messages are stored under zoe.
  await move(chat, await exportWith('zoe', 2, undefined, { username: 'ann' }), { same: ['zoe=ann'] });
  const path = await exportWith('lea', 3);
  await expect(move(chat, path)).rejects.toThrow('--renamed OLD=lea for each');
  expect(total(await move(chat, path, { renamed: ['ann=lea', 'zoe=lea'] }), 'messages', 'added')).toBe(3);
});
