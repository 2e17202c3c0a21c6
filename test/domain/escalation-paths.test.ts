import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../src/chat/store-access/transaction.js';
import { alertTables } from '../../src/features/paging/alerts/tables.js';
import { integrationTables } from '../../src/features/integrations/webhooks/tables.js';
import { pagerDutyEvent } from '../../src/features/integrations/webhooks/formats/pagerduty-event.js';
import type { PathStage } from '../../src/model/content/escalation-paths.js';
import { noRules, type AlertRule } from '../../src/model/content/integrations.js';
import { defaultPolicy } from '../../src/model/content/urgent.js';
import { operator } from '../testkit/domain/admin.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { rule } from '../testkit/domain/integrations.js';
import { putOnCall } from '../testkit/domain/on-call.js';
import { startPaging } from '../testkit/domain/paging-world.js';
import { expectRefusal, hour, step } from '../testkit/domain/urgent-group.js';

const origins = ['https://a.example'];
const numbers = { ann: '+15550100121', ben: '+15550100122', cat: '+15550100123', olga: '+15550100124' };
const names = ['ann', 'ben', 'cat', 'olga'] as const;
const primary = { ...step, afterSeconds: 0, people: [], teams: ['primary'] };

/** Ann owns the channel, which has an integration. Olga isn't in it. */
async function world() {
  const providers = new FakeProviders();
  const all = await startPaging({ paging: providers });
  const { chat, ann, id: conversationId, people } = all;
  const { integration, token } = await chat.integrations.create(ann, { conversationId, name: 'tool' });
  const overview = async (caller: Caller = ann) => chat.escalationPaths.list(caller, origins);
  const path = async (caller: Caller = ann) =>
    (await overview(caller)).paths.find((one) => one.conversationId === conversationId);
  let alerts = 0;
  return {
    ...all,
    providers,
    overview,
    path,
    target: { conversationId, id: integration.id },
    problems: async () => (await path())?.sources.map(({ name, problem = 'pages' }) => `${name} ${problem}`),
    fire: async (payload: object = {}) => {
      const key = `disk ${(alerts += 1)}`;
      const event = { event_action: 'trigger', dedup_key: key, payload: { summary: key, ...payload } };
      await chat.webhooks.enqueue(await chat.sessions.authenticate(token), pagerDutyEvent(event));
    },
    addNumber: async (name: keyof typeof numbers) => {
      const method = { kind: 'sms', address: numbers[name], delaySeconds: 0 } as const;
      const id = await chat.contactMethods.add(people[name], method);
      await chat.contactMethods.verify(people[name], id, providers.lastCode);
    },
  };
}

const rarely = fc.constantFrom(false, false, false, true);
const person = fc.record({
  push: rarely,
  sms: rarely,
  email: fc.boolean(),
  isQuiet: fc.boolean(),
  escalations: fc.boolean(),
  isDisabled: rarely,
});
const scenario = fc.record({
  people: fc.record({ ann: person, ben: person, cat: person, olga: person }),
  onCall: fc.constantFrom(undefined, ...names, 'olga'),
  join: fc.constantFrom('open', 'invited'),
  history: fc.constantFrom('all', 'sinceJoining'),
  firstDelay: fc.constantFrom(0, 0, 60),
  steps: fc.array(
    fc.record({
      people: fc.subarray(['ann', 'ben', 'cat'], { maxLength: 1 }),
      teams: fc.subarray(['primary']),
      email: rarely,
      hook: rarely,
    }),
    { maxLength: 3 },
  ),
});

it.each(fc.sample(scenario, 40).map((one, i) => [i, one] as const))(
  'shows the people whom a real alert pages, and when (policy %i)',
  async (_, given) => {
    const all = await world();
    const { chat, store, clock, ann, id, people, outside, providers } = all;
    const { hookId } = await all.addBot();
    await chat.groups.update(ann, { conversationId: id, join: given.join, history: given.history });
    await putOnCall(store, given.onCall && people[given.onCall]);
    const steps = given.steps.map(({ hook, ...one }, i) => ({
      ...one,
      afterSeconds: given.firstDelay + 60 * i,
      email: one.email || (!hook && one.people.length + one.teams.length === 0),
      ...(hook && { hookId }),
    }));
    await all.setPolicy({ steps, repeatSeconds: 3_600 });
    for (const name of names) {
      const { push, sms, email, isQuiet, escalations, isDisabled } = given.people[name];
      if (push) await all.addPhone(name);
      if (sms) await all.addNumber(name);
      if (email) await all.addAddress(name);
      if (isQuiet) await chat.quiet.update(people[name], { until: clock.now + hour, escalations });
      if (isDisabled && name === 'cat') await chat.administration.disable(operator, { username: name });
    }
    const stages = (await all.path())?.stages ?? [];

    await all.fire();
    const [alert] = await chat.escalations.list();
    if (!alert) throw new Error('the alert did not page');
    const isOwn = (one: PathStage['people'][number]) => !one.outside && !one.quiet;
    for (const seconds of [0, 60, 120, 180]) {
      await all.settle(seconds === 0 ? 0 : 60);
      const begun = stages.filter(({ afterSeconds }) => afterSeconds <= seconds);
      const shown = begun
        .flatMap((one) => one.people.filter(isOwn))
        .flatMap(({ username, methods }) => methods.map((method) => `${method} ${username}`));
      const texts = providers.pages
        .filter(({ token }) => token !== undefined)
        .map(({ address }) => `sms ${names.find((name) => numbers[name] === address)}`);
      const sent = [...outside.notified, ...texts];
      const onPhones = (list: string[]) => new Set(list.filter((one) => /^(push|sms)/.test(one)));
      expect(onPhones(sent)).toEqual(onPhones(shown));
      // A step's email and hook also go to the people of earlier steps.
      expect(sent).toEqual(expect.arrayContaining(shown));
      const events = (await all.timeline(alert, ann)).filter((one) => /stepBegun|ownersPaged/.test(one));
      expect(events).toEqual(
        begun.flatMap((one) =>
          one.stage === 'send'
            ? []
            : one.stage === 'step'
              ? `step ${one.step}: stepBegun`
              : 'owners: ownersPaged',
        ),
      );
    }
    const isOutside = stages.some((one) => one.people.some(({ outside }) => outside));
    const isTold = async () =>
      (await chat.notices.list(people.olga)).some(({ kind }) => kind === 'page-unreadable');
    await expect.poll(isTold).toBe(isOutside);
  },
);

it('skips an empty schedule and a person whose provider fails, and ends at the owners', async () => {
  const { chat, store, setPolicy, addNumber, addPhone, path, overview } = await world();
  await Promise.all([putOnCall(store), addPhone('ann'), addNumber('cat')]);
  await setPolicy({ steps: [primary, { ...step, afterSeconds: 300, people: ['cat'] }] });
  expect((await path())?.stages).toMatchObject([
    { step: 1, reach: 'nobody', teams: [{ name: 'primary', schedule: true, empty: true }] },
    { step: 2, reach: 'phone', afterSeconds: 0, people: [{ username: 'cat', methods: ['sms'] }] },
  ]);
  await chat.providerHealth.note('sms', { status: 'misconfigured', cause: 'no balance' });
  expect((await path())?.stages.slice(1)).toMatchObject([
    { reach: 'nobody', people: [{ methods: [], failingMethods: ['sms'] }] },
    { stage: 'owners', reach: 'notification', afterSeconds: 0, people: [{ username: 'ann' }] },
  ]);
  expect(await overview()).toMatchObject({ hasProvider: true, failingProviders: ['sms'] });
});

describe('a source', () => {
  const post = rule({ action: 'post' });
  const labels = [{ name: 'env', value: 'prod', negated: false }];

  it.each<[string, readonly AlertRule[], string]>([
    ['no rules', [], 'pages'],
    ['a rule that only posts', [post], 'rulesNeverPage'],
    ['a paging rule behind it', [post, rule({ labels })], 'rulesNeverPage'],
    ['a paging rule before it', [rule({ labels }), post], 'pages'],
    ['a rule that posts some', [rule({ action: 'post', severities: ['info'] })], 'pages'],
    ['a rule that waits', [rule({ action: 'waitForRecovery', waitSeconds: 300 })], 'rulesWait'],
  ])('with %s', async (_, rules, expected) => {
    const { chat, ann, target, problems, fire } = await world();
    await chat.integrations.update(ann, { ...target, rules: { ...noRules, rules } });
    expect(await problems()).toEqual([`tool ${expected}`]);
    await fire({ severity: 'critical', custom_details: { env: 'prod' } });
    expect(await chat.escalations.list()).toHaveLength(Number(expected === 'pages'));
  });

  it("pages if 0.5.0 has taken PagerDuty's events with its token", async () => {
    const { chat, store, ann, id: conversationId } = await startPaging();
    const named = { conversationId, name: 'hook' };
    await chat.bots.create(ann, named);
    const { token } = await chat.bots.createToken(ann, { ...named, scope: 'post', label: '' });
    const problems = async () =>
      (await chat.escalationPaths.list(ann, origins)).paths.flatMap(({ sources }) =>
        sources.flatMap(({ name, problem = 'pages' }) => (name === 'hook' ? problem : [])),
      );
    expect(await problems()).toEqual(['postsOnly']);
    const event = { event_action: 'trigger', dedup_key: 'disk', payload: { summary: 'disk' } };
    await chat.webhooks.enqueue(await chat.sessions.authenticate(token), pagerDutyEvent(event));
    // 0.5.0 kept no log of requests, and its alerts don't name their channel.
    const { accountId } = await chat.sessions.authenticate(token);
    await deleteRows(store, [integrationTables.request.range(accountId)]);
    for (const row of await readRows(store, alertTables.post.range(accountId)))
      await transact(store, (tx) => tx.put(row, { ...row.record, groupId: '' }));
    expect(await problems()).toEqual(['pages']);
  });

  it('is marked once a plain webhook has sent an alert, or a request was refused', async () => {
    const { chat, ann, id: conversationId, clock, problems } = await world();
    const named = { conversationId, name: 'hook' };
    await chat.bots.create(ann, named);
    const { token } = await chat.bots.createToken(ann, { ...named, scope: 'post', label: '' });
    const caller = await chat.sessions.authenticate(token);
    expect(await problems()).toContain('hook postsOnly');
    const alerts = [{ status: 'firing', labels: { alertname: 'Disk' }, annotations: {}, fingerprint: 'a' }];
    await chat.webhooks.post(caller, { payload: { version: '4', status: 'firing', groupKey: 'a', alerts } });
    expect(await chat.escalations.list()).toEqual([]);
    expect(await problems()).toContain('hook notUrgent');
    const made = await chat.integrations.create(ann, { conversationId, name: 'json' });
    clock.now += 1_000;
    const refused = chat.webhooks.post(await chat.sessions.authenticate(made.token), { payload: { a: 1 } });
    await expect(refused).rejects.toThrow('unknown format');
    expect(await problems()).toContain('json refused');
    const rules = { ...noRules, rules: [post] };
    await chat.integrations.update(ann, { conversationId, id: made.integration.id, rules });
    expect(await problems()).toContain('json rulesNeverPage');
  });

  it('is marked while it is in maintenance, paused or disabled, and so is a channel that cannot page', async () => {
    const { chat, ann, id: conversationId, problems, path, setPolicy } = await world();
    const settings = { conversationId, name: 'backup', periodSeconds: 3_600, graceSeconds: 300 };
    const { monitor } = await chat.heartbeats.create(ann, settings);
    expect(await problems()).toEqual(['tool pages', 'backup pages']);
    const source = { kind: 'channel', id: '' } as const;
    await chat.alertWindows.start(ann, { conversationId, id: 'w', source, durationSeconds: 600 });
    expect(await problems()).toEqual(['tool maintenance', 'backup maintenance']);
    await chat.heartbeats.update(ann, { conversationId, id: monitor.id, paused: true });
    await chat.administration.disable(operator, { username: 'tool[bot]' });
    expect(await problems()).toEqual(['tool disabled', 'backup paused']);
    await setPolicy({ senders: 'nobody' });
    expect(await path()).toMatchObject({ urgentOff: true, stages: [] });
    await setPolicy({});
    await chat.groupAdministration.setReadOnly(operator, { conversationId }, true);
    expect(await path()).toMatchObject({ archived: true, stages: [] });
  });
});

it("shows a member nobody else's methods, and an outsider nothing of the channel", async () => {
  const { chat, store, ben, people, id, setPolicy, addNumber, path, overview } = await world();
  await addNumber('ben');
  await addNumber('olga');
  await putOnCall(store, people.olga);
  const before = await overview(people.olga);
  expect(before.unusedSchedules).toEqual(['primary']);
  const second = { ...step, afterSeconds: 60, people: ['cat'] };
  await setPolicy({ steps: [{ ...primary, people: ['cat', 'ben'] }, second] });
  expect(await overview(people.olga)).toEqual(before);
  expect(JSON.stringify(before)).not.toContain(id);
  expect(await path(ben)).toMatchObject({ owner: false, sources: [{ integrationId: '' }] });
  expect((await path(ben))?.stages[0]?.people).toMatchObject([
    { username: 'ben', withheld: false, methods: ['sms'] },
    { username: 'olga', outside: true },
    { username: 'cat', withheld: true, methods: [] },
  ]);
  const asMember = await overview(ben);
  await addNumber('cat');
  expect(await overview(ben)).toEqual(asMember);
  expect((await path())?.stages).toMatchObject([
    { people: [{ username: 'olga', methods: [] }, {}, {}] },
    { reach: 'phone', people: [{ username: 'cat', methods: ['sms'] }] },
  ]);
  expect(JSON.stringify(await overview())).not.toContain('555');
  await expectRefusal(chat.escalationPaths.list({ ...ben, guest: true }, origins), 'MEMBERS_ONLY');
});

it('lists a schedule of your own until a step uses it', async () => {
  const { store, ann, ben, setPolicy, overview } = await world();
  await putOnCall(store, ann);
  expect((await overview()).unusedSchedules).toEqual(['primary']);
  expect((await overview(ben)).unusedSchedules).toEqual([]);
  await setPolicy({ steps: [primary] });
  expect((await overview()).unusedSchedules).toEqual([]);
});

it('names an address that no phone can open', async () => {
  const { chat, ann } = await world();
  const unusable = async (...given: string[]) =>
    (await chat.escalationPaths.list(ann, given)).unusableAddress;
  for (const address of ['http://localhost:8080', 'http://127.0.0.1', 'http://[::1]:1', 'http://a.localhost'])
    expect(await unusable(address)).toBe(address);
  expect(await unusable()).toBe('');
  expect(await unusable('http://192.168.1.5:8080')).toBeUndefined();
});

it('needs few reads for a channel that pages, and none of its own for another', async () => {
  const { chat, store, ann, cat, overview } = await world();
  await putOnCall(store, cat);
  const reads = vi.spyOn(store, 'read');
  const cost = async () => {
    const { paths } = (reads.mockClear(), await overview());
    return { paths: paths.length, reads: reads.mock.calls.length };
  };
  const add = async (title: string) =>
    (await chat.groups.create(ann, groupOf({ title, usernames: ['cat'] }))).id;
  const first = await cost();
  for (let i = 0; i < 20; i += 1) await add(`Chat ${i}`);
  expect((await cost()).reads).toBeLessThan(first.reads + 10);
  for (let i = 0; i < 20; i += 1)
    await chat.escalationPolicies.set(ann, await add(`Ops ${i}`), { ...defaultPolicy, steps: [primary] });
  const last = await cost();
  expect(last.paths).toBe(first.paths + 20);
  expect((last.reads - first.reads) / 20).toBeLessThan(25);
});
