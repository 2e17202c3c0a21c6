import { expect, it } from 'vitest';
import { integrationTables } from '../../src/features/integrations/webhooks/tables.js';
import { stormLimits } from '../../src/model/bots.js';
import { noJsonFields, noRules } from '../../src/model/content/integrations.js';
import { restrictionPresets } from '../../src/model/content/on-call.js';
import { hour, minute, titled } from '../testkit/domain/bots.js';
import { rule, startIntegrationWorld } from '../testkit/domain/integrations.js';
import { operator } from '../testkit/domain/admin.js';

const office = { workingHours: restrictionPresets['office-hours'], timeZone: 'Europe/Berlin' };
const label = (name: string, value: string, negated = false) => ({ name, value, negated });

it('every severity pages on an integration, and a token keeps its own defaults', async () => {
  const { chat, ann, id, addBot, send, states, texts } = await startIntegrationWorld();
  const [old] = [await addBot('old'), await addBot('unused')];
  await send('trigger', 'a', { severity: 'warning' }, old.caller);
  expect([await states(), await texts()]).toEqual([[], ['🟡 Warning (no page): *a*']]);
  await send('trigger', 'a', { severity: 'info' });
  expect(await states()).toEqual(['open']);
  expect(await chat.integrations.list(ann)).toMatchObject([
    { name: 'old', paging: 'events', conversationId: id, lastAccepted: { format: 'PagerDuty' } },
    { name: 'tool', paging: 'all' },
  ]);
});

it('only owners see and change integrations', async () => {
  const { chat, ben, id, target } = await startIntegrationWorld();
  expect(await chat.integrations.list(ben)).toEqual([]);
  for (const attempt of [
    async () => chat.integrations.list(ben, id),
    async () => chat.integrations.create(ben, { conversationId: id, name: 'other' }),
    ...(['update', 'replaceUrl', 'delete', 'preview', 'example', 'test'] as const).map(
      (name) => async () => chat.integrations[name](ben, target),
    ),
  ])
    await expect(attempt()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
});

it('a test alert pages like a real one, ends by itself, and is no request from the tool', async () => {
  const { chat, ann, target, setRules, states, texts, pass } = await startIntegrationWorld();
  await chat.integrations.test(ann, target);
  expect([await states(), await texts()]).toEqual([
    ['open'],
    [expect.stringContaining('ann sent this test')],
  ]);
  expect((await chat.integrations.list(ann))[0]?.lastAccepted).toBeUndefined();
  await pass(11 * minute);
  expect(await states()).toEqual(['resolved']);

  // It doesn't wake anyone an hour after its sender has left.
  await setRules([rule({ severities: ['critical'], action: 'waitForRecovery', waitSeconds: 3_600 })]);
  await chat.integrations.test(ann, target);
  await pass(2 * hour);
  expect([await states(), (await texts()).length]).toEqual([['resolved'], 2]);
});

it('the first matching rule decides, and an alert without a match pages', async () => {
  const { chat, ann, target, send, setRules, states, texts } = await startIntegrationWorld();
  await setRules([
    rule({ labels: [label('source', 'DB*')] }),
    rule({ severities: ['warning'], labels: [label('env', 'prod', true)], action: 'post' }),
  ]);
  await send('trigger', 'a', { severity: 'warning', source: 'web1' });
  expect([await states(), await texts()]).toEqual([
    [],
    [expect.stringContaining('Not paged, because of a rule')],
  ]);
  await send('trigger', 'b', { severity: 'warning', source: 'db1' });
  await send('trigger', 'c', { severity: 'warning', custom_details: { env: 'prod' } });
  await send('trigger', 'd', { severity: 'unheard-of' });
  expect(await states()).toEqual(['open', 'open', 'open']);
  const preview = async (more = {}) =>
    (await chat.integrations.preview(ann, { ...target, ...more })).map(
      (one) => `${one.title} ${one.rule} ${one.pageTime === one.time}`,
    );
  expect(await preview()).toEqual(['d 0 true', 'c 0 true', 'b 1 true', 'a 2 false']);
  const draft = { ...noRules, rules: [rule({ labels: [label('title', 'c')], action: 'post' })] };
  expect(await preview({ rules: draft })).toEqual(['d 0 true', 'c 1 false', 'b 0 true', 'a 0 true']);
  await setRules([]);
  await send('trigger', 'a', { severity: 'warning', source: 'web1' });
  expect(await states()).toHaveLength(4);
});

it("a rule for one of a group's alerts doesn't silence the others", async () => {
  const { post, setRules, states } = await startIntegrationWorld();
  await setRules([rule({ severities: ['warning'], action: 'post' })]);
  const group = (...severities: string[]) => ({
    status: 'firing',
    groupKey: 'k',
    alerts: severities.map((severity) => ({ status: 'firing', labels: { severity }, fingerprint: severity })),
  });
  await post(group('warning'));
  expect(await states()).toEqual([]);
  await post(group('warning', 'critical'));
  expect(await states()).toEqual(['open']);
});

it('an alert waits for its recovery, and repeats add no time', async () => {
  const { send, pass, setRules, states, texts } = await startIntegrationWorld();
  await setRules([rule({ severities: ['error'], action: 'waitForRecovery', waitSeconds: 300 })]);
  const trigger = async (key: string) => send('trigger', key, { severity: 'error' });
  for (const key of ['brief', 'lasting', 'taken']) await trigger(key);
  await pass(4 * minute);
  await trigger('lasting');
  await send('resolve', 'brief');
  await send('acknowledge', 'taken');
  expect(await states()).toEqual([]);
  await pass(minute);
  await pass(minute);
  expect(await states()).toEqual(['open']);
  expect((await texts()).at(-1)).toBe(
    '🔔 The wait is over, and this alert is still firing.\n🔴 Error: *lasting*',
  );
  await send('resolve', 'lasting');
  await trigger('worse');
  await send('trigger', 'worse');
  expect(await states()).toEqual(['resolved', 'open']);
});

it('an alert waits until working hours, also across a change of the clocks', async () => {
  const { clock, send, pass, setRules, states, texts } = await startIntegrationWorld();
  await setRules([rule({ action: 'waitForWorkingHours' })], office);
  clock.now = Date.parse('2030-03-30T12:00:00Z');
  await send('trigger', 'a');
  expect((await texts())[0]).toContain('2030-04-01 07:00 UTC');
  await pass(43 * hour - 1);
  expect(await states()).toEqual([]);
  await pass(1);
  await send('trigger', 'b');
  expect(await states()).toEqual(['open', 'open']);
});

it('a rule resolves an alert that its tool no longer reports', async () => {
  const { send, pass, setRules, states, texts } = await startIntegrationWorld();
  await setRules([rule({ resolveAfterSeconds: 600 })]);
  for (const _ of [1, 2]) {
    await send('trigger', 'a');
    await pass(9 * minute);
  }
  expect(await states()).toEqual(['open']);
  await pass(minute);
  expect(await texts()).toEqual([expect.stringMatching(/^🟢 Resolved: \*a\*\n\nA rule resolved/u)]);
  await send('trigger', 'a');
  expect(await states()).toEqual(['resolved', 'open']);
});

it.each([
  [{ rules: [rule({}), rule({ action: 'waitForRecovery' })] }, 'Rule 2'],
  [{ rules: [rule({ labels: [label('', 'a')] })] }, 'Rule 1'],
  [{ rules: Array.from({ length: 51 }, () => rule({})) }, 'Rule 51'],
  [{ rules: [rule({ hours: 'off' })] }, 'working hours'],
  [{ ...office, timeZone: 'Mars/Olympus' }, 'time zone'],
])('refuses invalid rules (%#)', async (rules, problem) => {
  const { setRules } = await startIntegrationWorld();
  await expect(setRules([], rules)).rejects.toThrow(problem);
});

it("a body that can't be understood pages once while it rings, as text and without secrets", async () => {
  const { chat, ann, ben, token, post, states, texts, lastPage } = await startIntegrationWorld();
  const secrets = {
    api_key: 'abc',
    Password: 'hunter 2',
    url: 'https://ann:pw9@db.example/?token=zzz',
    note: `see ${token}`,
  };
  for (const host of ['db1', 'db2', 'db2'])
    await expect(post({ message: `@ben ${host} \`\`\` is down`, ...secrets })).rejects.toThrow(
      'choose its fields',
    );
  expect(await states()).toEqual(['open']);
  expect(await texts()).toEqual([expect.stringContaining('db1'), expect.stringContaining('db2')]);
  expect((await texts()).join()).not.toMatch(/abc|hunter|pw9|zzz|hf1_/);
  expect((await chat.urgent.get(ann, await lastPage())).message.mentions ?? []).toEqual([]);
  await chat.urgent.resolve(ben, await lastPage());
  await post([]).catch(() => undefined);
  expect(await states()).toEqual(['resolved', 'open']);
  expect(await chat.integrations.list(ann)).toMatchObject([
    { lastRefused: { problem: 'the payload must be a JSON object' } },
  ]);
  expect(await chat.notices.list(ann)).toEqual([]);
});

it.each([
  ['an acknowledgment', 'db2'],
  ['an acknowledgment', 'db1'],
  ['a snooze', 'db2'],
])("after %s, a body that can't be understood pages again (%s)", async (action, host) => {
  const { chat, ben, post, states, lastPage } = await startIntegrationWorld();
  const send = async (name: string) => expect(post({ problem: { name } })).rejects.toThrow();
  await send('db1');
  if (action === 'a snooze') await chat.urgent.snooze(ben, { ...(await lastPage()), requestId: 'r' }, 3_600);
  else await chat.urgent.acknowledge(ben, await lastPage());
  await send(host);
  await send('db3');
  expect((await states()).slice(1)).toEqual(['open']);
});

it("a body that can't be understood pages again after its storm's page is acknowledged", async () => {
  const { chat, ben, post, send, pass, pages, lastPage } = await startIntegrationWorld();
  for (let i = 0; i < stormLimits.ownPages.most; i += 1) await send('trigger', `db${i}`);
  for (const count of [1, 2]) {
    await expect(post({ problem: { count } })).rejects.toThrow();
    await pass(stormLimits.pageInterval);
    for (let i = 0; i < 3; i += 1) await chat.stormJob.advance();
    expect(await pages()).toHaveLength(stormLimits.ownPages.most + count);
    await chat.urgent.acknowledge(ben, await lastPage());
  }
});

it('an owner picks the fields of plain JSON from an example', async () => {
  const { chat, ann, target, post, states, texts } = await startIntegrationWorld();
  const body = (id: number, state: string) => ({
    check: { id, 'display.name': 'Disk @ben' },
    state,
    secret: 's3',
  });
  await post(body(1, 'bad')).catch(() => undefined);
  expect(
    (await chat.integrations.example(ann, target)).fields.map(({ name, value }) => `${name}=${value}`),
  ).toEqual(['check.id=1', 'check.display.name=Disk @ben', 'state=bad', 'secret=•••']);
  const jsonFields = {
    ...noJsonFields,
    key: 'check.id',
    title: 'check.display.name',
    state: 'state',
    resolvedValues: ['ok'],
  };
  await expect(
    chat.integrations.update(ann, { ...target, jsonFields: { ...jsonFields, resolvedValues: [] } }),
  ).rejects.toThrow('state');
  await chat.integrations.update(ann, { ...target, jsonFields });
  for (const one of [body(1, 'bad'), body(1, 'worse'), body(2, 'bad'), body(1, 'OK')]) await post(one);
  expect(await states()).toEqual(['open', 'resolved', 'open']);
  expect((await texts()).at(-1)).toBe('🔴 Alert: *Disk \\@ben*\ncheck.id: 2 · state: bad · secret: •••');
});

it.each(['archived', 'not urgent'])(
  'the owners get one notice about the alerts of a channel that is %s',
  async (cause) => {
    const { chat, ann, id, post } = await startIntegrationWorld();
    if (cause === 'archived')
      await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
    else await chat.escalationPolicies.set(ann, id, { senders: 'nobody', repeatSeconds: 120, steps: [] });
    for (const name of ['a', 'b']) await post(titled(`[FIRING:1] ${name}`)).catch(() => undefined);
    expect(await chat.notices.list(ann)).toMatchObject([
      { kind: 'alert-refused', count: 1, conversationId: id },
    ]);
    expect(await chat.integrations.list(ann)).toMatchObject([{ lastRefused: { format: 'Alertmanager' } }]);
  },
);

it("deleting an alert's message erases its title, labels and example (G8)", async () => {
  const { chat, store, ann, id, caller, target, post, pass } = await startIntegrationWorld();
  const seq = await post({ text: 'Confidential' });
  const isStored = async () =>
    (await store.read([integrationTables.request.range(caller.accountId)])).results
      .flat()
      .some(({ value }) => Buffer.from(value).includes('Confidential'));
  await pass(hour);
  expect([await isStored(), (await chat.integrations.preview(ann, target)).length]).toEqual([true, 1]);
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  expect([
    await chat.integrations.preview(ann, target),
    await chat.integrations.example(ann, target),
  ]).toEqual([[], { fields: [] }]);
  await pass(hour);
  expect(await isStored()).toBe(false);
});

it('a new URL keeps the rules and the open alerts, and deleting removes the bot', async () => {
  const { chat, ann, id, token: old, target, send, pass, setRules, states } = await startIntegrationWorld();
  await setRules([rule({ severities: ['info'], action: 'post' })]);
  await send('trigger', 'a');
  const { integration, token } = await chat.integrations.replaceUrl(ann, target);
  await expect(chat.sessions.authenticate(old)).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
  await pass(hour);
  await send('resolve', 'a', {}, await chat.sessions.authenticate(token));
  expect(await states()).toEqual(['resolved']);
  expect(await chat.integrations.list(ann)).toMatchObject([
    { id: integration.id, paging: 'all', rules: { rules: [{ action: 'post' }] } },
  ]);
  await expect(chat.integrations.create(ann, { conversationId: id, name: 'Tool' })).rejects.toMatchObject({
    reason: 'BOT_NAME_TAKEN',
  });
  for (const _ of [1, 2]) await chat.integrations.delete(ann, integration);
  expect(await chat.bots.list(ann, id)).toEqual([]);
});

it("a rule that resolves doesn't make a retry ring, and the key's next outage pages once", async () => {
  const { chat, ben, caller, pass, setRules, states, lastPage } = await startIntegrationWorld();
  await setRules([rule({ resolveAfterSeconds: 600 })]);
  for (const more of [{ requestId: 'a' }, { key: 'a' }, { key: 'a' }])
    for (const time of [minute, 20 * minute]) {
      await chat.webhooks.post(caller, { payload: { text: 'Disk is full' }, ...more });
      await chat.urgent.acknowledge(ben, await lastPage());
      await pass(time);
    }
  expect(await states()).toEqual(['resolved', 'resolved', 'resolved']);
});

it('rules match the real values of fields that are hidden', async () => {
  const { chat, ann, target, post, setRules, states } = await startIntegrationWorld();
  await chat.integrations.update(ann, { ...target, jsonFields: { ...noJsonFields, title: 'name' } });
  await setRules([rule({ labels: [label('project_key', 'PROD', true)], action: 'post' })]);
  await post({ name: 'db1', project_key: 'PROD' });
  expect(await states()).toEqual(['open']);
  expect(JSON.stringify(await chat.integrations.preview(ann, target))).not.toContain('PROD');
});

it("an alert that an archived channel has refused doesn't page when the channel is reopened", async () => {
  const { chat, ann, id, send, pass, states } = await startIntegrationWorld();
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
  await expect(send('trigger', 'a')).rejects.toMatchObject({ reason: 'GROUP_ARCHIVED' });
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, false);
  await pass(hour);
  expect([await states(), await chat.notices.list(ann)]).toEqual([[], []]);
});
