import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { ClientError } from '../../../client/client-error.js';
import { createAll } from './import-people.js';
import { renewLinks, withoutPassword } from './password-links.js';

const ignore = () => undefined;

it('shows how far it is, and clears that before it prints a link', async () => {
  const people = ['ann', 'ben'].map((username, i) => {
    return { line: i + 1, username, displayName: '', role: '', password: '' };
  });
  const shown: string[] = [];
  const output = {
    print: (text: string) => void shown.push(text),
    note: (text: string) => void shown.push(`(${text})`),
    commandLine: (words: string) => words,
  };
  const progress = {
    update: (label: string, part: number) => void shown.push(`${label} ${part}`),
    clear: () => void shown.push('clear'),
  };
  const calls = {
    createAccount: async () => Promise.resolve(),
    createResetLink: async (username: string) => Promise.resolve({ link: `/${username}`, expireTime: 1 }),
  };
  await createAll(calls as never, output, people, progress);
  expect(shown).toEqual([
    ...['creating accounts 0', 'clear', 'ann  /ann'],
    ...['creating accounts 0.5', 'clear', 'ben  /ben'],
  ]);
});

it('says how to go on with an import that was interrupted', async () => {
  const lost = new Error('the connection was lost');
  const people = ['ann', 'ben', 'cat'].map((username, i) => {
    return { line: i + 1, username, displayName: '', role: '', password: '' };
  });
  const run = async (broken: string) => {
    const told: string[] = [];
    const output = {
      print: (text: string) => void told.push(text),
      note: (text: string) => void told.push(`(${text})`),
      commandLine: (words: string) => `npx holdfast ${words} --config chat.json`,
    };
    const calls = {
      createAccount: async () => (broken === 'account' ? Promise.reject(lost) : Promise.resolve()),
      createResetLink: async (username: string) =>
        username === broken ? Promise.reject(lost) : Promise.resolve({ link: `/${username}`, expireTime: 1 }),
    };
    await expect(createAll(calls as never, output, people, { update: ignore, clear: ignore })).rejects.toBe(
      lost,
    );
    return told;
  };
  expect(await run('account')).toEqual([
    '(0 of 3 accounts created. Run the same command again to create the rest.)',
  ]);
  expect(await run('ben')).toEqual([
    'ann  /ann',
    '(2 of 3 accounts created. Run the same command again to create the rest.)',
    "(Keep the links printed so far. They won't be printed again. If you lose them, use --new-links to create new ones.)",
    '(To get a link for ben: npx holdfast admin reset ben --config chat.json)',
  ]);
});

it('finds the people of a table who have no password, and prints new links for them', async () => {
  const account = (username: string, state: string, without: boolean) => {
    return { username, state, withoutPassword: without };
  };
  const first = [account('Ann', 'active', true), account('ben', 'active', false)];
  const second = ['dan', 'eve'].map((username) => account(username, 'active', true));
  const calls = {
    listAccounts: async ({ pageToken }: { readonly pageToken: string }) =>
      Promise.resolve(
        pageToken === ''
          ? { items: first, nextPageToken: 'next' }
          : { items: [account('cat', 'disabled', true), ...second], nextPageToken: '' },
      ),
    createResetLink: async (username: string) =>
      username === 'dan'
        ? Promise.reject(new ClientError(Code.PermissionDenied, 'SERVICE_OWNERS_ONLY', 'no'))
        : Promise.resolve({ link: `/${username}`, expireTime: 1 }),
  };
  const waiting = await withoutPassword(calls as never, ['ann', 'ben', 'cat', 'dan']);
  expect(waiting).toEqual(['Ann', 'dan']);
  const told: string[] = [];
  const output = {
    print: (text: string) => void told.push(text),
    note: (text: string) => void told.push(`(${text})`),
  };
  expect(await renewLinks(calls as never, output, waiting, { update: ignore, clear: ignore })).toBe(1);
  expect(told).toEqual(['Ann  /Ann', '(dan: no)']);
});
