import { expect, it, vi } from 'vitest';
import type { Dispatch } from '../../src/features/messaging/notifications/outbox/dispatch.js';
import { outboxTables } from '../../src/features/messaging/notifications/outbox/tables.js';
import { SendQueues } from '../../src/features/messaging/notifications/outbox/send-queues.js';
import type { NotificationKind } from '../../src/features/messaging/notifications/outbox/kinds.js';
import { securityTables } from '../../src/features/messaging/notifications/security-tables.js';
import type { Chat } from '../../src/features/create-chat.js';
import type { ContactKind } from '../../src/model/content/urgent-timeline.js';
import { setUpEncryption } from '../testkit/domain/encryption.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { deliver } from '../testkit/domain/outbox.js';
import { startPaging } from '../testkit/domain/paging-world.js';

const down = { status: 'temporary', cause: 'down' } as const;
const minute = 60_000;

/** Cat has a device and these contact methods, and is told that a page has reached nobody. Only the test runs rounds. */
async function start(kinds: readonly ContactKind[], schema?: number) {
  const providers = new FakeProviders();
  const world = await startPaging({ leads: () => false, paging: providers, schema });
  const { chat, clock, cat, id, store } = world;
  await world.addPhone('cat');
  for (const kind of kinds) {
    const method = await chat.contactMethods.add(cat, { kind, address: '+15550100123' });
    await chat.contactMethods.verify(cat, method, providers.lastCode);
  }
  const tell = async (event = 'one', conversationId = id) =>
    chat.notices.tell([cat.accountId], { id: event, kind: 'page-unreached', conversationId });
  const round = async (wait = 0, node: Chat = chat) => {
    clock.now += wait;
    for (let i = 0; i < 2; i += 1) await deliver(node, node.notices.job);
  };
  const paged = () => providers.pages.map(({ kind }) => kind).join();
  const rows = async () => store.count(outboxTables.delivery.startingWith());
  return { ...world, providers, tell, round, paged, rows };
}

it.each([8, 9])(
  'retries an urgent notice by SMS and call after its push has arrived, at schema %i',
  async (schema) => {
    const { providers, outside, tell, round, paged, rows } = await start(['sms', 'voice'], schema);
    providers.failures.set('sms', down).set('voice', down);
    await tell();
    for (let i = 0; i < 5; i += 1) await round(5 * minute);
    expect([paged(), await rows()]).toEqual(['', 3]);
    providers.failures.clear();
    providers.states.set('sms', { status: 'delivered' }).set('voice', { status: 'delivered' });
    for (let i = 0; i < 3; i += 1) await round(5 * minute);
    expect([paged(), outside.notices, await rows()]).toEqual(['sms,voice', ['page-unreached cat'], 0]);
  },
);

it('lets another node continue without repeating what has arrived', async () => {
  const { chat, providers, outside, tell, round, paged, startNode } = await start(['sms']);
  providers.failures.set('sms', down);
  await tell();
  await round();
  await chat.close();
  providers.failures.clear();
  await round(0, await startNode(() => false));
  expect([paged(), outside.notices]).toEqual(['sms', ['page-unreached cat']]);
});

it('sends a notice again if the provider loses it, at most four times', async () => {
  const { providers, tell, round } = await start(['sms']);
  providers.states.set('sms', down);
  await tell();
  for (let i = 0; i < 20; i += 1) await round(9 * minute);
  expect(providers.pages).toHaveLength(5);
});

it("doesn't let a failing phone hold back the next notice, and stops retrying a dismissed one", async () => {
  const { chat, cat, providers, outside, tell, round, paged } = await start(['sms']);
  providers.failures.set('sms', down);
  await tell();
  await round();
  await tell('two', 'another');
  await round(10_000);
  expect(outside.notices).toHaveLength(2);
  await chat.notices.dismiss(
    cat,
    (await chat.notices.list(cat)).map(({ id }) => id),
  );
  providers.failures.clear();
  await round(5 * minute);
  expect(paged()).toBe('');
});

it('has the notice about reset keys sent by another node, if its own has stopped', async () => {
  const emails: string[] = [];
  const { chat, store, cat, outside, addAddress, startNode } = await start([], 8);
  await addAddress('cat');
  outside.onEmail = ({ subject }) => emails.push(subject);
  await setUpEncryption(chat, cat);
  await setUpEncryption(chat, cat);
  await chat.close();
  const sender = await startNode(() => false);
  await deliver(sender, sender.securityNotices.timers);
  expect(emails).toEqual([expect.stringContaining('encryption keys')]);
  expect(await store.count(securityTables.securityNotice.startingWith())).toBe(0);
});

it('keeps a connection to the mail server free for pages, and sends the other emails by priority', async () => {
  const queues = new SendQueues();
  const begun: string[] = [];
  const ends: (() => void)[] = [];
  const kinds: NotificationKind[] = ['invitation', 'invitation', 'invitation', 'drill', 'security', 'page'];
  const sends = kinds.map(async (kind) =>
    queues.email(kind, kind, async () => {
      begun.push(kind);
      await new Promise<void>((resolve) => ends.push(resolve));
    }),
  );
  await expect.poll(() => begun.toSorted()).toEqual(['invitation', 'invitation', 'page']);
  await expect.poll(() => (ends.shift()?.(), begun.slice(3))).toEqual(['security', 'drill', 'invitation']);
  for (const end of ends) end();
  await Promise.all(sends);
});

it('leaves a notification to the next node once its turn has ended', async () => {
  let leads = true;
  const { chat, clock, cat, addPhone } = await startPaging({ leads: () => leads });
  await addPhone('cat', 'fails');
  const payload = { id: 'page', seq: 1, urgent: { conversationId: 'c', seq: 1, token: 't' } };
  const send = vi.fn(async (dispatch: Dispatch) =>
    dispatch.push({ accountIds: [cat.accountId] }, { lifetime: 60, payload: () => payload }),
  );
  const ended = chat.outbox.add({ kind: 'page', id: 'early', send });
  await chat.outbox.round();
  leads = false;
  clock.now += minute;
  expect([await ended, await chat.outbox.add({ kind: 'page', id: 'late', send })]).toEqual([false, false]);
  expect(send).toHaveBeenCalledOnce();
});
