import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named, pattern, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as register, password } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({ intercepts: true });

it('an owner is offered the setup, finds the broken links, and puts an unused schedule to use', async () => {
  const home = await temporaryFolder();
  const [settings, config] = [{ server_data: join(home, 'data') }, join(home, 'config.json')];
  const { address, webAddress } = await startServer(settings);
  await writeFile(config, JSON.stringify(settings));
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  const shell = new CommandLine(home, address);
  await shell.run(['admin', 'role', 'ann', 'owner', '--config', config]);
  await shell.run(['login', 'ann'], password);
  const { page } = ann;
  const main = page.getByRole('main');
  const offer = main.getByRole('link', named('pagingSetup.title'));
  await page.goto(`${webAddress}/#/on-call`);
  await offer.waitFor();

  await shell.run(['channel', 'create', 'Ops', '--handle', 'ops']);
  await shell.run(['integration', 'create', '#ops', 'grafana']);
  await shell.run(['oncall', 'create', 'primary', 'ann', '--start', '2024-01-01T09:00']);
  await main.getByRole('link', named('onCall.parts.escalation')).click();
  const card = main.getByRole('region', { name: 'Ops' });
  await card.getByText('grafana').waitFor();
  await card.getByText(t('paths.verdicts.nobody')).waitFor();
  await main.getByText(pattern('paths.problems.localAddress')).waitFor();
  expect(await offer.count()).toBe(0);
  expect(await violations(ann)).toEqual([]);

  const use = main.getByRole('button', named('paths.useSchedule'));
  const dialog = page.getByRole('dialog');
  await use.click();
  await dialog.getByRole('combobox').selectOption({ index: 1 });
  await dialog.getByRole('button', named('paths.editPolicy')).click();
  await dialog.getByRole('button', named('common.save')).click();
  await card.getByRole('link', { name: '@primary' }).waitFor();
  expect(await use.count()).toBe(0);

  await main.getByRole('link', named('onCall.parts.overview')).click();
  await main.getByRole('region', named('schedules.onCallNow')).waitFor();
  expect(await offer.count()).toBe(0);
});

it('a member creates a shared policy, and chooses it for a channel', async () => {
  const home = await temporaryFolder();
  const { address, webAddress } = await startServer({ server_data: join(home, 'data') });
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  const shell = new CommandLine(home, address);
  await shell.run(['login', 'ann'], password);
  await shell.run(['channel', 'create', 'Ops', '--handle', 'ops']);
  await shell.run(['integration', 'create', '#ops', 'grafana']);
  await shell.run(['escalation', '#ops', '--step', '0m ann']);
  for (const name of ['primary', 'spare'])
    await shell.run(['oncall', 'create', name, 'ann', '--start', '2024-01-01T09:00']);
  const { page } = ann;
  const [main, dialog] = [page.getByRole('main'), page.getByRole('dialog')];
  await page.goto(`${webAddress}/#/settings/quiet`);
  await page.getByRole('checkbox', { ...named('quiet.escalations'), checked: true }).click();
  await page.getByText(t('quiet.escalationsOff')).waitFor();
  await page.goto(`${webAddress}/#/on-call/escalation`);

  await main.getByRole('button', named('policies.new')).click();
  await dialog.getByRole('textbox', named('common.name')).fill('production');
  await dialog.getByLabel(t('urgent.recipients')).fill('primary');
  await page.getByRole('listbox').getByRole('option').filter({ hasText: 'primary' }).click();
  await dialog.getByRole('button', named('urgent.addStep')).click();
  await dialog
    .getByRole('group', named('urgent.step', { count: 2 }))
    .getByRole('combobox', named('policies.nextIn'))
    .selectOption('primary');
  await dialog.getByRole('checkbox', named('policies.repeat')).check();
  await dialog.getByLabel(t('policies.repeatCount')).fill('3');
  expect(await violations(ann)).toEqual([]);
  await dialog.getByRole('button', named('common.create')).click();
  const shared = main.getByRole('region', { name: 'production' });
  await shared.getByText(pattern('policies.nextPerson')).waitFor();
  await shared.getByText(pattern('policies.optedOut')).waitFor();

  const card = main.getByRole('region', { name: 'Ops' });
  await card.getByRole('button', named('paths.editPolicy')).first().click();
  await dialog.getByRole('status').getByText(t('reach.optedOut')).waitFor();
  await dialog.getByRole('combobox', named('policies.choice')).selectOption('production');
  await dialog.getByText(pattern('policies.repeats', { count: 3 })).waitFor();
  await dialog.getByText(t('policies.replacesOwn')).waitFor();
  expect(await dialog.getByRole('spinbutton').count()).toBe(0);
  await dialog.getByRole('status').getByText(t('reach.nobody')).first().waitFor();
  expect(await violations(ann)).toEqual([]);
  await dialog.getByRole('button', named('common.save')).click();
  await card.getByText(pattern('policies.uses')).waitFor();
  expect(await violations(ann)).toEqual([]);
  expect(JSON.parse((await shell.run(['--json', 'escalation', '#ops'])).out)).toMatchObject({
    shared: 'production',
    repeats: 3,
    steps: [{ teams: ['primary'] }, { next_in: ['primary'] }],
  });

  // The channel's editor can't add a step to a shared policy, and says so.
  await main.getByRole('button', named('paths.useSchedule')).click();
  await dialog.getByRole('combobox').selectOption({ index: 1 });
  await dialog.getByRole('button', named('paths.editPolicy')).click();
  await dialog.getByText(t('policies.cannotAdd', { name: '@spare' })).waitFor();
  await dialog.getByRole('combobox', named('policies.choice')).selectOption('');
  await dialog.getByRole('button', named('common.save')).click();
  // An open dialog hides the card from queries by role, so the next wait alone would end before the policy is saved.
  await dialog.waitFor({ state: 'detached' });
  await card.getByText(pattern('policies.uses')).waitFor({ state: 'detached' });
  expect(JSON.parse((await shell.run(['--json', 'escalation', '#ops'])).out)).toMatchObject({
    repeats: 3,
    steps: [{ teams: ['primary'] }, { next_in: ['primary'] }, { teams: ['spare'] }],
  });
  await shell.run(['escalation', '#ops', '--shared', 'production']);

  ann.foreseen = /DeleteSharedPolicy/;
  await shared.getByRole('button', named('policies.delete')).click();
  await dialog.getByRole('button', named('common.delete')).click();
  await dialog.getByRole('alert').waitFor();
  expect((await shell.run(['oncall', 'policy', 'list'])).out).toContain('production');
});

it('a member learns what the path assumes about colleagues, and which page was replaced', async () => {
  const { address, webAddress } = await startServer();
  const ann = await browser.person();
  await ann.signUp(webAddress, 'ann');
  const client = connect(address);
  const ben = await register(client, 'ben');
  const group = { title: 'Ops', handle: 'ops', usernames: ['ann'] };
  const conversationId = (await client.conversations.createGroup(group, ben)).conversation?.id ?? '';
  await client.urgent.setEscalationPolicy({ conversationId, policy: { steps: [{ people: ['ben'] }] } }, ben);
  const shell = new CommandLine(await temporaryFolder(), address);
  await shell.run(['login', 'ben'], password);
  const [url = ''] =
    /http\S+/.exec((await shell.run(['integration', 'create', '#ops', 'alertmanager'])).out) ?? [];
  for (const fingerprint of ['db1', 'db2']) {
    const body = JSON.stringify({
      status: 'firing',
      groupKey: 'k',
      alerts: [{ status: 'firing', fingerprint }],
    });
    const headers = { 'content-type': 'application/json' };
    await fetch(webAddress + new URL(url).pathname, { method: 'POST', headers, body });
    const { alerts } = await client.urgent.listUnresolvedAlerts({}, ben);
    await client.urgent.acknowledgeMessage({ conversationId, seq: alerts[0]?.message?.seq ?? 0n }, ben);
  }
  const { page } = ann;
  await page.goto(`${webAddress}/#/on-call/escalation`);
  await page.getByRole('region', { name: 'Ops' }).getByText(t('paths.withheld')).waitFor();
  await page.getByRole('link', named('onCall.parts.alerts')).click();
  await page.getByRole('cell', named('alerts.replaced')).waitFor();
});
