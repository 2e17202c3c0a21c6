import { expect, it } from 'vitest';
import type { ManagedBot } from '../../../client/rpc/bot-admin-client.js';
import type { AuditEntry, ManagedAccount } from '../../../client/types.js';
import { noteBotsOf } from './leaver-bots.js';

/** Oldest first: actor, action, bot, and its token or hook. */
const log = [
  ['Ann', 'bot.token', 'reader[bot]', 'aaaa (read)'],
  ['Ann', 'bot.token', 'reader[bot]', 'bbbb (read)'],
  ['ben', 'bot.token-revoke', 'reader[bot]', 'bbbb (read)'],
  ['ben', 'bot.token', 'reader[bot]', 'cccc (read)'],
  ['Ann', 'bot.token', 'removed[bot]', 'dddd (post)'],
  ['ben', 'bot.remove', 'removed[bot]', ''],
  ['Ann', 'bot.token', 'paused[bot]', 'eeee (post)'],
  ['Ann', 'bot.hook', 'paused[bot]', 'https://ann.example'],
  ['ben', 'account.disable', 'paused[bot]', ''],
  ['ben', 'account.enable', 'paused[bot]', ''],
  ['Ann', 'bot.hook', 'gone[bot]', 'https://ann.example'],
];

/** A bot with every token and hook of the log. */
const withAll: ManagedBot = {
  username: 'reader[bot]',
  groups: [],
  useTime: null,
  credentials: log.map(([, action, bot = '', name = '']) => ({ bot, name, isHook: action === 'bot.hook' })),
};

async function notesFor(
  username: string,
  bots: readonly ManagedBot[] = [withAll],
): Promise<readonly string[]> {
  const notes: string[] = [];
  const entries = log.map(
    ([actor, action, subject, before]) => ({ actor, action, subject, before, after: '#ops' }) as AuditEntry,
  );
  await noteBotsOf(
    {
      listAuditLog: () => Promise.resolve({ items: entries.toReversed(), nextPageToken: '' }),
      listAccounts: ({ text }) => {
        const items = text === 'gone[bot]' ? [] : [{ username: text, state: 'active' } as ManagedAccount];
        return Promise.resolve({ items, nextPageToken: '' });
      },
    },
    { list: () => Promise.resolve(bots) },
    { note: (line) => void notes.push(line), commandLine: (words) => `holdfast ${words}` },
    username,
  );
  return notes;
}

it('names the tokens and hooks of a leaver that have not ended', async () => {
  expect(await notesFor('ann')).toEqual([
    'ann created bot tokens or outgoing webhooks that may still post or page:',
    '  reader[bot]: token aaaa (read) in #ops',
    '  paused[bot]: webhook to https://ann.example in #ops',
    "Channel owners can replace these tokens and webhooks. To stop a bot now: holdfast admin disable 'reader[bot]'",
  ]);
  expect(await notesFor('cat')).toEqual([]);
});

it('leaves out what no longer exists, and says how to end the rest', async () => {
  const maker = { accountId: 'a', username: 'Ann' };
  const credentials = [{ bot: 'reader[bot]', isHook: false, name: 'aaaa (read)', maker }];
  const notes = await notesFor('ann', [{ username: 'reader[bot]', groups: [], useTime: null, credentials }]);
  expect(notes.join()).not.toContain('paused');
  expect(notes.at(-1)).toBe('To revoke all of these tokens and webhooks: holdfast admin revoke-tokens Ann');
  expect(await notesFor('ann', [])).toEqual([]);
});
