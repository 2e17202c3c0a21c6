import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import { folderOf, move, slackTeam } from '../testkit/data/imports.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const hour = 3_600_000;
const page = { pageSize: 0, pageToken: '' };
const details = { title: 'Designer', timeZone: 'Europe/Berlin' };

async function start(store = new MemoryStore()) {
  const started = await startChat({ store });
  const ann = await started.join('ann');
  const stored = async () => (await store.read([{ key: tables.account.key('ann') }])).results[0]?.[0];
  const profile = async () => (await started.chat.profiles.get([ann.accountId]))[0];
  return { ...started, ann, stored, profile };
}

async function startUpgraded() {
  const store = new MemoryStore();
  await raiseSchema(store);
  return start(store);
}

it('a status disappears from every view when it expires, without a write', async () => {
  const { chat, ann, clock, stored, profile } = await startUpgraded();
  const status = { status: 'At lunch', statusExpireTime: clock.now + hour };
  await chat.profiles.set(ann, status);
  const views = async () => [
    await profile(),
    await chat.accounts.get('ann'),
    ...(await chat.accounts.list({ ...page, pattern: 'a*' })).items,
    ...(await chat.profiles.find({ ...page, text: 'ann' })).items,
  ];
  const before = await stored();
  clock.now += hour - 1;
  expect(await views()).toMatchObject([status, status, status, status]);
  clock.now += 1;
  expect(JSON.stringify(await views())).not.toMatch(/lunch|statusExpireTime/);
  expect(await stored()).toEqual(before);
});

it('a status without an expiry removes the old one, and other changes keep it', async () => {
  const { chat, ann, clock, profile } = await startUpgraded();
  const statusExpireTime = clock.now + hour;
  await chat.profiles.set(ann, { status: 'At lunch', statusExpireTime });
  expect(await chat.profiles.set(ann, { displayName: 'Ann' })).toMatchObject({ statusExpireTime });
  await chat.profiles.set(ann, { status: 'At lunch' });
  clock.now += 2 * hour;
  expect(await profile()).toMatchObject({ status: 'At lunch' });
});

it('refuses details that are not valid', async () => {
  const { chat, ann, clock } = await startUpgraded();
  for (const [change, reason] of [
    [{ status: 'Away', statusExpireTime: clock.now }, 'STATUS_EXPIRY_INVALID'],
    [{ status: 'Away', statusExpireTime: clock.now + 100_000 * hour }, 'STATUS_EXPIRY_INVALID'],
    [{ statusExpireTime: clock.now + hour }, 'STATUS_EXPIRY_INVALID'],
    [{ title: 'x'.repeat(101) }, 'JOB_TITLE_INVALID'],
    [{ title: 'Two\nlines' }, 'JOB_TITLE_INVALID'],
    [{ timeZone: 'Mars/Base' }, 'TIME_ZONE_UNKNOWN'],
  ] as const)
    await expect(chat.profiles.set(ann, change)).rejects.toMatchObject({ reason });
  const silenced = chat.profiles.set({ ...ann, silenced: true }, { title: 'Spam' });
  await expect(silenced).rejects.toMatchObject({ reason: 'SILENCED' });
});

it('a device fills in the time zone only once, and never one that is hidden', async () => {
  const { chat, ann, stored } = await startUpgraded();
  const offer = async (defaultTimeZone: string) =>
    (await chat.profiles.set(ann, { defaultTimeZone })).timeZone;
  expect(await offer('Mars/Base')).toBeUndefined();
  expect(await offer('Asia/Tokyo')).toBe('Asia/Tokyo');
  const before = await stored();
  expect(await offer('Europe/Berlin')).toBe('Asia/Tokyo');
  expect(await stored()).toEqual(before);
  await chat.profiles.set(ann, { timeZone: '' });
  expect(await offer('Europe/Berlin')).toBeUndefined();
});

it("a guest sees nobody else's title, time zone or teams", async () => {
  const { chat, ann, join } = await startUpgraded();
  await chat.profiles.set(ann, { ...details, status: 'Away' });
  const ben = await join('ben');
  const seen = async (reader: typeof ben) => [
    ...(await chat.profiles.get([ann.accountId], reader)),
    await chat.accounts.get('ann', reader),
  ];
  expect(await seen(ben)).toMatchObject([details, details]);
  expect(await seen({ ...ann, guest: true })).toMatchObject([details, details]);
  const guest = { ...ben, guest: true } as const;
  expect(await seen(guest)).toMatchObject([{ status: 'Away' }, { status: 'Away' }]);
  expect(JSON.stringify(await seen(guest))).not.toMatch(/Designer|Berlin/);
  await expect(chat.teams.list(guest, ann.accountId)).rejects.toMatchObject({ reason: 'MEMBERS_ONLY' });
});

it("marks a person's teams", async () => {
  const { chat, ann, store } = await startUpgraded();
  await transact(store, (tx) => {
    tx.put(tables.team.at('design'), { name: 'design', members: [[ann.accountId, 'ann', '']] });
    tx.put(tables.team.at('sales'), { name: 'sales', members: [] });
  });
  expect((await chat.teams.list(ann, ann.accountId)).map(({ hasMember }) => hasMember)).toEqual([
    true,
    undefined,
  ]);
});

it('an export keeps the details', async () => {
  const { chat, store, ann, join, clock, profile } = await startUpgraded();
  await chat.profiles.set(ann, { ...details, status: 'Away', statusExpireTime: clock.now + hour });
  await chat.profiles.set(await join('ben'), { timeZone: '' });
  // Needs version 6, which must not end the search for a newer one.
  await chat.keywords.update(ann, { add: ['fire'], remove: [] });
  const text = await exportText(store);
  const copy = await openStore();
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const { chat: imported } = await startChat({ store: copy });
  expect(await imported.profiles.get([ann.accountId])).toEqual([await profile()]);
  const ben = await login(imported, 'ben');
  expect(await imported.profiles.set(ben, { defaultTimeZone: 'UTC' })).not.toHaveProperty('timeZone');
});

it('an import from Slack takes titles and time zones, and skips an unknown zone', async () => {
  const { chat } = await startUpgraded();
  const users = [
    { id: 'UI', name: 'ida', tz: 'Europe/Berlin', profile: { title: 'Designer' } },
    { id: 'UJ', name: 'jon', tz: 'Mars/Base', profile: {} },
    { id: 'UK', name: 'kim', profile: {} },
  ];
  await move(chat, await folderOf({ ...slackTeam(), 'users.json': users }));
  expect(await chat.accounts.get('ida')).toMatchObject(details);
  expect(await chat.accounts.get('jon')).not.toHaveProperty('timeZone');
});
