import { expect, it, vi } from 'vitest';
import { twilioState } from '../../src/adapters/phones/twilio-states.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import { tables } from '../../src/chat/tables/tables.js';
import {
  readAllRecipients,
  updateMethod,
  readContacts,
} from '../../src/features/paging/contact-methods/contact-rows.js';
import type { PageState } from '../../src/features/paging/contact-methods/paging-providers.js';
import { parseReply } from '../../src/features/paging/contact-methods/reply-codes.js';
import { contactTables } from '../../src/features/paging/contact-methods/tables.js';
import type { ContactKind } from '../../src/model/content/urgent-timeline.js';
import { pagingConditions } from '../../src/operations/health/paging-conditions.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { deliver } from '../testkit/domain/outbox.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { password } from '../testkit/domain/test-chat.js';
import { expectRefusal, hour, step } from '../testkit/domain/urgent-group.js';

const number = '+15550100123';
const addresses = { ntfy: '', pushover: 'u'.repeat(30), sms: number, voice: number };

async function world(leads = (): boolean => true) {
  const providers = new FakeProviders();
  const all = await startPaging({ leads, paging: providers });
  const { chat, cat } = all;
  const add = async (kind: ContactKind, delaySeconds = 0) => {
    const id = await chat.contactMethods.add(cat, { kind, address: addresses[kind], delaySeconds });
    await chat.contactMethods.verify(cat, id, providers.lastCode);
    return id;
  };
  const paged = () => providers.pages.map(({ kind }) => kind).join();
  const token = () => providers.sent.at(-1)?.token ?? '';
  const conditions = () => pagingConditions(chat.providerHealth.current).map(({ id }) => id);
  const states = async () => (await chat.contactMethods.get(cat)).methods.map(({ state }) => state).join();
  return { ...all, providers, add, paged, token, conditions, states };
}

it.each([
  ['ACK 123', { type: 'acknowledge', code: '123' }],
  [' #123. ', { type: 'acknowledge', code: '123' }],
  ['Ok!', { type: 'acknowledge' }],
  ['1', { type: 'acknowledge' }],
  ["can't take 123", { type: 'other' }],
  ['Stop', { type: 'stop' }],
])('reads the reply %s', (text, reply) => expect(parseReply(text)).toEqual(reply));

it.each([
  ['+44 07700 900123', '+447700900123'],
  ['+49 (0)30 901820', '+4930901820'],
  ['+33 06 39 98 12 34', '+33639981234'],
  ['+39 06 6988 1234', '+390669881234'],
  ['+7 812 123 4567', '+78121234567'],
  ['+999 1234 5678', '+99912345678'],
])('stores %s as %s', async (address, stored) => {
  const { chat, cat } = await world();
  await chat.contactMethods.add(cat, { kind: 'sms', address });
  expect((await chat.contactMethods.get(cat)).methods).toMatchObject([{ address: stored }]);
});

it('pages, exports and imports a number that was stored with its zero', async () => {
  const { cat, store, add, providers, send, settle } = await world();
  const address = '+4407700900123';
  await updateMethod(store, cat.accountId, await add('sms'), () => ({ address }));
  await send('@cat fire');
  await settle();
  expect(JSON.stringify(providers.pages)).toContain(address);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toContain(address);
});

it('pages no unverified method, and bounds tries and codes across accounts', async () => {
  const { chat, cat, dan, providers, send, settle, paged } = await world();
  const methods = chat.contactMethods;
  await expectRefusal(methods.add(cat, { kind: 'sms', address: '0171 555' }), 'CONTACT_NUMBER_INVALID');
  const id = await methods.add(cat, { kind: 'sms', address: '+1 (555) 010-0123' });
  for (let i = 0; i < 5; i += 1) await expectRefusal(methods.verify(cat, id, '0'), 'CONTACT_CODE_WRONG');
  await expectRefusal(methods.verify(cat, id, providers.lastCode), 'CONTACT_CODE_WRONG');
  await send('@cat fire');
  await settle();
  expect(paged()).toBe('');
  for (let i = 0; i < 4; i += 1) await methods.sendCode(cat, id);
  await expectRefusal(methods.add(dan, { kind: 'voice', address: number }), 'CONTACT_CODES_TOO_MANY');
});

it('calls after the delay on the next leader, and a key on another node ends everything', async () => {
  let leads = true;
  const { chat, clock, providers, add, send, settle, paged, token, startNode, summary, timeline } =
    await world(() => leads);
  await add('pushover');
  await add('voice', 90);
  const sent = await send('@cat the secret is out');
  await settle();
  expect(paged()).toBe('pushover');
  leads = false;
  await startNode(() => true);
  clock.now += 90_000;
  await expect.poll(async () => timeline(sent)).toContain('send: cat voice accepted');
  expect(paged()).toBe('pushover,voice');
  expect(JSON.stringify(providers.pages.map(({ title, text }) => [title, text]))).not.toMatch(/secret|ben/);
  expect(await chat.pagingCallbacks.keyPressed(token(), '2')).toMatchObject({ askAgain: true });
  await chat.pagingCallbacks.keyPressed(token(), '1');
  expect(await summary(sent)).toMatchObject({ state: 'acknowledged', endedBy: 'cat' });
  await expect.poll(() => providers.canceled).toEqual(['pushover']);
  expect(await timeline(sent)).not.toContain('send: reachedNobody');
});

it('has a call and its result in the timeline before its node can die with them, and counts each once', async () => {
  const { chat, store, clock, providers, add, send, token, timeline } = await world();
  await add('voice');
  const commit = store.commit.bind(store);
  const shown: string[][] = [];
  let fails = false;
  vi.spyOn(store, 'commit').mockImplementation(async (request) => {
    const isLadder = request.writes.some((one) => 'key' in one && contactTables.ladder.has(one.key));
    if (isLadder && providers.pages.length > 0) shown.push(await timeline(await sending));
    if (isLadder && fails) throw new StoreError('UNAVAILABLE', 'no majority');
    return commit(request);
  });
  const sending = send('@cat fire');
  const report = async () => chat.pagingCallbacks.stateChanged(token(), { status: 'unanswered' });
  await expect.poll(() => shown[0]).toContain('send: cat voice accepted');
  fails = true;
  await expect(report()).rejects.toThrow();
  expect(shown.at(-1)).toContain('send: cat voice noAnswer');
  fails = false;
  clock.now += 1_000;
  await report();
  const { conversationId, seq } = await sending;
  const rows = await readRows(store, tables.timelineEntry.range(conversationId, seq));
  expect(rows.flatMap(({ record }) => (record.method === 'voice' ? record.count : []))).toEqual([1, 1]);
});

it('counts a result once if two nodes hear of it at the same time', async () => {
  const { chat, store, clock, add, send, token, timeline, startNode } = await world();
  await add('voice');
  const sent = await send('@cat fire');
  await expect.poll(async () => timeline(sent)).toContain('send: cat voice accepted');
  const other = await startNode(() => false);
  const commit = store.commit.bind(store);
  const held: (() => void)[] = [];
  vi.spyOn(store, 'commit').mockImplementation(async (request) => {
    if (held.length < 2 && request.writes.some((one) => 'key' in one && tables.timelineEntry.has(one.key)))
      await new Promise<void>((resume) => held.push(resume));
    return commit(request);
  });
  const reports = [];
  for (const node of [chat, other]) {
    clock.now += 5;
    reports.push(node.pagingCallbacks.stateChanged(token(), { status: 'unanswered' }));
    await expect.poll(() => held.length).toBe(reports.length);
  }
  for (const resume of held) resume();
  await Promise.all(reports);
  const rows = await readRows(store, tables.timelineEntry.range(sent.conversationId, sent.seq));
  expect(rows.flatMap(({ record }) => (record.result === 'noAnswer' ? record.count : []))).toEqual([1]);
});

it('shows a call and its result in the timeline although the store fails just after each', async () => {
  const { chat, store, providers, add, send, paged, token, timeline } = await world();
  await add('voice');
  const commit = store.commit.bind(store);
  let failures = 1;
  let isDown = false;
  vi.spyOn(store, 'commit').mockImplementation(async (request) => {
    const writes = (has: (key: Uint8Array) => boolean) =>
      request.writes.some((one) => 'key' in one && has(one.key));
    if (isDown && writes((key) => tables.timelineEntry.has(key))) {
      isDown = false;
      throw new StoreError('UNAVAILABLE', 'no majority');
    }
    const result = await commit(request);
    if (failures === 0 || providers.pages.length === 0 || !writes((key) => contactTables.ladder.has(key)))
      return result;
    failures -= 1;
    isDown = true;
    throw new StoreError('UNAVAILABLE', 'no majority');
  });
  const sent = await send('@cat fire');
  await expect.poll(async () => timeline(sent)).toContain('send: cat voice accepted');
  failures = 1;
  await expect(chat.pagingCallbacks.stateChanged(token(), { status: 'unanswered' })).rejects.toThrow();
  await expect.poll(async () => timeline(sent)).toContain('send: cat voice noAnswer');
  expect(paged()).toBe('voice');
});

it('tries the next method although writes to the timeline hang', async () => {
  const { chat, store, add, send, settle, paged, token } = await world();
  await add('voice');
  await add('sms', 300);
  await send('@cat fire');
  await settle();
  const commit = store.commit.bind(store);
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  vi.spyOn(store, 'commit').mockImplementation(async (request) => {
    if (request.writes.some((one) => 'key' in one && tables.timelineEntry.has(one.key))) await resumed;
    return commit(request);
  });
  const reported = chat.pagingCallbacks.stateChanged(token(), { status: 'unanswered' });
  await expect.poll(paged).toContain('sms').finally(resume);
  await reported;
});

it('starts a delayed method at once, and goes on to the next step when the call is not answered', async () => {
  const { chat, outside, add, addPhone, setPolicy, send, settle, paged, token, timeline } = await world();
  await add('voice', 120);
  await addPhone('dan');
  await setPolicy({ steps: [{ ...step, afterSeconds: 600 }] });
  const sent = await send('@cat fire');
  await settle();
  expect([paged(), outside.notified]).toEqual(['voice', []]);
  await chat.pagingCallbacks.stateChanged(token(), { status: 'unanswered' });
  await expect.poll(() => outside.notified).toEqual(['push dan']);
  expect(await timeline(sent)).toEqual(
    expect.arrayContaining(['send: cat voice noAnswer', 'send: reachedNobody']),
  );
});

it('falls through failing methods, and blames the provider or the address', async () => {
  const { chat, cat, providers, add, send, settle, paged, conditions, states, told } = await world();
  const ids = [await add('pushover'), await add('sms', 300)];
  await add('ntfy', 600);
  providers.failures.set('pushover', { status: 'misconfigured', cause: 'invalid token' });
  providers.failures.set('sms', { status: 'bad-address', cause: 'no such number' });
  await send('@cat fire');
  await settle();
  expect([paged(), await states(), await told('contact-broken')]).toEqual([
    'ntfy',
    'ready,broken,ready',
    'cat',
  ]);
  await expect.poll(conditions).toEqual(['PAGING_REJECTED']);
  providers.failures.clear();
  for (const id of ids) await chat.contactMethods.test(cat, id);
  expect(await told('contact-broken')).toBe('');
  await expect.poll(conditions).toEqual([]);
  providers.kinds = ['ntfy'];
  expect(conditions()).toEqual(['PAGING_NOT_CONFIGURED']);
});

it("shows a person their providers' states without the errors, and whether they get push notifications", async () => {
  const { chat, cat, providers, add, addPhone } = await world();
  const ids = [await add('pushover'), await add('ntfy'), await add('sms')];
  const get = async () => chat.contactMethods.get(cat);
  const providerStates = async () => (await get()).methods.map(({ providerState }) => providerState);
  const testAll = async () => {
    for (const id of ids) await chat.contactMethods.test(cat, id);
  };
  expect(await providerStates()).toEqual(['ready', 'ready', 'ready']);
  providers.failures.set('pushover', { status: 'misconfigured', cause: 'secret detail' });
  providers.failures.set('ntfy', { status: 'temporary', cause: 'secret detail' });
  await testAll();
  await testAll();
  await chat.pagingAdmin.update(operator, { workspaceSmsPerDay: 1 });
  expect(await providerStates()).toEqual(['rejected', 'failing', 'limited']);
  expect(await chat.reachability.unreachable([cat.accountId])).toEqual([cat.accountId]);
  expect(JSON.stringify(await get())).not.toContain('secret detail');
  providers.failures.clear();
  await chat.pagingAdmin.update(operator, { workspaceSmsPerDay: 100 });
  await testAll();
  expect(await providerStates()).toEqual(['ready', 'ready', 'ready']);
  expect(await chat.reachability.unreachable([cat.accountId])).toEqual([]);

  await addPhone('dan');
  expect((await get()).hasPush).toBe(false);
  await addPhone('cat');
  expect((await get()).hasPush).toBe(true);
});

it('never lets a late reply acknowledge another page, and obeys STOP', async () => {
  const { chat, ben, providers, add, send, settle, summary, states } = await world();
  await add('sms');
  await chat.pagingAdmin.update(operator, { withText: true });
  const first = await send('@cat fire');
  await settle();
  await chat.urgent.cancel(ben, first);
  const second = await send('@cat smoke');
  await settle();
  expect(providers.pages[1]?.text).toContain('smoke');
  const [old = '', current = ''] = providers.pages.map(({ prompt = '' }) => prompt.replace(/\D/g, ''));
  const reply = async (text: string) => chat.pagingCallbacks.smsReceived(number, text);
  expect(await reply('ok')).toContain('several messages');
  expect(await reply(old)).toContain('no longer needs');
  expect(await chat.pagingCallbacks.smsReceived('+15550100999', current)).toBeUndefined();
  expect(await summary(second)).toMatchObject({ state: 'open' });
  await reply(`ack ${current}`);
  expect(await summary(second)).toMatchObject({ state: 'acknowledged' });
  await reply('STOP');
  expect(await states()).toBe('stopped');
  await reply('START');
  expect(await states()).toBe('ready');
});

it("makes one call at a time, and reports the workspace's limit", async () => {
  const { chat, clock, add, send, settle, paged, timeline, conditions } = await world();
  await add('voice');
  await chat.pagingAdmin.update(operator, { workspaceCallsPerDay: 2 });
  const all = [await send('@cat one'), await send('@cat two'), await send('@cat three')];
  const lines = async () => (await Promise.all(all.map(async (one) => timeline(one)))).flat().join();
  await settle();
  expect(paged()).toBe('voice');
  expect(await lines()).not.toContain('reachedNobody');
  clock.now += 60_000;
  await expect.poll(lines).toMatch(/voice limited/);
  await expect.poll(lines).toMatch(/reachedNobody/);
  await expect.poll(paged).toBe('voice,voice');
  await expect.poll(conditions).toEqual(['PAGING_LIMIT_REACHED']);
});

it('repeats ntfy but no SMS, renews Pushover, and polls for its acknowledgment', async () => {
  const { clock, providers, add, send, settle, paged, summary } = await world();
  for (const kind of ['ntfy', 'sms', 'pushover'] as const) await add(kind);
  const sent = await send('@cat fire');
  await settle();
  await settle(120);
  expect(paged().split(',').sort()).toEqual(['ntfy', 'ntfy', 'pushover', 'sms']);
  const later = (look: () => unknown) => () => ((clock.now += 1_000), look());
  providers.states.set('pushover', { status: 'unanswered' });
  await expect.poll(later(paged)).toMatch(/pushover.*pushover/);
  providers.states.set('pushover', { status: 'acknowledged' });
  await expect.poll(later(async () => summary(sent))).toMatchObject({ state: 'acknowledged' });
});

it("takes at ntfy's path only the token of a current topic", async () => {
  const { chat, cat, providers, add, send, settle, summary } = await world();
  const [topic] = [await add('ntfy'), await add('voice')];
  const sent = await send('@cat fire');
  await settle();
  const tokenOf = (kind: ContactKind) => providers.pages.find((one) => one.kind === kind)?.token ?? '';
  expect(await chat.pagingCallbacks.isGenuine(tokenOf('ntfy'), 'pushover')).toBe(false);
  expect(await chat.pagingCallbacks.acknowledged(tokenOf('voice'), 'ntfy')).toBe(false);
  await chat.contactMethods.remove(cat, topic);
  expect(await chat.pagingCallbacks.acknowledged(tokenOf('ntfy'), 'ntfy')).toBe(false);
  expect(await summary(sent)).toMatchObject({ state: 'open' });
});

it("clears ntfy's earlier notifications too", async () => {
  const { chat, providers, add, send, settle, token } = await world();
  await add('ntfy');
  await send('@cat fire');
  for (const seconds of [0, 120, 120]) await settle(seconds);
  await chat.pagingCallbacks.acknowledged(token(), 'ntfy');
  await expect.poll(() => providers.canceled).toEqual(['ntfy', 'ntfy', 'ntfy']);
});

it('clears a notification whose result was never stored, but none that ntfy has refused', async () => {
  const { chat, store, clock, providers, add, send, settle, token } = await world();
  await add('ntfy');
  const rungs = async () =>
    (await readRows(store, contactTables.ladder.range())).flatMap(({ record }) => record.rungs);
  providers.failures.set('ntfy', { status: 'temporary', cause: 'down' });
  await send('@cat fire');
  await settle();
  expect(await rungs()).toMatchObject([{ state: 'failed' }]);
  providers.failures.clear();
  const commit = store.commit.bind(store);
  let isLost = false;
  vi.spyOn(store, 'commit').mockImplementation(async (request) => {
    const isLadder = request.writes.some((one) => 'key' in one && contactTables.ladder.has(one.key));
    if (!isLadder || providers.pages.length === 0 || isLost) return commit(request);
    isLost = true;
    throw new StoreError('UNAVAILABLE', 'no majority');
  });
  clock.now += 10_000;
  await expect.poll(() => isLost).toBe(true);
  expect(await rungs()).toMatchObject([{ state: 'sending', reference: '' }]);
  const cancel = vi.spyOn(providers, 'cancel');
  await chat.pagingCallbacks.acknowledged(token(), 'ntfy');
  await expect.poll(rungs).toEqual([]);
  expect(cancel.mock.calls.map((call) => call.slice(0, 2))).toEqual(
    providers.pages.map(({ address, id }) => ['ntfy', `${address}/${id}`]),
  );
});

it('hides a block, and waits for the end of quiet hours', async () => {
  const { chat, clock, ann, cat, add, send, settle, paged, timeline } = await world();
  await add('sms');
  await chat.blocks.block(cat, 'ben');
  const blocked = await send('@cat fire');
  await settle();
  expect(await timeline(blocked)).toContain('send: cat sms accepted');
  await chat.quiet.update(cat, { until: clock.now + hour / 60 });
  await send('@cat smoke', {}, ann);
  await settle();
  expect(paged()).toBe('');
  clock.now += hour / 60;
  await expect.poll(paged).toBe('sms');
});

it('sends drills the same way, and exports methods and settings', async () => {
  const { chat, store, add, paged, token } = await world();
  await add('ntfy');
  await chat.pagingAdmin.update(operator, { smsBurst: 3 });
  await chat.drills.admin.start(operator, 'one', ['cat']);
  await deliver(chat, chat.drills.sender);
  await expect.poll(paged).toBe('ntfy');
  await chat.pagingCallbacks.acknowledged(token(), 'ntfy');
  expect((await chat.drills.admin.results(operator, 'one')).results[0]?.answerTime).not.toBeNull();
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toMatch(/holdfast-[\da-f]{32}[^]*"sms_burst":3/);
});

it('rings the sender when a page reaches nobody, and forgets a deleted account', async () => {
  const { chat, store, cat, providers, add, send, settle } = await world();
  await add('sms');
  await send('@dan fire', {}, cat);
  await settle();
  await expect.poll(() => providers.pages[0]?.text).toContain('reached nobody');
  await chat.accounts.delete(cat, { password });
  await expect.poll(async () => readAllRecipients(store)).toEqual([]);
});

it('sends a text again that Twilio has lost for a passing reason, four times at most', async () => {
  const { chat, store, clock, providers, add, send, settle, token } = await world();
  await add('sms');
  await send('@cat fire');
  await settle();
  const lose = async () =>
    chat.pagingCallbacks.stateChanged(token(), { status: 'temporary', cause: 'queue overflow' });
  const rungs = async () =>
    (await readRows(store, contactTables.ladder.range())).flatMap(({ record }) => record.rungs);
  for (const [i, delay] of [5_000, 30_000, 120_000, 300_000].entries()) {
    await lose();
    clock.now += delay;
    await expect
      .poll(async () => (await rungs()).map(({ send, state }) => `${send} ${state}`))
      .toEqual([`${i + 2} accepted`]);
  }
  await lose();
  expect(await rungs()).toMatchObject([{ state: 'undelivered', nextTime: 0 }]);
  expect(providers.pages).toHaveLength(5);
});

it('follows a verification code to its end, and takes no accepted one for a recovery', async () => {
  const { chat, cat, dan, add, token, conditions } = await world();
  await add('sms');
  const unregistered = { status: 'misconfigured', cause: 'the number is not registered' } as const;
  await chat.pagingCallbacks.stateChanged(token(), unregistered, 'sms');
  await expect.poll(conditions).toEqual(['PAGING_REJECTED']);
  const id = await chat.contactMethods.add(dan, { kind: 'sms', address: '+15550100124' });
  expect((await chat.contactMethods.get(cat)).methods).toMatchObject([{ providerState: 'rejected' }]);
  // The report can also come when the method is not stored.
  await chat.contactMethods.remove(dan, id);
  await chat.pagingCallbacks.stateChanged(token(), { status: 'delivered' }, 'sms');
  await expect.poll(conditions).toEqual([]);
});

it('blames one filtered text on its recipient alone, and shows admins the cause', async () => {
  const { chat, add, send, settle, token, states } = await world();
  await add('sms');
  await send('@cat fire');
  await settle();
  await chat.pagingCallbacks.stateChanged(token(), twilioState('undelivered', 30_007));
  const sms = (await chat.providerHealth.status()).providers.find(({ kind }) => kind === 'sms');
  expect([await states(), sms?.state]).toEqual(['broken', 'ready']);
  expect(sms?.lastError?.text).toContain('30007');
});

it('repeats only the cancellations that have failed', async () => {
  const { chat, store, providers, add, send, settle, token } = await world();
  await add('ntfy');
  await add('pushover');
  await send('@cat fire');
  await settle();
  const asked: ContactKind[] = [];
  vi.spyOn(providers, 'cancel').mockImplementation(async (kind) => {
    asked.push(kind);
    return Promise.resolve(kind === 'pushover' || asked.filter((one) => one === 'ntfy').length > 1);
  });
  await chat.pagingCallbacks.acknowledged(token(), providers.sent.at(-1)?.kind ?? 'ntfy');
  await expect.poll(async () => readRows(store, contactTables.ladder.range())).toEqual([]);
  expect(asked.toSorted()).toEqual(['ntfy', 'ntfy', 'pushover']);
});

it.each(['verified here', 'added by 0.5.0'])(
  'takes a topic that was %s as unverified on another ntfy server, and still sends to it',
  async (origin) => {
    const { chat, store, cat, providers, add, send, settle, paged, states, timeline } = await world();
    const methods = chat.contactMethods;
    const id = await add('ntfy');
    if (origin === 'added by 0.5.0') {
      await transact(store, async (tx) => {
        const row = (await tx.readRow(contactTables.contacts.at(cat.accountId))) ?? expect.fail();
        for (const method of row.record.methods) Reflect.deleteProperty(method, 'server');
        tx.put(row, row.record);
      });
      const serverOf = async () => (await readContacts(store, cat.accountId)).methods[0]?.server;
      await expect.poll(serverOf).toBe(providers.ntfyUrl);
    }
    const standing = async () => [await states(), (await methods.withMethod([cat.accountId])).size];
    providers.ntfyUrl = 'https://other.example';
    expect(await standing()).toEqual(['unverified', 0]);
    const sent = await send('@cat fire');
    await settle();
    expect(paged()).toBe('ntfy');
    expect(await timeline(sent)).toEqual(
      expect.arrayContaining(['send: cat ntfy undelivered', expect.stringContaining('owners')]),
    );
    await expectRefusal(methods.verify(cat, id, providers.lastCode), 'CONTACT_CODE_WRONG');
    await methods.sendCode(cat, id);
    await methods.verify(cat, id, providers.lastCode);
    expect(await standing()).toEqual(['ready', 1]);
  },
);

it("shows that the latest verification code hasn't arrived", async () => {
  const { chat, clock, cat, token } = await world();
  const id = await chat.contactMethods.add(cat, { kind: 'sms', address: number });
  const resultAfter = async (sent: string, state: PageState) => {
    await chat.pagingCallbacks.stateChanged(sent, state, 'sms');
    return (await chat.contactMethods.get(cat)).methods[0]?.lastTest?.result;
  };
  const [first, lost] = [token(), twilioState('undelivered', 30_007)];
  expect(await resultAfter(first, lost)).toBe('undelivered');
  clock.now += 1_000;
  await chat.contactMethods.sendCode(cat, id);
  expect(await resultAfter(first, lost)).toBeUndefined();
  expect(await resultAfter(token(), { status: 'delivered' })).toBeUndefined();
});
