import { mkdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { Phones } from '../../src/adapters/phones/phones.js';
import { PushPost } from '../../src/adapters/push/push-post.js';
import { WebPush } from '../../src/adapters/push/web-push.js';
import { SmtpMail } from '../../src/adapters/smtp/smtp-mail.js';
import { SpaceLevel } from '../../src/api/holdfast/v1/cluster_pb.js';
import type { ServiceRole } from '../../src/chat/context/types.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { NewContactMethod } from '../../src/model/content/contact-methods.js';
import { DirectAlerts } from '../../src/operations/direct-alerts/direct-alerts.js';
import type { Condition } from '../../src/node/conditions/conditions.js';
import { joinAs, operator } from '../testkit/domain/admin.js';
import { silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { PushService } from '../testkit/external/push-service.js';
import { MockPushover } from '../testkit/external/pushover.js';
import { startTokenEndpoint } from '../testkit/external/token-endpoint.js';
import { MockTwilio } from '../testkit/external/twilio.js';
import { UrlReceiver } from '../testkit/external/url-receiver.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const [minute, hour] = [60, 3_600];
const noMajority: Condition = {
  id: 'NO_MAJORITY',
  severity: 'critical',
  nodeId: 'alpha',
  message: 'alpha reaches only <beta>.',
  remedy: 'Start the others.',
};
const storeFull: Condition = { ...noMajority, id: 'FULL', nodeId: '', message: 'The database is full.' };

/** The node alpha, whose checks the test runs, and the services that it sends to. */
async function startWorld(runtimeFolder?: string, isInFile = true) {
  const [service, mail, webhook] = [
    await PushService.start(),
    await MailServer.start(),
    await UrlReceiver.start(),
  ];
  const [pushover, twilio] = [await MockPushover.start(), await MockTwilio.start()];
  const { url, accountSid, authToken, from } = twilio;
  const paging = {
    pushover: pushover.settings,
    twilio: { url, accountSid, authToken, from, sms: true, voice: true },
    callbacks: true,
  };
  const serverData = await temporaryFolder();
  const folder = join(serverData, 'alpha');
  await mkdir(folder);
  const push = { contact: 'mailto:admin@example.org', allowed: ['127.0.0.1'] };
  const config = {
    serverData,
    url: 'https://chat.example.org',
    cluster: { nodeId: 'alpha' },
    push,
    paging: isInFile ? paging : undefined,
    alertWebhook: webhook.url,
    mail: isInFile ? { ...mail.settings, awayTime: Infinity, page: undefined } : undefined,
  };
  const node = { announced: [] as Condition[], isSettled: true, ready: true, space: SpaceLevel.OK };
  // The push service checks the tokens against the real time, so the tests begin in the past.
  let time = Date.now() - 11 * hour * 1_000;
  let ownConditions = (): readonly Condition[] => [];
  const open = async (): Promise<DirectAlerts> => {
    const opened = new DirectAlerts({ config, logger: silentLogger, runtimeFolder });
    onTestFinished(() => opened.close());
    await opened.load();
    opened.follow({
      get ready() {
        return node.ready;
      },
      node: () => Promise.resolve({ id: 'alpha', space: node.space }),
      conditions: Object.assign(node, {
        watch: (source: typeof ownConditions) => void (ownConditions = source),
      }),
      clock: { now: () => time },
    });
    return opened;
  };
  let alerts = await open();
  const restart = async (): Promise<DirectAlerts> => {
    await alerts.close();
    return (alerts = await open());
  };
  const after = async (seconds: number): Promise<void> => {
    time += seconds * 1_000;
    await alerts.check();
  };
  const arm = async (): Promise<void> => alerts.saveContacts({ operators: [] });
  const setOutage = (...announced: Condition[]) =>
    Object.assign(node, { announced, ready: announced.length === 0 });
  const titles = (): string[] => webhook.texts.map((text) => /: alpha (.*)/.exec(text)?.[1] ?? '');
  const conditionIds = (): string[] => ownConditions().map(({ id }) => id);
  return {
    service,
    mail,
    webhook,
    folder,
    push,
    paging,
    pushover,
    twilio,
    node,
    alerts,
    restart,
    after,
    arm,
    setOutage,
    titles,
    conditionIds,
  };
}

/** With a chat that keeps the contacts up to date. Everybody who joins has an address and a phone. */
async function startPeople(isInFile = true) {
  const world = await startWorld(undefined, isInFile);
  const { service, mail, push, folder, alerts } = world;
  const store = new MemoryStore();
  await raiseSchema(store);
  let saves = 0;
  const started = await startChat({
    store,
    isMyTurn: () => false,
    push: new WebPush({ ...push, poster: new PushPost(push), elapsed: () => 0, logger: silentLogger }),
    mail: isInFile
      ? { service: new SmtpMail(mail.settings), pages: () => [], patience: Infinity }
      : undefined,
    paging: new Phones(isInFile ? world.paging : undefined, () => ({ url: undefined, webServers: [] })),
    openMailServer: (login) => new SmtpMail(login),
    saveContacts: async (contacts) => alerts.saveContacts(contacts).then(() => void (saves += 1)),
  });
  const { chat } = started;
  const path = join(folder, 'operator-contacts.json');
  const stored = async (): Promise<string> => readFile(path, 'utf8').catch(() => '');
  const add = async (name: string, role: ServiceRole) => {
    const caller = await joinAs(started, name, role);
    const phone = service.device();
    await chat.push.state(caller);
    await chat.push.subscribe(caller, phone.subscription);
    await chat.mail.set(caller, { address: `${name}@example.org`, withText: true, language: 'en' });
    await chat.mail.confirm(caller, /code is (\d+)/.exec(mail.letters.pop()?.text ?? '')?.[1] ?? '');
    if (role !== 'member')
      await eventually(`${name} is saved`, async () => (await stored()).includes(`${name}@`));
    return { caller, phone };
  };
  return { ...world, chat, path, stored, add, saves: () => saves };
}

it('uses the mail server that is stored in the workspace, also after a restart without the store', async () => {
  const { mail, chat, add, stored, restart, after, setOutage } = await startPeople(false);
  const server = { ...mail.settings, user: 'chat', page: 'https://chat.example.org' };
  await chat.mailServers.set(operator, server, 'old');
  await add('ann', 'owner');
  await chat.mailServers.set(operator, server, 'newer');
  await eventually('the new password is saved', async () => (await stored()).includes('newer'));
  await chat.close();
  await restart();
  setOutage(noMajority);
  await after(0);
  await after(1);
  expect([mail.login, ...mail.letters.map(({ to }) => to)]).toEqual(['\0chat\0newer', 'ann@example.org']);
});

it('signs in to the stored mail server with OAuth2, also after a restart without the store', async () => {
  const { mail, chat, add, restart, after, setOutage } = await startPeople(false);
  const { tokenUrl, requests } = await startTokenEndpoint();
  const server = {
    ...mail.settings,
    user: 'chat',
    page: 'https://chat.example.org',
    tokenUrl,
    clientId: 'app',
  };
  await chat.mailServers.set(operator, server, '', { clientSecret: 'secret' });
  await add('ann', 'owner');
  await chat.close();
  await restart();
  setOutage(noMajority);
  await after(0);
  await after(1);
  expect(requests).toMatchObject([{ client_secret: 'secret' }, { client_secret: 'secret' }]);
  expect([mail.login, mail.letters.length]).toEqual([expect.stringContaining('Bearer access2'), 1]);
});

it('rings through a provider that is stored in the workspace, and saves only the secrets that it needs', async () => {
  const { mail, pushover, twilio, chat, add, stored, restart, after, setOutage } = await startPeople(false);
  const settings = {
    url: twilio.url,
    account: twilio.accountSid,
    sender: twilio.from,
    sms: true,
    voice: true,
  };
  const setPushover = async (token: string) =>
    chat.providerStore.set(operator, 'pushover', { ...settings, url: pushover.url }, token);
  await chat.mailServers.set(operator, { ...mail.settings, user: '', page: 'https://chat.example.org' }, '');
  await chat.providerStore.set(operator, 'twilio', settings, twilio.authToken);
  await setPushover(pushover.token);
  const { caller } = await add('ann', 'owner');
  const id = await chat.contactMethods.add(caller, { kind: 'pushover', address: pushover.addUser() });
  await chat.contactMethods.verify(
    caller,
    id,
    /\d{6}/.exec(pushover.messages.pop()?.fields.message ?? '')?.[0] ?? '',
  );
  await eventually('the token is saved', async () => (await stored()).includes(pushover.token));
  expect(await stored()).not.toContain(twilio.authToken);
  await chat.providerStore.remove(operator, 'pushover');
  await eventually('the token is gone', async () => !(await stored()).includes(pushover.token));
  await setPushover(pushover.token);
  await eventually('the token is back', async () => (await stored()).includes(pushover.token));
  await chat.close();
  await restart();
  setOutage(noMajority);
  await after(0);
  await after(1);
  expect(pushover.messages).toMatchObject([{ state: 'repeating' }]);
});

it('notifies owners and admins by email, push and webhook after a restart without the store, and says when it is over', async () => {
  const { mail, webhook, chat, add, restart, after, setOutage, node } = await startPeople();
  const [cat, ann, ben] = [
    await add('cat', 'member'),
    await add('ann', 'owner'),
    await add('ben', 'administrator'),
  ];
  await chat.close();
  await restart();
  setOutage(noMajority);
  await after(0);
  await after(1);
  const title = 'Holdfast at chat.example.org: alpha cannot reach a majority of the nodes';
  expect(mail.letters.map(({ to }) => to).sort()).toEqual(['ann@example.org', 'ben@example.org']);
  expect(mail.letters[0]?.headers.subject).toBe(title);
  expect(mail.letters[0]?.text).toMatch(
    /only <beta>\. Start the others\.[^]*other nodes may still be working/,
  );
  expect(webhook.texts).toEqual([expect.stringContaining('only &lt;beta&gt;.')]);
  // These are the fields that a worker of 0.4.0 shows.
  expect(ann.phone.pushed).toMatchObject([{ payload: { id: 'outage-alpha', sender: title, rings: true } }]);
  expect(ben.phone.texts).toEqual([expect.stringContaining('Start the others.')]);
  expect(cat.phone.pushed).toEqual([]);

  await restart();
  setOutage();
  node.isSettled = false;
  await after(0);
  await after(minute);
  expect(mail.letters).toHaveLength(2);
  node.isSettled = true;
  await after(1);
  await after(minute);
  expect(mail.letters.slice(2).map(({ headers }) => headers.subject)).toEqual(
    Array(2).fill('Holdfast at chat.example.org: alpha is working again'),
  );
  const [alarm, end] = ann.phone.pushed.map(({ payload }) => payload);
  expect(end?.seq).toBeGreaterThan(alarm?.seq ?? Infinity);
  expect(end?.rings).toBeUndefined();
});

it("rings an admin's verified contact methods without the store, and stops the repeats when it is over", async () => {
  const { chat, pushover, twilio, add, stored, restart, after, setOutage } = await startPeople();
  const { caller } = await add('ann', 'owner');
  const [phone, unverified, removed] = ['+15550100123', '+15550100456', '+15550100789'];
  const addMethod = async (method: NewContactMethod, lastText: () => string | undefined) => {
    const id = await chat.contactMethods.add(caller, method);
    await chat.contactMethods.verify(caller, id, lastText()?.replace(/\D/g, '').slice(0, 6) ?? '');
    return id;
  };
  await chat.contactMethods.add(caller, { kind: 'sms', address: unverified });
  await addMethod(
    { kind: 'pushover', address: pushover.addUser() },
    () => pushover.messages.pop()?.fields.message,
  );
  await addMethod({ kind: 'voice', address: phone, delaySeconds: 600 }, () => twilio.calls.pop()?.text);
  await addMethod({ kind: 'sms', address: phone }, () => twilio.messages.pop()?.text);
  const id = await addMethod({ kind: 'sms', address: removed }, () => twilio.messages.splice(0).at(-1)?.text);
  await eventually('the methods are saved', async () => (await stored()).includes(removed));
  await chat.contactMethods.remove(caller, id);
  await eventually('the number is gone', async () => !(await stored()).includes(removed));
  for (const secret of [unverified, pushover.token, twilio.authToken])
    expect(await stored()).not.toContain(secret);
  await chat.close();
  await restart();
  setOutage(noMajority);
  await after(0);
  await after(minute);
  const text = 'Holdfast at chat.example.org: alpha cannot reach a majority of the nodes.';
  expect(pushover.messages).toMatchObject([{ state: 'repeating', fields: { message: text } }]);
  expect([twilio.messages, twilio.calls]).toMatchObject([[{ to: phone, text }], [{ to: phone }]]);

  await restart();
  setOutage();
  await after(0);
  await after(minute);
  expect(pushover.messages.map(({ state }) => state)).toEqual(['canceled', 'sent']);
  expect([twilio.messages[1]?.text, twilio.calls.length]).toEqual([
    expect.stringContaining('working again'),
    1,
  ]);
});

it('keeps only current admins and devices in a private file, and rewrites it only for a change', async () => {
  const { chat, path, stored, add, saves } = await startPeople();
  const ann = await add('ann', 'owner');
  const ben = await add('ben', 'administrator');
  await add('cat', 'administrator');
  const leaves = async (text: string) =>
    eventually(`${text} is gone`, async () => !(await stored()).includes(text));
  await chat.administration.setRole(operator, { username: 'ben', role: 'member' });
  await leaves('ben@');
  expect(await stored()).not.toContain(ben.phone.subscription.endpoint);
  await chat.administration.delete(operator, { username: 'cat', freeName: false });
  await leaves('cat@');

  const before = await stat(path, { bigint: true });
  expect(before.mode & 0o777n).toBe(0o600n);
  const count = saves();
  await chat.push.subscribe(ann.caller, ann.phone.subscription);
  await eventually('the contacts are read again', () => saves() > count);
  expect((await stat(path, { bigint: true })).mtimeNs).toBe(before.mtimeNs);

  await chat.sessions.logout(ann.caller);
  await leaves(ann.phone.subscription.endpoint);
  expect(await stored()).not.toContain('privateKey');
  await chat.mail.remove(ann.caller);
  await leaves('ann@');
});

it('retries only the recipient that has failed, with growing pauses', async () => {
  const { mail, webhook, add, after, setOutage, conditionIds } = await startPeople();
  const { phone } = await add('ann', 'owner');
  webhook.response = { status: 500 };
  setOutage(noMajority);
  const counts: number[] = [];
  for (const seconds of [0, 4, 1, 9, 1])
    counts.push(await after(seconds).then(() => webhook.requests.length));
  expect(counts).toEqual([1, 1, 2, 2, 3]);
  expect(conditionIds()).toEqual(['ALERT_WEBHOOK_FAILING']);
  webhook.response = { status: 200 };
  await after(20);
  await after(10 * minute);
  expect([webhook.requests.length, mail.letters.length, phone.pushed.length]).toEqual([4, 1, 1]);
  expect(conditionIds()).toEqual([]);
});

it('alarms no one from a node that has never served', async () => {
  const { webhook, after, setOutage, alerts } = await startWorld();
  setOutage(noMajority);
  await after(hour);
  await alerts.reportExit(new Error('damaged'));
  expect(webhook.requests).toEqual([]);
});

it('reminds after one hour, four hours and then daily, also across restarts', async () => {
  const { webhook, arm, after, restart, setOutage } = await startWorld();
  await arm();
  setOutage(noMajority);
  const sent: number[] = [];
  for (let hours = 0; hours <= 54; hours += 1) {
    await after(hours === 0 ? 0 : hour);
    if (webhook.requests.length > sent.length) sent.push(hours);
    await restart();
  }
  expect(sent).toEqual([0, 1, 5, 29, 53]);
  expect(webhook.texts[1]).toContain('This is a reminder');
});

it('sends few alerts for a flapping node, and never leaves "working again" as the last word of an outage', async () => {
  const { arm, after, setOutage, titles } = await startWorld();
  await arm();
  for (let round = 0; round < 10; round += 1) {
    setOutage(noMajority);
    await after(minute);
    expect(titles().at(-1)).toContain('cannot reach');
    setOutage();
    await after(minute);
    await after(minute);
  }
  await after(10 * minute);
  expect(titles().map((title) => title.split(' ')[0])).toEqual(['cannot', 'is', 'cannot', 'is']);
});

it('sends other critical conditions only while the store takes no message', async () => {
  const { webhook, arm, after, node, titles } = await startWorld();
  await arm();
  node.announced = [storeFull, { ...noMajority, nodeId: 'beta', severity: 'warning' }];
  await after(0);
  await after(hour);
  node.space = SpaceLevel.FULL;
  await after(1);
  await after(29);
  expect(titles()).toEqual([]);
  await after(1);
  expect(titles()).toEqual(['cannot save messages']);
  expect(webhook.texts[0]).toContain('The database is full.');
  expect(webhook.texts[0]).not.toContain('beta');
});

it('sends no late alert once the outage has passed, and leaves its own damage to the channel', async () => {
  const { webhook, arm, after, node, setOutage } = await startWorld();
  await arm();
  webhook.response = { status: 503 };
  setOutage(noMajority);
  await after(0);
  node.ready = true;
  await after(minute);
  setOutage({ ...noMajority, id: 'NODE_DAMAGED' });
  await after(minute);
  await after(minute);
  setOutage();
  await after(minute);
  await after(minute);
  expect(webhook.requests).toHaveLength(1);
});

it('reports an exit once in a crash loop', async () => {
  const { webhook, arm, restart } = await startWorld();
  await arm();
  for (let start = 0; start < 3; start += 1) {
    const alerts = await restart();
    await alerts.reportExit(new Error('the database is damaged'));
    expect(alerts.wouldRepeat).toBe(false);
  }
  expect(webhook.texts).toEqual([expect.stringMatching(/alpha has stopped[^]*the database is damaged\./)]);
});

it('still alerts if its folder cannot be written, and delays the exit until it can', async () => {
  const { webhook, folder, alerts, arm, conditionIds } = await startWorld();
  await rm(folder, { recursive: true });
  await expect(arm()).rejects.toThrow('ENOENT');
  expect(conditionIds()).toEqual(['CONTACTS_NOT_SAVED']);
  await alerts.reportExit(new Error('the disk has failed'));
  expect([webhook.requests.length, alerts.wouldRepeat]).toEqual([1, true]);
  await mkdir(folder);
  await alerts.awaitRecord(new Error('the disk has failed'));
  expect(alerts.wouldRepeat).toBe(false);
});

it('neither repeats the alert nor delays the exit if only the runtime folder can be written', async () => {
  const { webhook, folder, arm, restart } = await startWorld(await temporaryFolder());
  await arm();
  await mkdir(join(folder, 'outage.json'));
  for (let start = 0; start < 3; start += 1) {
    const alerts = await restart();
    await alerts.reportExit(new Error('the disk has failed'));
    expect(alerts.wouldRepeat).toBe(false);
  }
  expect(webhook.requests).toHaveLength(1);
});

it('starts with damaged files, and replaces them', async () => {
  const { webhook, folder, arm, after, restart, setOutage } = await startWorld();
  for (const name of ['operator-contacts.json', 'outage.json']) await writeFile(join(folder, name), '{"ver');
  await restart();
  await arm();
  await restart();
  setOutage(noMajority);
  await after(0);
  expect(webhook.requests).toHaveLength(1);
});
