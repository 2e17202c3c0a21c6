import { expect, it } from 'vitest';
import { alertTables } from '../../src/features/paging/alerts/tables.js';
import type { WebhookRequest } from '../../src/features/integrations/webhooks/webhooks.js';
import { hour, minute, startBotWorld, titled } from '../testkit/domain/bots.js';
import { write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';

async function world() {
  const all = await startBotWorld();
  const { caller } = await all.addBot('alerts');
  const post = async (payload: unknown, more: Omit<WebhookRequest, 'payload'> = {}) =>
    all.chat.webhooks.post(caller, { payload, ...more });
  const firstLines = async () =>
    (await all.texts()).map((text) => text.split('\n')[0]?.replace(/^(🔴|🟢) |\*/gu, ''));
  return { ...all, caller, post, firstLines };
}

/** Alertmanager's own form. `hosts`: those that fire. */
function own(hosts: readonly string[], startsAt = '2026-01-01T00:00:00Z') {
  const alerts = hosts.map((host) => ({ status: 'firing', labels: { host }, fingerprint: host, startsAt }));
  return {
    status: hosts.length > 0 ? 'firing' : 'resolved',
    groupKey: 'k',
    groupLabels: { name: 'Hot' },
    alerts,
  };
}

it('an alert that is repeated or resolved keeps its message, also after days, and gets a new one when it is back', async () => {
  const { post, firstLines, clock, store, caller } = await world();
  await post(titled('[RESOLVED] Other'));
  const seq = await post(titled('[FIRING:1] Hot (a)', '91'));
  for (const value of ['91', '92', '92']) {
    clock.now += 20 * hour;
    expect(await post(titled('[FIRING:1] Hot (a)', value))).toBe(seq);
  }
  for (const _ of [1, 2]) expect(await post(titled('[RESOLVED] Hot (a)'))).toBe(seq);
  await post(titled('[FIRING:1] Hot (a)'));
  expect(await firstLines()).toEqual(['[RESOLVED] Other', '[RESOLVED] Hot (a)', '[FIRING:1] Hot (a)']);
  // Deleting a message must leave no copy of its text.
  const [rows = []] = (await store.read([alertTables.post.range(caller.accountId)])).results;
  expect(rows.map(({ value }) => Buffer.from(value).includes('Hot'))).toEqual([false, false]);
});

it('an alert that joins a group changes its message and wakes people with a reply; other alerts stay apart', async () => {
  const { post, firstLines } = await world();
  for (const title of ['[FIRING:1] Hot (a node)', '[FIRING:1] Hot (x db)', '[FIRING:2] Hot (node)'])
    await post(titled(title));
  for (const title of ['[FIRING:2] Hot (node)', '[FIRING:1] Hot (node)', '[RESOLVED] Hot (b node)'])
    await post(titled(title));
  expect(await firstLines()).toEqual([
    ...['[RESOLVED] Hot (b node)', '[FIRING:1] Hot (x db)', '1 more alert is firing, 2 in all.'],
  ]);
});

it('a sender that never reports ends can still wake people, once an hour', async () => {
  const { post, firstLines, clock } = await world();
  for (const pause of [0, 30 * minute, 40 * minute, 10 * minute]) {
    clock.now += pause;
    await post(titled('[FIRING:1] Hot'));
  }
  expect(await firstLines()).toEqual(['[FIRING:1] Hot', 'This alert is still firing, or has fired again.']);
});

it("Alertmanager's own form tells a new alert from a repeated one, and posts one that is back", async () => {
  const { post, firstLines } = await world();
  for (const hosts of [['a', 'b'], ['a', 'b'], ['a', 'c'], [], ['a', 'c']]) await post(own(hosts));
  await post(own(['a'], '2026-01-02T00:00:00Z'));
  // It has ended without a word, and is back.
  await post(own(['a'], '2026-01-03T00:00:00Z'));
  expect(await firstLines()).toEqual([
    ...['[RESOLVED] Hot', '1 more alert is firing, 2 in all.', '[FIRING:2] Hot'],
    ...['[FIRING:1] Hot', '[FIRING:1] Hot'],
  ]);
});

it('alerts stay apart although a custom title is the same for all', async () => {
  const { post, texts } = await world();
  for (const [status, name] of [
    ['FIRING:1', 'Disk'],
    ['FIRING:1', 'Database'],
    ['RESOLVED', 'Disk'],
  ]) {
    const fallback = `[${status}] prod | ${name} | http://am.example/#/alerts`;
    await post({ attachments: [{ title: `[${status}] Event`, fallback, text: name }] });
  }
  expect(await texts()).toEqual(['*[RESOLVED] Event*\nDisk', '*[FIRING:1] Event*\nDatabase']);
});

it("the end of one Alertmanager's alert does not hide that of another one with the same key", async () => {
  const { post, firstLines } = await world();
  const ended = (host: string) => {
    const { alerts, ...group } = own([host]);
    return { ...group, status: 'resolved', alerts: alerts.map((one) => ({ ...one, status: 'resolved' })) };
  };
  for (const payload of [own(['first']), ended('first')]) await post(payload);
  for (const payload of [own(['staging']), own(['prod']), ended('staging'), ended('staging')])
    await post(payload);
  expect(await firstLines()).toEqual([
    '[RESOLVED] Hot',
    '[FIRING:1] Hot',
    '[FIRING:1] Hot',
    '[RESOLVED] Hot',
  ]);
});

it("Grafana's alerts keep their message with brackets in their name, and if their start changes at their end", async () => {
  const { post, firstLines } = await world();
  const name = 'CPU (prod) Infra';
  for (const title of [
    `[FIRING:1] ${name} (a node)`,
    `[FIRING:2] ${name} (node)`,
    `[RESOLVED] ${name} (node)`,
  ])
    await post(titled(title));
  await post(own(['a']));
  const end = '2026-01-02T00:00:00Z';
  const alerts = [{ status: 'resolved', fingerprint: 'a', startsAt: end, endsAt: end }];
  await post({ ...own([]), alerts });
  expect(await firstLines()).toEqual([
    `[RESOLVED] ${name} (node)`,
    '1 more alert is firing, 2 in all.',
    '[RESOLVED] Hot',
  ]);
});

it('a monitor of Uptime Kuma that is up again changes its message', async () => {
  const { post, texts } = await world();
  for (const text of ['[web] [🔴 Down] 502', '[db] [🔴 Down] 502', '[web] [✅ Up] 200']) await post({ text });
  expect(await texts()).toEqual(['[web] [✅ Up] 200', '[db] [🔴 Down] 502']);
  await post({ text: 'Uptime Kuma Alert\n[db] [✅ Up] 200' });
  expect(await texts()).toEqual(['[web] [✅ Up] 200', 'Uptime Kuma Alert\n[db] [✅ Up] 200']);
});

it('a key replaces, an id posts once a day, and plain requests post each time', async () => {
  const { post, texts, clock } = await world();
  for (const text of ['running', 'done']) await post({ text }, { key: 'job' });
  for (const text of ['first', 'second']) await post({ text }, { requestId: '1' });
  for (const retries of [true, true, false]) await post({ text: 'again' }, { retries });
  clock.now += 25 * hour;
  await post({ text: 'third' }, { requestId: '1' });
  expect(await texts()).toEqual(['done', 'first', 'again', 'again', 'third']);
});

it('a deleted message is followed by a new one, which is updated without end', async () => {
  const { post, texts, chat, ann, id, clock } = await world();
  const seq = await post({ text: 'a' }, { key: 'job' });
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  for (let i = 0; i <= 102; i += 1) {
    clock.now += 1_000;
    await post({ text: `step ${i}` }, { key: 'job' });
  }
  expect(await texts()).toEqual(['', 'step 102']);
});

it('an alert whose message was deleted gets a new one, also if its text is the same', async () => {
  const { post, firstLines, chat, ann, id } = await world();
  for (const title of ['[FIRING:1] Hot', '[FIRING:1] Hot', '[RESOLVED] Hot']) {
    const seq = await post(titled(title));
    expect((await firstLines()).at(-1)).toBe(title);
    await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  }
  await post(titled('[RESOLVED] Hot'));
  expect(await firstLines()).toEqual(['', '', '']);
});

it('a request with an id that comes again late undoes no newer one about its alert or key', async () => {
  const { post, firstLines } = await world();
  for (const title of ['[FIRING:1] Hot', '[RESOLVED] Hot', '[FIRING:1] Hot'])
    await post(titled(title), { requestId: title });
  for (const text of ['running', 'done', 'running']) await post({ text }, { key: 'job', requestId: text });
  expect(await firstLines()).toEqual(['[RESOLVED] Hot', 'done']);
});

it('a thread whose first message was deleted blocks no key', async () => {
  const { post, texts, chat, ann, id } = await world();
  const { seq } = await write(chat, ann, id, 'release');
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  await post({ text: 'a' }, { key: 'k', thread: seq }).catch(() => undefined);
  await post({ text: 'b' }, { key: 'k' });
  expect(await texts()).toEqual(['', 'b']);
});

it('the same token edits and deletes its own messages, and no others', async () => {
  const { post, texts, chat, ann, id, caller } = await world();
  await chat.groups.setRole(ann, { conversationId: id, username: 'alerts[bot]', role: 'moderator' });
  const [one, two, hers] = [
    await post({ text: 'a' }),
    await post({ text: 'b' }),
    await write(chat, ann, id, 'mine'),
  ];
  await chat.webhooks.edit(caller, one, { text: 'c' });
  await chat.webhooks.delete(caller, two);
  await expect(chat.webhooks.delete(caller, hers.seq)).rejects.toMatchObject({ reason: 'MESSAGE_NOT_FOUND' });
  await expect(chat.webhooks.edit(caller, hers.seq, { text: 'x' })).rejects.toMatchObject({
    reason: 'NOT_THE_AUTHOR',
  });
  expect(await texts()).toEqual(['ann role', 'c', '', 'mine']);
});

it('posts into a thread, and a wrong thread does not block its key', async () => {
  const { post, chat, ann, id } = await world();
  const { seq: root } = await write(chat, ann, id, 'release');
  for (const thread of [999, 1])
    await expect(post({ text: 'a' }, { key: 'k', thread })).rejects.toMatchObject({ name: 'ChatError' });
  const seqs = [
    await post({ text: 'a' }, { key: 'k', thread: root }),
    await post({ text: 'b', thread_ts: root }),
  ];
  const answers = await chat.changes.get(ann, { conversationId: id, seqs });
  expect(answers.map(({ threadSeq }) => threadSeq)).toEqual([root, root]);
});

it('an alert goes into a thread that began before the bot came, like any other post', async () => {
  const { chat, ann, id, addBot } = await startBotWorld();
  await chat.groups.update(ann, { conversationId: id, history: 'sinceJoining' });
  const { seq: thread } = await write(chat, ann, id, 'the database is down');
  const { caller } = await addBot('late');
  const alert = async () => chat.webhooks.post(caller, { payload: titled('[FIRING:1] Hot'), thread });
  await expect(alert()).rejects.toMatchObject({ code: 'NOT_FOUND' });
  const reply = {
    target: { conversationId: id },
    text: 'looking',
    clientMessageId: 'r',
    knownSeq: 0,
    threadSeq: thread,
  };
  await chat.messages.send(ann, reply);
  const [posted] = await chat.changes.get(ann, { conversationId: id, seqs: [await alert()] });
  expect(posted?.threadSeq).toBe(thread);
});

it('equal requests that reach three nodes at once make one message', async () => {
  const { store, clock, caller, firstLines } = await world();
  const nodes = await Promise.all([1, 2, 3].map(async () => startChat({ store, clock })));
  for (const title of ['[FIRING:1] Hot', '[FIRING:2] Hot', '[RESOLVED] Hot']) {
    const seqs = await Promise.all(
      nodes.map(async ({ chat }) => chat.webhooks.post(caller, { payload: titled(title) })),
    );
    expect(new Set(seqs).size).toBe(1);
  }
  expect(await firstLines()).toEqual(['[RESOLVED] Hot', '1 more alert is firing, 2 in all.']);
});

it.each(['killedBefore', 'killedAfter', 'applied', 'late'] as const)(
  'each alert is there once if any commit is %s, and the sender tries another node',
  async (fate) => {
    const titles = ['[FIRING:1] Hot', '[FIRING:2] Hot', '[RESOLVED] Hot', '[FIRING:1] Hot'];
    for (let at = 0, isHit = true; isHit; at += 1) {
      const { store, clock, caller, post, firstLines } = await world();
      const faulty = new FaultyStore(store, (number) => (number === at ? fate : 'done'));
      const { chat } = await startChat({ store: faulty, clock });
      for (const payload of titles.map((title) => titled(title)))
        await chat.webhooks.post(caller, { payload }).catch(async () => post(payload));
      expect(await firstLines()).toEqual([
        '[RESOLVED] Hot',
        '1 more alert is firing, 2 in all.',
        '[FIRING:1] Hot',
      ]);
      isHit = faulty.commits > at;
      if (!isHit) expect(at).toBeGreaterThan(12);
    }
  },
);
