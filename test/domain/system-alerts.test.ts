import { expect, it } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import type { PushPayload } from '../../src/model/push-payload.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { actorOf, operator, reasonOf } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { critical, minute, startAlertNode, startAlerts, warning } from '../testkit/domain/system-alerts.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { storeOver } from '../testkit/store/store-over.js';

const day = 24 * 60 * minute;
const ids = (conditions: readonly { id: string }[]) => conditions.map(({ id }) => id);

it('posts one message for a condition, and updates it with the duration when the condition ends', async () => {
  const { clock, announce, lines, messages, round } = await startAlerts();
  await announce(warning('A'));
  clock.now += 65 * minute;
  await round();
  expect(await messages()).toMatchObject([
    { sender: 'Holdfast[bot]', text: '🟡 Warning: A is wrong.\nFix it.' },
  ]);
  await announce();
  await announce(warning('A'));
  expect(await lines()).toEqual([
    '🟢 Resolved after 1 hour 5 minutes: A is wrong.',
    '🟡 Warning: A is wrong.',
  ]);
});

it("doesn't count the wait for a relapse as part of a problem", async () => {
  const { clock, conditions, announce, lines } = await startAlerts();
  await announce(warning('A', 'n2'));
  clock.now += 8 * minute;
  const ended = [
    { id: 'A', nodeId: 'n3', age: minute },
    { id: 'A', nodeId: 'n2', age: 5 * minute },
  ];
  Object.assign(conditions, { ended });
  await announce();
  expect(await lines()).toEqual(['🟢 Resolved after 3 minutes: An2 is wrong.']);
});

it.each([8, 9])('pages for a critical condition until it ends, at schema %i', async (schema) => {
  const { announce, lines } = await startAlerts({ schema });
  await announce(critical('A'), warning('B'));
  expect(await lines()).toEqual(['[open] 🔴 Critical: A is wrong.', '🟡 Warning: B is wrong.']);
  await announce(critical('B'));
  expect(await lines()).toEqual([
    '[resolved] 🟢 Resolved after 1 minute: A is wrong.',
    '🔴 Critical: B is wrong.',
    '[open] 🔴 Critical: B is wrong.',
  ]);
  await announce();
  expect((await lines()).at(-1)).toMatch(/^\[resolved\]/);
});

it('pages again only if a condition becomes critical again, however long it lasts', async () => {
  const { chat, clock, olga, announce, lines, messages } = await startAlerts();
  await announce(critical('A'));
  await chat.urgent.acknowledge(olga, (await messages())[0] ?? expect.fail());
  for (let i = 1; i <= 10; i += 1) {
    clock.now += day;
    await announce({ ...critical('A'), message: `Day ${Math.max(i, 9)}.` });
  }
  expect(await lines()).toEqual(['[acknowledged] 🔴 Critical: Day 10.']);
  await announce(warning('A'));
  await announce(critical('A'));
  expect((await lines()).at(-1)).toBe('[open] 🔴 Critical: A is wrong.');
});

it('notifies the members by push and email without any setup, and of a warning in a large channel too', async () => {
  const [pushed, mailed]: [PushPayload[], string[]] = [[], []];
  const key = new Uint8Array(1);
  const options: ChatOptions = {
    isMyTurn: () => true,
    push: {
      accepts: () => true,
      isValid: () => true,
      mayWithdraw: () => true,
      pause: () => 0,
      newKeyPair: () => ({ publicKey: key, privateKey: key }),
      close: () => undefined,
      send: (_, { text }) => {
        pushed.push(JSON.parse(text) as PushPayload);
        return Promise.resolve('accepted');
      },
    },
    mail: {
      pages: () => ['https://a.example'],
      patience: day,
      interval: day,
      service: {
        close: () => undefined,
        send: ({ text }) => {
          mailed.push(text);
          return Promise.resolve({ result: 'accepted', answer: '' });
        },
      },
    },
  };
  const { chat, olga, adam, join, set } = await startAlerts({ options });
  for (let i = 0; i < 20; i += 1) {
    await join(`admin${i}`);
    await chat.administration.setRole(operator, { username: `admin${i}`, role: 'administrator' });
  }
  const keys = { key: new Uint8Array(65), secret: new Uint8Array(16) };
  await chat.push.subscribe(olga, { endpoint: 'https://push.example/olga', ...keys, withText: true });
  await chat.mail.set(adam, { address: 'adam@example.org', withText: false, language: 'en' });
  await chat.mail.confirm(adam, /code is (\d+)/.exec(mailed.join())?.[1] ?? '');
  set(warning('A'));
  await expect.poll(() => pushed.map(({ text }) => text).join()).toContain('A is wrong');
  set(warning('A'), critical('B'));
  await expect.poll(() => pushed.find(({ urgent }) => urgent)?.text).toContain('B is wrong');
  await expect.poll(() => mailed.join()).toContain('B is wrong');
  expect(chat.systemAlerts.conditions).toEqual([]);
  // The fourth page is that of a storm.
  set(...['B', 'C', 'D'].map((id) => critical(id)));
  await expect.poll(() => mailed.join()).toMatch(/C is wrong.*D is wrong|D is wrong.*C is wrong/s);
  set(...['B', 'C', 'D', 'E'].map((id) => critical(id)));
  const stormText = /Alert storm: 1 alert\W+Critical: E is wrong/;
  await expect.poll(() => pushed.findLast(({ urgent }) => urgent?.token)?.text).toMatch(stormText);
  await expect.poll(() => mailed.join()).toMatch(stormText);
});

it("follows the channel's escalation policy, even if that forbids urgent messages", async () => {
  const { chat, olga, announce, messages } = await startAlerts();
  const id = await chat.systemAlerts.open(actorOf(olga));
  const steps = [{ afterSeconds: 0, people: ['adam'], teams: [], email: false }];
  await chat.escalationPolicies.set(olga, id, { senders: 'nobody', repeatSeconds: 60, steps });
  await announce(critical('A'));
  const audience = await chat.escalations.audience((await messages())[0] ?? expect.fail());
  expect(audience?.recipients).toMatchObject([{ username: 'adam' }]);
});

it('posts many conditions at once with few pages', async () => {
  const { chat, announce, lines } = await startAlerts();
  const open = async () => {
    for (let i = 0; i < 3; i += 1) await chat.stormJob.advance();
    return (await lines()).filter((line) => line.startsWith('[open]'));
  };
  await announce(...Array.from({ length: 12 }, (_, i) => critical('A', `n${i}`)));
  expect((await lines()).filter((line) => line.includes('Critical'))).toHaveLength(12);
  expect(await open()).toHaveLength(4);
  await announce();
  expect(await open()).toEqual([]);
});

it('lets a new leader take over the open messages, and ends only what it knows to be over', async () => {
  const { store, clock, announce, lines } = await startAlerts();
  await announce(warning('A'), warning('B'), warning('C', 'n3'));
  const next = await startAlertNode(store, clock);
  const resolved = async () => {
    clock.now += minute;
    await next.round();
    return (await lines()).map((line) => line.includes('Resolved'));
  };
  next.conditions.isSettled = false;
  expect(await resolved()).toEqual([false, false, false]);
  Object.assign(next.conditions, { isSettled: true, all: [warning('B'), warning('NODE_DOWN', 'n3')] });
  expect(await resolved()).toEqual([true, false, false]);
  next.set(warning('B'));
  expect(await resolved()).toEqual([true, false, true]);
});

it.each(['lost', 'applied', 'late', 'killedBefore', 'killedAfter'] as const)(
  'posts and resolves exactly once if any commit is %s',
  async (fate) => {
    for (let at = 0, isHit = true; isHit; at += 1) {
      const { store, clock, announce, lines, members } = await startAlerts();
      let left = Infinity;
      const faulty = new FaultyStore(store, () => ((left -= 1) === -1 ? fate : 'done'));
      const first = await startAlertNode(faulty, clock);
      left = at;
      await first.announce(critical('A')).catch(() => undefined);
      await announce(critical('A'));
      expect(await lines()).toEqual(['[open] 🔴 Critical: A is wrong.']);
      await first.announce().catch(() => undefined);
      await announce();
      expect(await lines()).toEqual(['[resolved] 🟢 Resolved after 1 minute: A is wrong.']);
      expect(await members()).toEqual(['adam owner', 'Holdfast[bot] member', 'olga owner']);
      isHit = left < 0;
      left = Infinity;
    }
  },
);

it('posts once if two nodes think that they lead', async () => {
  const { store, clock, announce, lines } = await startAlerts();
  const other = await startAlertNode(store, clock);
  await Promise.all([announce(critical('A')), other.announce(critical('A'))]);
  await Promise.all([announce(), other.announce()]);
  expect(await lines()).toEqual(['[resolved] 🟢 Resolved after 1 minute: A is wrong.']);
});

it('reports a lost majority afterward, once and without a page', async () => {
  const { store, clock, announce, lines } = await startAlerts();
  const nodes = [{ announce }, await startAlertNode(store, clock)];
  const outage = (nodeId: string) => ({ ...critical('NO_MAJORITY', nodeId), message: 'No majority.' });
  for (const wait of [7 * minute, 1_000]) {
    for (const node of nodes) await node.announce(outage('n1'), outage('n2'));
    clock.now += wait;
  }
  expect(await lines()).toEqual([]);
  // The other node's recovery is not known yet.
  for (const node of nodes) await node.announce(outage('n2'));
  expect(await lines()).toEqual(['🟢 Resolved after 7 minutes: No majority.']);
});

it('creates the channel, pages and resolves in a full store', async () => {
  const { store, clock, lines } = await startAlerts();
  const full = storeOver(store, {
    commit: async (commit, options) => {
      if (!commit.reserve) throw new StoreError('OUT_OF_SPACE', 'full');
      return store.commit(commit, options);
    },
  });
  const { announce } = await startAlertNode(full, clock);
  await announce(critical('A'));
  await announce();
  expect(await lines()).toEqual(['[resolved] 🟢 Resolved after 1 minute: A is wrong.']);
});

it('neither reads nor writes while all is well, before and after the channel exists', async () => {
  const { store, clock, chat } = await startAlerts();
  let requests = 0;
  const counting = storeOver(store, {
    read: async (...request) => ((requests += 1), store.read(...request)),
    commit: async (...request) => ((requests += 1), store.commit(...request)),
  });
  const node = await startAlertNode(counting, clock);
  const idleRequests = async () => {
    for (let i = 0; i < 3; i += 1) await node.round();
    // Nothing else can run before a round that makes no request has ended.
    requests = 0;
    for (let i = 0; i < 100; i += 1) {
      clock.now += 10 * minute;
      await node.round();
    }
    return requests;
  };
  expect(await idleRequests()).toBe(0);
  expect(await chat.systemAlerts.find()).toBeUndefined();
  await node.announce(critical('A'));
  await node.announce();
  expect(await idleRequests()).toBe(0);
});

it('has a condition while alerts reach nobody or cannot be posted, and never posts that', async () => {
  const { store, clock, lines } = await startAlerts();
  let isBroken = true;
  const node = await startAlertNode(new FaultyStore(store, () => (isBroken ? 'unavailable' : 'done')), clock);
  const own = () => node.chat.systemAlerts.conditions;
  await expect(node.announce(warning('A'))).rejects.toThrow();
  expect(own()).toEqual([]);
  clock.now += minute;
  expect(ids(own())).toEqual(['ALERTS_NOT_POSTED']);
  isBroken = false;
  await node.announce(warning('A'), ...own());
  expect(ids(own())).toEqual(['ALERTS_UNHEARD']);
  await node.announce(...own());
  expect(own()).toEqual([]);
  expect(await lines()).toEqual(['🟢 Resolved after 1 minute: A is wrong.']);
});

it('updates a page that is still open when its condition returns, before that is announced', async () => {
  const { clock, conditions, announce, lines, round } = await startAlerts();
  await announce(critical('A'), warning('B'));
  clock.now += 2 * minute;
  const all = [{ ...critical('A'), message: 'Another node is down.' }, critical('B'), critical('C')];
  Object.assign(conditions, { all, announced: [] });
  await round();
  expect(await lines()).toEqual(['[open] 🔴 Critical: Another node is down.', '🟡 Warning: B is wrong.']);
});

it('counts a contact method as a way to reach an owner', async () => {
  const paging = new FakeProviders();
  const { chat, olga, announce } = await startAlerts({ options: { paging } });
  const id = await chat.contactMethods.add(olga, { kind: 'ntfy', address: '', delaySeconds: 0 });
  await announce(critical('A'));
  expect(ids(chat.systemAlerts.conditions)).toEqual(['ALERTS_UNHEARD']);
  await chat.contactMethods.verify(olga, id, paging.lastCode);
  await announce(critical('B'));
  expect(chat.systemAlerts.conditions).toEqual([]);
  expect(await chat.systemAlerts.recipients()).toContainEqual(
    expect.objectContaining({ username: 'olga', push: false, contact: true }),
  );
});

it('leaves a workspace without accounts empty, and posts once it has an owner', async () => {
  const store = new MemoryStore();
  await setSchema(store, 8);
  const { chat, clock, join, announce, round } = await startAlertNode(store);
  await announce(critical('A'));
  expect(await reasonOf(chat.systemAlerts.open(operator))).toBe('SYSTEM_CHANNEL_NO_OWNER');
  expect([await store.count(tables.account.range()), chat.systemAlerts.conditions]).toEqual([0, []]);
  await join('olga');
  await chat.administration.setRole(operator, { username: 'olga', role: 'owner' });
  clock.now += minute;
  await round();
  expect(await chat.escalations.list()).toHaveLength(1);
});

it('sends a test page once for each ID, which the job leaves open', async () => {
  const { chat, adam, ben, round, lines } = await startAlerts();
  expect(await reasonOf(chat.systemAlerts.test(actorOf(ben), 'one'))).toBe('ADMINISTRATORS_ONLY');
  for (let i = 0; i < 2; i += 1) await chat.systemAlerts.test(actorOf(adam), 'one');
  await round();
  expect(await lines()).toEqual([expect.stringMatching(/^\[open\] 🔔 Test: adam sent/)]);
});
