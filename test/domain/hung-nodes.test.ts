import { expect, it } from 'vitest';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import { alertTables } from '../../src/features/paging/alerts/tables.js';
import { operator } from '../testkit/domain/admin.js';
import { runJobs, startMonitorWorld, stateOf } from '../testkit/domain/monitors.js';
import { password } from '../testkit/domain/test-chat.js';
import { checkStore } from '../testkit/store/check-store.js';
import { hangingAt } from '../testkit/store/faulty-store.js';

it("a leader that wakes up doesn't resolve the page of a monitor's next outage (G16)", async () => {
  const { store, addMonitor, addNode, after, messages } = await startMonitorWorld();
  const { call } = await addMonitor();
  await call('failed');
  await after(0);
  await call('alive');
  const slow = hangingAt(store, alertTables.post, async () => {
    await after(0);
    await call('failed');
    await after(0);
  });
  await runJobs(await addNode(slow));
  expect((await messages()).map(stateOf)).toEqual(['resolved', 'open']);
});

it('a node that wakes up leaves no second profile of a bot', async () => {
  const { chat, store, ann, conversationId, addNode } = await startMonitorWorld();
  const request = { conversationId, name: 'builds' };
  const node = await addNode(hangingAt(store, tables.profile, async () => chat.bots.create(ann, request)));
  await node.bots.create(ann, request);
  expect(await checkStore(store)).toEqual([]);
});

it("two creations of a bot share an ID, but don't take that of a deleted bot", async () => {
  const { chat, store, ann, conversationId, addNode } = await startMonitorWorld();
  const request = { conversationId, name: 'builds' };
  let begun;
  const slow = hangingAt(store, tables.profile, async () => {
    begun = (await readRow(store, tables.bot.at(conversationId, 'builds[bot]')))?.record.accountId;
    await chat.bots.create(ann, request);
  });
  const { accountId } = await (await addNode(slow)).bots.create(ann, request);
  expect(accountId).toBe(begun);
  await chat.administration.delete(operator, { username: 'builds[bot]', freeName: true });
  expect((await chat.bots.create(ann, request)).accountId).not.toBe(accountId);
});

it("a node that wakes up leaves no deleted person's name in a new team (G8)", async () => {
  const { chat, store, ben, addNode } = await startMonitorWorld();
  const node = await addNode(
    hangingAt(store, tables.team, async () => chat.accounts.delete(ben, { password })),
  );
  const creation = node.teams.create(operator, { name: 'backend', usernames: ['ann', 'ben'] });
  await expect(creation).rejects.toMatchObject({ reason: 'ACCOUNT_NOT_FOUND' });
  expect(await readRow(store, tables.team.at('backend'))).toBeUndefined();
});
