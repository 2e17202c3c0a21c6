import { join } from 'node:path';
import { expect, it } from 'vitest';
import { linkedPeople } from '../../src/cli/commands/import/import-report.js';
import type { ImportReport } from '../../src/data/importers/import-history.js';
import { isUndecided } from '../../src/data/importers/people-plan.js';
import { claim, epoch, folderOf, move, printed, said, seenBy, slackTeam } from '../testkit/data/imports.js';
import { operator, startService } from '../testkit/domain/admin.js';

const channel = (name: string, type: string, team = 'acme') => ({
  type: 'channel',
  channel: { team, name, type },
});
const user = (username: string, channels: readonly string[], more: object = {}) => ({
  type: 'user',
  user: { username, teams: [{ name: 'acme', channels: channels.map((name) => ({ name })) }], ...more },
});
const post = (name: string, second: number, message: string) => ({
  type: 'post',
  post: { team: 'acme', channel: name, user: 'dora', message, create_at: (epoch + second) * 1_000 },
});

async function mattermost(...lines: readonly object[]): Promise<string> {
  const head = [
    { type: 'version', version: 1 },
    { type: 'team', team: { name: 'acme', type: 'O' } },
  ];
  const text = [...head, ...lines].map((line) => JSON.stringify(line)).join('\n');
  return join(await folderOf({ 'import.jsonl': text }), 'import.jsonl');
}

const [dora, emil] = [user('dora', ['hiring']), user('emil', ['hiring'])];
const offer = post('hiring', 1, 'the offer');

it.each(['P', 'O'])(
  'a channel of type %s with the name of an earlier private one lets nobody into its history',
  async (type) => {
    const { chat } = (await startService()).first;
    await move(chat, await mattermost(channel('hiring', 'P'), dora, offer));
    const newer = await mattermost(channel('hiring', type), dora, emil, post('hiring', 9, 'welcome'));
    // The last run finds messages that the export and the group share.
    const reports = [
      await move(chat, newer, { dryRun: true }),
      await move(chat, newer),
      await move(chat, newer),
    ];
    expect((await seenBy(chat, await claim(chat, 'emil'))).hiring?.lines).toBeUndefined();
    expect((await seenBy(chat, await claim(chat, 'dora'))).hiring?.lines).toEqual([
      'dora: the offer',
      'dora: welcome',
    ]);
    for (const report of reports)
      expect(printed(report)).toMatch(/#hiring: these people were not added, .*: emil\./);
  },
);

it('a newer export of the same private channel adds its new members', async () => {
  const { chat } = (await startService()).first;
  await move(chat, await mattermost(channel('hiring', 'P'), dora, offer));
  await move(chat, await mattermost(channel('hiring', 'P'), dora, emil, offer));
  expect((await seenBy(chat, await claim(chat, 'emil'))).hiring?.lines).toEqual(['dora: the offer']);
});

function guestsOf({ people }: ImportReport): string[] {
  return people.filter(({ request }) => request.guest).map(({ name }) => name);
}

it("people whom Slack's export does not show as full members become guests", async () => {
  const { chat } = (await startService()).first;
  const files = slackTeam({
    'users.json': [
      { id: 'UI', name: 'ida' },
      { id: 'UJ', name: 'jon', deleted: true },
      { id: 'UK', name: 'kim', deleted: true, is_restricted: false },
      { id: 'UX', name: 'xena', is_stranger: true },
    ],
    'bridge/2020-09-14.json': [
      said(9, 'UV', 'hi', { user_profile: { name: 'vendor', is_restricted: false } }),
    ],
  });
  const report = await move(chat, await folderOf(files));
  expect(guestsOf(report)).toEqual(['jon', 'xena', 'vendor']);
  expect(printed(report)).toContain('full members (run "admin role" to change a role): jon, xena, vendor.');
});

it('org_users.json makes no full members of guests, or of the people of other workspaces', async () => {
  const { chat } = (await startService()).first;
  const files = slackTeam({
    'users.json': [
      { id: 'UI', name: 'ida' },
      { id: 'UJ', name: 'jon', is_restricted: true },
      { id: 'UK', name: 'kim' },
    ],
    'org_users.json': [
      { id: 'UI', name: 'ida' },
      { id: 'UJ', name: 'jon' },
      { id: 'WO', name: 'otto' },
    ],
  });
  expect(guestsOf(await move(chat, await folderOf(files)))).toEqual(['jon', 'otto']);
});

it.each([
  ['one team', []],
  ['several teams', [channel('lobby', 'O', 'other')]],
])('people who are in no team of Mattermost become guests, with %s', async (_, more) => {
  const { chat } = (await startService()).first;
  const people = [
    dora,
    user('fred', [], { teams: [] }),
    user('gus', [], { teams: [{ name: 'unexported' }] }),
  ];
  const report = await move(chat, await mattermost(...people, channel('hiring', 'O'), ...more));
  expect(guestsOf(report)).toEqual(['fred', 'gus']);
  expect(printed(report)).toContain('full members (run "admin role" to change a role): fred, gus.');
});

it('a later import names who is deactivated or a guest since, and has no link for the deactivated', async () => {
  const { chat } = (await startService()).first;
  const [guest, gone] = [{ roles: 'system_guest' }, { delete_at: epoch * 1_000 }];
  await move(chat, await mattermost(user('gus', []), user('hal', []), user('ida', [], guest)));
  for (const name of ['gus', 'hal', 'ida']) await claim(chat, name);
  const newer = await mattermost(
    user('gus', [], gone),
    user('hal', [], guest),
    user('ida', [], { ...guest, ...gone }),
  );
  for (const report of [await move(chat, newer, { dryRun: true }), await move(chat, newer)]) {
    expect(printed(report)).toContain(
      'Deactivated in the export, but active here (run "admin disable" to disable an account): gus.',
    );
    expect(printed(report)).toContain(
      'external users in the export (run "admin role" to change a role): hal.',
    );
    expect(printed(report)).toContain(
      'may still have guest access here (run "admin disable" to disable an account): ida.',
    );
    expect(linkedPeople(report)).toEqual(['hal']);
  }
});

it('an unclaimed account follows a later export, unless an admin has created, enabled or promoted it', async () => {
  const { chat } = (await startService()).first;
  const [guest, gone] = [{ roles: 'system_guest' }, { delete_at: epoch * 1_000 }];
  await chat.administration.create(operator, { username: 'lea', password: '' });
  const unchanged = [user('jon', [], gone), user('kim', [], guest), user('lea', [], gone)];
  await move(chat, await mattermost(user('gus', []), user('hal', []), ...unchanged), { same: ['lea'] });
  await chat.administration.enable(operator, { username: 'jon' });
  await chat.administration.setRole(operator, { username: 'kim', role: 'member' });
  const standings = async () =>
    (await chat.administration.list(operator, { pattern: '', pageSize: 0, pageToken: '' })).items
      .filter(({ state, role }) => state !== 'active' || role === 'guest')
      .map(({ username, state, role }) => `${username} ${state} ${role}`);
  const newer = await mattermost(user('gus', [], gone), user('hal', [], guest), ...unchanged);
  const trial = await move(chat, newer, { dryRun: true });
  expect(await standings()).toEqual([]);
  for (const report of [trial, await move(chat, newer)]) {
    expect(printed(report)).toContain('run "admin enable", then "admin reset"): gus.');
    expect(printed(report)).toContain('full members (run "admin role" to change a role): hal.');
    expect(printed(report)).toContain('active here (run "admin disable" to disable an account): jon, lea.');
    expect(printed(report)).toContain(
      'external users in the export (run "admin role" to change a role): kim.',
    );
  }
  expect(await standings()).toEqual(['gus disabled member', 'hal active guest']);
  await move(chat, await mattermost(user('gus', []), user('hal', [])));
  expect(await standings()).toEqual(['gus disabled member', 'hal active guest']);
});

it('--same means the person with exactly that name, not one whose name only becomes the same here', async () => {
  const { chat, join: register } = (await startService()).first;
  const kim = await register('kim');
  const file = await mattermost(
    channel('hiring', 'P'),
    dora,
    user('kim.', ['hiring']),
    user('kim', []),
    offer,
  );
  const { people } = await move(chat, file, { same: ['kim'] });
  expect((await seenBy(chat, kim)).hiring?.lines).toBeUndefined();
  expect(people.find(({ outcome }) => outcome.state === 'same')?.person.key).toBe('kim');
});

it.each(['', 'export/'])(
  "imports the top of an Enterprise Grid's export in '%s', and names the folders that are left",
  async (top) => {
    const { chat } = (await startService()).first;
    const files = Object.entries(slackTeam({ 'teams/a/channels.json': [], 'teams/a/users.json': [] }));
    const report = await move(
      chat,
      await folderOf(Object.fromEntries(files.map(([name, one]) => [top + name, one]))),
    );
    expect(printed(report)).toContain(`which need their own import: 1\n    ${top}teams/a/\n`);
    expect(report.conversations.find(({ label }) => label === '#deck')).toMatchObject({
      result: 'added',
      open: false,
    });
  },
);

it("--same '*' does not give a newcomer the account of another person of the export", async () => {
  const { chat } = (await startService()).first;
  const before = [channel('hiring', 'P'), dora, user('kim.', ['hiring']), offer];
  await move(chat, await mattermost(...before));
  const { people } = await move(chat, await mattermost(user('kim', []), ...before), { same: ['*'] });
  const usernames = people.map(({ person, outcome }) => [person.key, outcome.username]);
  expect(Object.fromEntries(usernames)).toEqual({ dora: 'dora', 'kim.': 'kim', kim: 'kim-mattermost2' });
});

it("--same '*' does not give away an account that is named for somebody else", async () => {
  const { chat, join: register } = (await startService()).first;
  const alex = await register('alex');
  const people = [dora, user('alex', ['hiring']), user('alex.b', [])];
  await move(chat, await mattermost(channel('hiring', 'P'), ...people, offer), {
    same: ['alex.b=alex', '*'],
  });
  expect((await seenBy(chat, alex)).hiring?.lines).toBeUndefined();
});

it("--same '*' does not cover somebody from outside", async () => {
  const { chat, join: register } = (await startService()).first;
  await register('sam');
  const users = [
    { id: 'UI', name: 'ida' },
    { id: 'UX', name: 'sam', is_stranger: true, deleted: true },
  ];
  const folder = await folderOf(slackTeam({ 'users.json': users }));
  const { people } = await move(chat, folder, { same: ['*'], dryRun: true });
  expect(people.filter(isUndecided).map(({ name }) => name)).toEqual(['sam']);
});

it("an outsider does not take the name of a workspace's own member", async () => {
  const { chat } = (await startService()).first;
  const users = [
    { id: 'UX', name: 'ida', is_stranger: true },
    { id: 'UI', name: 'ida' },
  ];
  const { people } = await move(chat, await folderOf(slackTeam({ 'users.json': users })));
  expect(people.find(({ outcome }) => outcome.username === 'ida')?.person.key).toBe('UI');
});
