import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { PagingSettings } from '../../src/adapters/phones/paging-settings.js';
import { Phones } from '../../src/adapters/phones/phones.js';
import { PagingProviderClient } from '../../src/client/integrations/paging-provider-client.js';
import { readContacts } from '../../src/features/paging/contact-methods/contact-rows.js';
import type { ProviderName, ProviderSettings } from '../../src/model/content/provider-setup.js';
import { carryOver } from '../../src/operations/recovery/carry-over.js';
import { clusterRequestTimeout } from '../../src/rpc/limits/request-deadline.js';
import type { Store } from '../../src/storage/kv/store.js';
import { connect } from '../testkit/client/api-client.js';
import { clientOf } from '../testkit/client/chat-user.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { MockPushover } from '../testkit/external/pushover.js';
import { MockTwilio } from '../testkit/external/twilio.js';
import { UrlReceiver } from '../testkit/external/url-receiver.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { never, pageOf } from '../testkit/server/paging-node.js';

const blank: ProviderSettings = { url: '', account: '', sender: '', sms: true, voice: true };

async function startNode(store: Store, file?: PagingSettings) {
  const webServers: string[] = [];
  const tunnels = new Set<string>();
  const paging = new Phones(file, () => ({ webServers }), { allow: (url) => tunnels.add(url) });
  return { ...(await startChat({ store, paging })), paging, webServers, tunnels };
}

async function world() {
  const { store, folder } = await storeInFolder();
  const [node, pushover] = [await startNode(store), await MockPushover.start()];
  const ann = await joinAs(node, 'ann', 'owner');
  const owner = actorOf(ann);
  const set = async (provider: ProviderName, settings: Partial<ProviderSettings>, secret?: string) =>
    reasonOf(node.chat.providerStore.set(owner, provider, { ...blank, ...settings }, secret));
  const setPushover = async () => set('pushover', { url: pushover.url }, pushover.token);
  const addPushover = async ({ chat } = node) =>
    reasonOf(chat.contactMethods.add(ann, { kind: 'pushover', address: pushover.addUser() }));
  const setupOf = async (provider: ProviderName, { chat } = node) =>
    (await chat.providerStore.list(owner)).find((one) => one.provider === provider);
  return { ...node, node, folder, pushover, ann, owner, set, setPushover, addPushover, setupOf };
}

it('takes effect on every node without a restart, and ends there when it is removed', async () => {
  const { chat, store, paging, pushover, owner, setPushover, addPushover } = await world();
  const [other, lagging] = [await startNode(store), await startNode(store)];
  Object.assign(lagging.chat.storedProviders.follower, { take: () => undefined });
  expect(await addPushover()).toBe('CONTACT_KIND_OFF');
  await setPushover();
  expect(paging.kinds).toEqual(['pushover']);
  await eventually('the other node has the provider', () => other.paging.kinds.length > 0);
  expect([...other.tunnels]).toEqual([pushover.url]);
  expect(lagging.paging.kinds).toEqual([]);
  expect(await addPushover(lagging)).toBe('none');
  expect((await startNode(store)).paging.kinds).toEqual(['pushover']);

  await chat.providerStore.remove(owner, 'pushover');
  expect(paging.kinds).toEqual([]);
  await eventually('the other node has no provider', () => other.paging.kinds.length === 0);
});

it('is for owners only, is audited once, and never shows the secret', async () => {
  const { chat, node, store, pushover, setPushover } = await world();
  const admin = actorOf(await joinAs(node, 'ben', 'administrator'));
  const member = actorOf(await joinAs(node, 'cat', 'member'));
  await setPushover();
  await setPushover();
  const refusals = [
    await reasonOf(chat.providerStore.set(admin, 'pushover', { ...blank, url: pushover.url }, 'x')),
    await reasonOf(chat.providerStore.remove(admin, 'pushover')),
    await reasonOf(chat.providerStore.list(member)),
  ];
  expect(refusals).toEqual(['SERVICE_OWNERS_ONLY', 'SERVICE_OWNERS_ONLY', 'ADMINISTRATORS_ONLY']);
  const query = { username: '', actsOnly: true, pageSize: 0, pageToken: '' };
  const { items } = await chat.auditLog.list(operator, query);
  expect(items.filter(({ action }) => action === 'paging-provider.change')).toMatchObject([
    { actor: 'ann', subject: 'pushover', after: `url=${pushover.url}` },
  ]);
  const shown = JSON.stringify([items, await chat.providerStore.list(admin)]);
  expect(shown + (await exportText(store))).not.toContain(pushover.token);
});

it('tells the people who use ntfy when its server changes', async () => {
  const { chat, node, store, ann, clock, set } = await world();
  const ben = await joinAs(node, 'ben', 'member');
  const ntfy = await UrlReceiver.start();
  ntfy.response = { status: 200, body: '{"id":"x","event":"message"}' };
  const [first, second] = [new URL(ntfy.url).origin, new URL((await UrlReceiver.start()).url).origin];
  const told = async (caller = ann) =>
    (await chat.notices.list(caller)).map(({ kind, count }) => [kind, count]);
  await set('ntfy', { url: first });
  const id = await chat.contactMethods.add(ann, { kind: 'ntfy', address: '' });
  const [method] = (await readContacts(store, ann.accountId)).methods;
  await chat.contactMethods.verify(ann, id, method?.code?.digits ?? '');
  await set('ntfy', { url: first }, 'another-token');
  expect(await told()).toEqual([]);
  await set('ntfy', { url: second });
  expect([await told(), await told(ben)]).toEqual([[['ntfy-moved', 1]], []]);
  clock.now += 1_000;
  await chat.providerStore.remove(actorOf(ann), 'ntfy');
  await set('ntfy', { url: second });
  expect(await told()).toEqual([['ntfy-moved', 2]]);
  // The topic is still verified there.
  clock.now += 1_000;
  await set('ntfy', { url: first });
  expect(await told()).toEqual([['ntfy-moved', 2]]);
  expect((await chat.contactMethods.get(ann)).methods).toMatchObject([{ state: 'ready' }]);
});

it('needs a recent proof of identity', async () => {
  const { chat, clock } = await world();
  const { address } = await openPorts(() => chat, { now: () => clock.now });
  const { token } = await connect(address).sessions.login({ username: 'ann', password, deviceName: 'test' });
  const providers = PagingProviderClient.of(clientOf([address]).as(token));
  const settings = { ...blank, url: 'http://127.0.0.1' };
  await providers.set('ntfy', settings, undefined);
  clock.now += 3_600_000;
  for (const change of [
    async () => providers.set('ntfy', settings, 'x'),
    async () => providers.remove('ntfy'),
  ])
    await expect(change()).rejects.toMatchObject({ reason: 'PROOF_NEEDED' });
});

it('keeps a secret only for the URL and the account that it was entered for', async () => {
  const { paging, set, setPushover, setupOf } = await world();
  const { server, url: receiver } = await UrlReceiver.start();
  const url = new URL(receiver).origin;
  let sent: string | undefined;
  server.on('request', ({ headers }) => (sent = headers.authorization));
  const authorization = async (settings: Partial<ProviderSettings>, secret?: string) => {
    expect(await set('ntfy', settings, secret)).toBe('none');
    sent = 'no request';
    await paging.send(pageOf('ntfy', 'topic'), never);
    return sent;
  };
  expect(await authorization({ url }, ' tk_1\n')).toBe('Bearer tk_1');
  expect(await authorization({ url: `${url}/` })).toBe('Bearer tk_1');
  expect(await authorization({ url: `${url}/other` })).toBeUndefined();
  expect(await authorization({ url })).toBeUndefined();
  expect(await authorization({ url, account: 'a' }, 'b')).toBe(`Basic ${btoa('a:b')}`);
  expect(await set('ntfy', { url, account: 'eve' })).toBe('PAGING_SECRET_NEEDED');
  await set('ntfy', { url }, 'tk_2');
  expect(await authorization({ url }, '')).toBeUndefined();
  expect(await setupOf('ntfy')).toMatchObject({ hasSecret: false, secretMissing: false });
  await setPushover();
  expect(await set('pushover', { url })).toBe('PAGING_SECRET_NEEDED');
});

it('accepts a private address, but follows no redirect and shows only the status of its response', async () => {
  const { paging, set } = await world();
  const [receiver, elsewhere] = [await UrlReceiver.start(), await UrlReceiver.start()];
  receiver.response = { status: 307, body: 'private text' };
  receiver.server.on('request', (_, response) => response.setHeader('location', elsewhere.url));
  expect(await set('ntfy', { url: new URL(receiver.url).origin }, 'tk_1')).toBe('none');
  expect(receiver.requests).toEqual([]);
  const result = await paging.send(pageOf('ntfy', 'topic'), never);
  expect(result).toEqual({ status: 'misconfigured', cause: 'the response had status 307' });
  expect(elsewhere.requests).toEqual([]);
});

const twilioSettings = { url: 'http://127.0.0.1', account: `AC${'0'.repeat(32)}`, sender: '+1 555 010 0123' };

it.each<[ProviderName, Partial<ProviderSettings>, string, string]>([
  ['ntfy', {}, '', 'PAGING_URL_INVALID'],
  ['ntfy', { url: 'ntfy.example' }, '', 'PAGING_URL_INVALID'],
  ['ntfy', { url: 'https://a:b@ntfy.example' }, '', 'PAGING_URL_INVALID'],
  ['ntfy', { url: 'https://ntfy.example?auth=x' }, '', 'PAGING_URL_INVALID'],
  ['ntfy', { url: `https://ntfy.example/${'a'.repeat(320)}` }, '', 'PAGING_URL_INVALID'],
  ['ntfy', { url: 'http://ntfy.example' }, 'tk', 'PAGING_HTTPS_NEEDED'],
  ['ntfy', { url: 'http://ntfy.example' }, '', 'none'],
  ['ntfy', { url: 'https://ntfy.example' }, 'a\r\nb', 'PAGING_LOGIN_INVALID'],
  ['ntfy', { url: 'https://ntfy.example', account: 'a:b' }, 'c', 'PAGING_LOGIN_INVALID'],
  ['pushover', { url: 'http://127.0.0.1' }, ' ', 'PAGING_SECRET_NEEDED'],
  ['twilio', { ...twilioSettings, account: 'SK1' }, 'x', 'PAGING_SID_INVALID'],
  ['twilio', { ...twilioSettings, sender: '555' }, 'x', 'CONTACT_NUMBER_INVALID'],
  ['twilio', { ...twilioSettings, sms: false, voice: false }, 'x', 'PAGING_PROVIDER_INVALID'],
  ['twilio', twilioSettings, 'x', 'none'],
])('validates %s with %j and %j', async (provider, settings, secret, reason) => {
  const { set, setupOf } = await world();
  expect(await set(provider, settings, secret)).toBe(reason);
  expect((await setupOf(provider))?.settings !== undefined).toBe(reason === 'none');
});

it('gives way to the configuration file, one provider at a time', async () => {
  const { store, pushover, owner, set, setPushover, setupOf } = await world();
  await setPushover();
  await set('twilio', { ...twilioSettings, sms: false }, 'x');
  const own = await MockPushover.start();
  const node = await startNode(store, { pushover: own.settings, callbacks: true });
  await node.paging.send(pageOf('pushover', own.addUser()), never);
  expect([own.messages.length, pushover.messages.length]).toEqual([1, 0]);
  expect(node.paging.kinds).toEqual(['pushover', 'voice']);
  expect(await setupOf('pushover', node)).toMatchObject({ inFile: true });
  const change = node.chat.providerStore.set(owner, 'pushover', { ...blank, url: own.url }, 'x');
  expect(await reasonOf(change)).toBe('PAGING_PROVIDER_IN_FILE');
});

it("verifies Twilio's callbacks with the token that is stored now", async () => {
  const { chat, paging, webServers, set } = await world();
  const twilio = await MockTwilio.start();
  const { webAddress } = await openPorts(() => chat, { pagingReceiver: paging.receiver });
  webServers.push(webAddress);
  const settings = { url: twilio.url, account: twilio.accountSid, sender: twilio.from };
  const reply = async () =>
    (await twilio.callBack(`${webAddress}/paging/twilio/sms`, { From: '+15550100123', Body: '1' })).status;
  expect(await reply()).toBe(404);
  await set('twilio', settings, 'wrong');
  expect(await reply()).toBe(403);
  await set('twilio', settings, twilio.authToken);
  expect(await reply()).toBe(200);
});

it('forgets a rejection when the secret is replaced', async () => {
  const { chat, pushover, set, setPushover, addPushover } = await world();
  const state = async () => (await chat.providerHealth.states()).get('pushover');
  await set('pushover', { url: pushover.url }, 'wrong');
  expect([await addPushover(), await state()]).toEqual(['CONTACT_NOT_SENT', 'rejected']);
  await setPushover();
  expect(await state()).toBe('ready');
});

it('checks the new settings of a provider that people use, and pages nobody', async () => {
  const { chat, store, ann, pushover, set, setPushover, addPushover } = await world();
  const state = async () => (await chat.providerHealth.states()).get('pushover');
  await setPushover();
  await addPushover();
  const [method] = (await readContacts(store, ann.accountId)).methods;
  await chat.contactMethods.verify(ann, method?.id ?? '', method?.code?.digits ?? '');
  await set('pushover', { url: pushover.url }, 'wrong');
  expect(await state()).toBe('rejected');
  const down = await UrlReceiver.start();
  down.response = { status: 503 };
  await set('pushover', { url: new URL(down.url).origin }, pushover.token);
  expect(await state()).toBe('failing');
  await setPushover();
  expect([await state(), pushover.messages.length]).toEqual(['ready', 1]);
});

it('saves a provider that never responds at the first attempt', async () => {
  const { chat, store, ann, setPushover, addPushover } = await world();
  await setPushover();
  await addPushover();
  const [method] = (await readContacts(store, ann.accountId)).methods;
  await chat.contactMethods.verify(ann, method?.id ?? '', method?.code?.digits ?? '');
  const silent = await UrlReceiver.start();
  silent.response = undefined;
  const { address } = await openPorts(() => chat, { requestTimeout: clusterRequestTimeout });
  const { token } = await connect(address).sessions.login({ username: 'ann', password, deviceName: 'test' });
  const providers = PagingProviderClient.of(clientOf([address]).as(token));
  await providers.set('pushover', { ...blank, url: new URL(silent.url).origin }, 'token');
  expect([(await chat.providerHealth.states()).get('pushover'), silent.requests.length]).toEqual([
    'failing',
    2,
  ]);
});

it('asks for the secret again after a restore, but not after a recovery', async () => {
  const { store, folder, set, setPushover, addPushover, setupOf } = await world();
  await setPushover();
  await set('ntfy', { url: 'http://127.0.0.1' });
  const backup = await backupOf(folder);
  const [restored, recovered] = [await openStore(), await openStore()];
  for (const one of [restored, recovered]) await restoreText(one, backup);
  const node = await startNode(restored);
  expect(node.paging.kinds).toEqual(['ntfy']);
  expect(await setupOf('pushover', node)).toMatchObject({ hasSecret: false, secretMissing: true });
  await carryOver(store, recovered, 'next');
  expect(await addPushover(await startNode(recovered))).toBe('none');
});

it('leaves the secret to the operator when secrets are rotated', async () => {
  const { chat, setPushover, addPushover } = await world();
  await setPushover();
  const { remaining } = await chat.secretRotation.run({ endSessions: false, resetTwoFactor: false });
  expect(remaining).toContainEqual(expect.objectContaining({ id: 'paging_secrets', count: 1 }));
  expect(await addPushover()).toBe('none');
});
