import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { desktop, phone, TestBrowser } from '../testkit/browser/browser.js';
import { inOutbox, offlineCopy } from '../testkit/browser/on-device.js';
import { copied, openOperations, prepare, readsCopy } from '../testkit/browser/runbook.js';
import { named, pattern, regex, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { connect, join } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({ intercepts: true });

it('shows the pins and newest messages of a group that was never opened while all servers are gone', async () => {
  const [port = 0] = await freePorts(1);
  const config = { host: '127.0.0.1', web_port: port };
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder, { config });
  const { client, ann, asAnn, ben, operations, open } = await prepare(browser, server, 60, true);
  const { page } = ann;
  const content = { type: { case: 'urgent' as const, value: {} } };
  await client.messages.sendMessage(
    { target: operations.target, text: 'Fire', clientMessageId: 'u', content },
    ben,
  );
  await open();
  await copied(page, ['call the owner', 'update 59.'], ['an old checklist']);
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await server.stop();
  await openOperations(page);
  await readsCopy(page, 'update 59.');

  // The model's cache lacks the group, as it does those far down the list.
  await page.addInitScript(`indexedDB.open('holdfast-kept').onsuccess = ({ target: { result } }) =>
    result.transaction('texts', 'readwrite').objectStore('texts').clear()`);
  await page.setViewportSize(phone);
  await open();
  await openOperations(page);
  await readsCopy(page, 'update 59.');
  await page.getByRole('dialog').getByRole('button', named('common.close')).click();
  await page
    .getByRole('group', named('urgent.label'))
    .getByText(regex`${t('urgent.state.open')}|${t('urgent.state.nobody')}`)
    .waitFor();
  await page
    .getByRole('list', named('conversation.messagesIn', { name: 'Operations' }))
    .getByText('update 60.')
    .scrollIntoViewIfNeeded();

  // The copy lacks the first unread messages, so reading begins there.
  const again = await ServerProcess.start(folder, { config });
  await page.getByText('an old checklist').waitFor();
  expect(
    await page.getByText(regex`${t('messages.savedCopy')}|${pattern('messages.savedCopyFrom')}`).count(),
  ).toBe(0);
  const { conversation } = await connect(again.address).conversations.getConversation(
    { target: operations.target },
    asAnn,
  );
  expect(conversation?.readSeq).toBeLessThan(30n);
  await page.setViewportSize(desktop);
  await page.getByRole('button', { name: pattern('list.account') }).click();
  await page.getByRole('menuitem', named('common.logOut')).click();
  await eventually('the copy is erased', async () => (await offlineCopy(page)) === '');
});

it('shows who is on call after a reload without a server, although On-call was never opened', async () => {
  const server = await ServerProcess.start(await temporaryFolder(), {
    config: { host: '127.0.0.1', web_port: 0 },
  });
  const { client, ann, ben, open } = await prepare(browser, server, 0, true);
  const { page } = ann;
  const { onCall } = client;
  const cleo = await join(client, 'cleo');
  await client.people.setProfile({ displayName: 'Cleo Marsh' }, cleo);
  const layers = [{ people: ['ben'], start: '2024-01-01T09:00', turnHours: 168 }];
  for (const name of ['backup', 'primary'])
    await onCall.createSchedule({ settings: { name, timeZone: 'UTC', layers } }, ben);
  const requests = ann.calls.record('ListSchedules', 'GetSchedule');
  await open();
  await copied(page, ['"primary"']);
  const shift = { username: 'cleo', endTime: timestampFromMs(Date.now() + 86_400_000) };
  await onCall.addOverride({ name: 'primary', shift }, ben);
  await copied(page, ['Cleo Marsh', '"isOutdated":false']);
  expect(requests().map(({ method }) => method)).toEqual(['ListSchedules', 'ListSchedules']);

  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  await server.stop();
  await page.evaluate(`location.hash = '#/on-call'`);
  await page.reload();
  const note = page.getByRole('status').getByText(pattern('messages.savedCopyFrom'));
  const now = page.getByRole('region', named('schedules.onCallNow'));
  await now.getByRole('link', { name: 'Cleo Marsh' }).waitFor();
  await note.waitFor();
  await now.getByRole('link', { name: '@primary' }).click();
  await page.getByRole('region', named('schedules.overrides')).getByText('Cleo Marsh').waitFor();
  await note.waitFor();
  expect(await violations(ann)).toEqual([]);

  await page.evaluate(`location.hash = '#/settings/offline'`);
  await page.getByRole('checkbox', named('settings.offlineCopy')).uncheck();
  await eventually('the copy is erased', async () => (await offlineCopy(page)) === '');
});

it("keeps an urgent message's banner through a reload while no server responds, until a server says otherwise", async () => {
  const [port = 0] = await freePorts(1);
  const [folder, config] = [await temporaryFolder(), { host: '127.0.0.1', web_port: port }];
  const first = await ServerProcess.start(folder, { config });
  const ann = await join(connect(first.address), 'ann');
  const ben = await browser.person({ keepsPage: true });
  const { page } = ben;
  const banner = page.getByRole('region', named('urgent.title'));
  await ben.signUp(first.webAddress, 'ben');
  const target = { case: 'username' as const, value: 'ben' };
  const content = { type: { case: 'urgent' as const, value: {} } };
  const request = { target, text: 'Fire', clientMessageId: 'u', content };
  const { message } = await connect(first.address).messages.sendMessage(request, ann);
  const countCached = `new Promise((resolve) => (indexedDB.open('holdfast-kept').onsuccess = ({ target }) =>
    (target.result.transaction('holder').objectStore('holder').count('pending-urgent').onsuccess =
      (event) => resolve(event.target.result))))`;
  await expect.poll(async () => page.evaluate(countCached)).toBe(1);
  await page.evaluate('navigator.serviceWorker.ready.then(() => true)');
  ben.nodesFail = true;
  await first.stop();
  await page.reload();
  await banner.getByText('Fire').click();
  await page.getByRole('dialog').getByText(t('paged.offline')).waitFor();
  await page.getByRole('dialog').getByText(t('paged.othersUnknown')).waitFor();
  await page.keyboard.press('Escape');
  await banner.waitFor();

  const second = await ServerProcess.start(folder, { config });
  const { conversationId, seq } = message ?? expect.fail();
  await connect(second.address).urgent.cancelUrgent({ conversationId, seq }, ann);
  await banner.waitFor({ state: 'detached' });
  await expect.poll(async () => page.evaluate(countCached)).toBe(0);
});

it('follows what changed while the page was closed, in one tab, and ends with a revoked login', async () => {
  const server = await ServerProcess.start(await temporaryFolder(), {
    config: { host: '127.0.0.1', web_port: 0 },
  });
  const { client, ann, asAnn, ben, group, operations, pinned, old, open } = await prepare(
    browser,
    server,
    55,
  );
  const [left, deleted] = [await group('Left'), await group('Deleted')];
  for (const one of [left, deleted]) await one.say('confidential');
  const [typo, mistake] = [await operations.say('a typo'), await operations.say('a mistake')];
  await open();
  await copied(ann.page, ['call the owner', 'a typo', 'confidential'], ['"missing"']);
  await ann.closeTab();
  await client.messages.pinMessage({ ...pinned, remove: true }, ben);
  await client.messages.pinMessage(old, ben);
  await client.messages.editMessage({ ...typo, text: 'corrected', clientEditId: 'edit' }, ben);
  await client.messages.deleteMessages(
    { conversationId: mistake.conversationId, seqs: [mistake.seq], forEveryone: true },
    ben,
  );
  await client.conversations.removeMember({ conversationId: left.conversationId, username: 'ann' }, ben);
  await client.conversations.deleteGroup({ conversationId: deleted.conversationId }, ben);
  await operations.say('meanwhile');
  const requests = ann.calls.record('ListMessages', 'ListPinned', 'MarkRead');
  await open();
  const second = await ann.context.newPage();
  await second.goto(server.webAddress);
  await copied(
    second,
    ['an old checklist', 'corrected', 'meanwhile'],
    ['call the owner', 'a typo', 'a mistake', 'confidential'],
  );
  await ann.page.close();
  ann.page = second;
  await operations.say('for the second tab');
  await copied(second, ['for the second tab']);
  expect(requests().map(({ method }) => method)).toEqual(['ListPinned']);
  await client.sessions.logout({}, asAnn);
  await eventually('the copy is erased', async () => (await offlineCopy(second)) === '');
});

it('can be switched off, and gives its space to the outbox', async () => {
  const server = await ServerProcess.start(await temporaryFolder(), {
    config: { host: '127.0.0.1', web_port: 0 },
  });
  const { ann, open } = await prepare(browser, server, 1);
  const { page } = ann;
  await open();
  await copied(page, ['call the owner']);
  await page.goto(`${server.webAddress}/#/settings/data`);
  const choice = page.getByRole('checkbox', { name: t('settings.offlineCopy') });
  await choice.uncheck();
  await eventually('the copy is erased', async () => (await offlineCopy(page)) === '');
  await choice.check();
  await copied(page, ['call the owner']);

  await ann.talkTo('ben');
  await ann.intercept('SendMessage', { outcome: 'lost' });
  // The device is full until the copy is erased.
  await page.evaluate(`{
    const { put, delete: remove } = IDBObjectStore.prototype;
    let isFull = true;
    IDBObjectStore.prototype.put = function (...all) {
      if (isFull && this.name === 'outbox') throw new DOMException('full', 'QuotaExceededError');
      return put.apply(this, all);
    };
    IDBObjectStore.prototype.delete = function (key) {
      if (key.lower === 'offline-copy/') isFull = false;
      return remove.call(this, key);
    };
    undefined;
  }`);
  await ann.say('ben', 'urgent');
  await eventually('the copy is erased', async () => (await offlineCopy(page)) === '');
  await inOutbox(page, 'urgent');
  await page.reload();
  await ann.unsent('ben').filter({ hasText: 'urgent' }).waitFor();
});
