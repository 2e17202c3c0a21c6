import { expect, it } from 'vitest';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import { maxMentionRows, maxTeamMembers } from '../../src/model/teams.js';
import type { Store } from '../../src/storage/kv/store.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { Subscriber, login, password, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { PushService } from '../testkit/external/push-service.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

const operator = { kind: 'operator', name: 'root' } as const;

/** Zoe is the last member of `@day`. Ben is in the group, but in no team. */
async function start(size: number, store: Store = new MemoryStore(), push?: WebPush) {
  await setSchema(store, 8);
  const { chat, join } = await startChat({ store, ...(push && { push }) });
  const [ann, ben, zoe] = [await join('ann'), await join('ben'), await join('zoe')];
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const addTeam = async (name: string, ...known: string[]) => {
    const names = Array.from({ length: size - known.length }, (_, i) => `${name}${i}`);
    await Promise.all(names.map(async (username) => chat.accounts.create({ username, password })));
    await chat.teams.create(operator, { name, usernames: [...names, ...known] });
    await chat.teams.addToGroup(ann, { name, conversationId: id, allHistory: true });
  };
  await addTeam('day', 'zoe');
  return {
    chat,
    id,
    addTeam,
    ann: new ThreadCalls(chat, ann, id),
    ben: new ThreadCalls(chat, ben, id),
    zoe: new ThreadCalls(chat, zoe, id),
  };
}

async function mentionCounts(...people: ThreadCalls[]): Promise<(number | undefined)[]> {
  return Promise.all(people.map(async (one) => (await one.conversation()).group?.mentionCount));
}

it('mentions every member of a full team, and nobody else', async () => {
  const { chat, ann, ben, zoe } = await start(maxTeamMembers);
  const { seq, mentions, teams } = await ann.send('@day', { title: 'Outage' });
  expect(mentions).toHaveLength(maxTeamMembers);
  expect(teams).toMatchObject([{ skippedCount: 0 }]);
  expect(await mentionCounts(ann, ben, zoe)).toEqual([0, 0, 1]);
  const page = { pageSize: 10, pageToken: '' };
  expect((await chat.activity.list(zoe.caller, page)).items).toMatchObject([{ kind: 'mention' }]);
  expect((await chat.activity.list(ben.caller, page)).items).toEqual([]);
  await ann.send('@day @all');
  await ann.answer(seq, '@day', { alsoToGroup: true });
  expect(await mentionCounts(ann, ben, zoe)).toEqual([0, 1, 3]);
  await ann.delete([seq]);
  expect(await mentionCounts(zoe)).toEqual([2]);
});

it('notifies only those whom an edit adds', async () => {
  const { chat, id, ann, ben, zoe } = await start(100);
  const { seq } = await ann.send('@zoe');
  const stream = new Subscriber(chat, ben.caller, { kinds: ['group'], changes: true });
  await stream.caughtUp();
  const edits = [
    ['@day', 99, [0, 1]],
    ['@day!', 0, [0, 1]],
    ['@day @ben', 1, [1, 1]],
    ['@ben', 0, [1, 0]],
    ['@all', 1, [1, 1]],
    ['@day?', 100, [0, 1]],
    ['nobody', 0, [0, 0]],
  ] as const;
  for (const [i, [text, added, counts]] of edits.entries()) {
    await chat.changes.edit(ann.caller, { conversationId: id, seq, text, clientEditId: `e${i}` });
    const event = await stream.until(({ body }) => body.type === 'messageChanged');
    expect(event.body, text).toHaveProperty('mentioned.length', added);
    expect(await mentionCounts(ben, zoe), text).toEqual(counts);
  }
});

it.each(['send', 'edit'])('pushes to the last member of a team: %s', async (how) => {
  const service = await PushService.start();
  const allowed = ['127.0.0.1'];
  const poster = new PushPost({ contact: 'mailto:admin@example.org', allowed, patience: 10_000 });
  const push = new WebPush({ poster, allowed, elapsed: () => 0, logger: silentLogger });
  const { chat, id: conversationId, ann, zoe } = await start(100, new MemoryStore(), push);
  await chat.conversations.setNotifications(zoe.caller, {
    conversationId,
    notifications: { level: 'mentions' },
  });
  const { seq } = await ann.send('Hello');
  const phone = service.device(true);
  await chat.push.subscribe(zoe.caller, phone.subscription);
  if (how === 'send') await ann.send('@day');
  else await chat.changes.edit(ann.caller, { conversationId, seq, text: '@day', clientEditId: 'a' });
  await expect
    .poll(() => phone.pushed.map(({ payload }) => payload.text), { timeout: 20_000 })
    .toContain('@day');
});

it('reaches the followers of a thread and as many others as fit, and counts the rest', async () => {
  const { ann, ben, zoe, addTeam } = await start(maxMentionRows + 2);
  await addTeam('night');
  const { seq } = await ann.send('@night');
  expect((await ann.answer(seq, '@day')).teams).toMatchObject([{ skippedCount: 2 }]);
  await ben.follow(seq);
  // Behind many unread answers, mentions are counted by their rows.
  await Promise.all(Array.from({ length: 300 }, async () => ann.answer(seq, 'Anybody?')));
  expect((await ann.answer(seq, '@day')).teams).toMatchObject([{ skippedCount: 0 }]);
  expect(await zoe.news()).toEqual({ threadCount: 1, mentionCount: 1 });
  expect(await ben.news()).toEqual({ threadCount: 1, mentionCount: 0 });
});

it('keeps the counts through an export and a backup', async () => {
  const { store, folder } = await storeInFolder();
  const { id, ann } = await start(101, store);
  await ann.send('@day');
  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, await exportText(store));
  await restoreText(restored, await backupOf(folder));
  for (const copy of [imported, restored]) {
    const { chat } = await startChat({ store: copy });
    const as = async (name: string) => new ThreadCalls(chat, await login(chat, name), id);
    expect(await mentionCounts(await as('ben'), await as('zoe'))).toEqual([0, 1]);
  }
});
