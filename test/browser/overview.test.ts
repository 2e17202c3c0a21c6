import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { create, toBinary } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { GetOverviewResponseSchema } from '../../src/api/holdfast/v1/admin_pb.js';
import {
  ConditionSeverity,
  GetStatusResponseSchema,
  NodeHealth,
  NodeRole,
} from '../../src/api/holdfast/v1/cluster_pb.js';
import { ListNoticesResponseSchema } from '../../src/api/holdfast/v1/notice_pb.js';
import { TestBrowser, desktop, phone } from '../testkit/browser/browser.js';
import { named, t } from '../testkit/browser/texts.js';
import { violations } from '../testkit/browser/violations.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp } from '../testkit/client/api-client.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use({ intercepts: true });

const lastNight = timestampFromMs(Date.now() - 8 * 3_600_000);
const warning = { severity: ConditionSeverity.WARNING, announced: true };
const diskLow = {
  ...warning,
  id: 'DISK_LOW',
  nodeId: 'beta',
  message: 'beta has less than 1 GB of free disk space.',
  remedy: 'Free some space, or enlarge the disk. See docs/admin/storage.md.',
};
const nodeDown = {
  ...warning,
  id: 'NODE_DOWN',
  nodeId: 'gamma',
  message: 'gamma is down.',
  remedy: 'Start it again, or replace it. See docs/admin/failures.md.',
};
const noTolerance = {
  id: 'NO_FAULT_TOLERANCE',
  nodeId: '',
  severity: ConditionSeverity.CRITICAL,
  announced: true,
  message: 'No fault tolerance: the next node failure stops the cluster.',
  remedy: 'Bring gamma back before you restart any other node.',
};

/** The status of three nodes. A real cluster would take a minute to announce each condition. */
function statusWith(...conditions: (typeof diskLow)[]): Uint8Array {
  const isDown = (id: string) => conditions.some((one) => one.id === 'NODE_DOWN' && one.nodeId === id);
  const nodes = ['alpha', 'beta', 'gamma'].map((id, i) =>
    isDown(id)
      ? { id, health: NodeHealth.UNREACHABLE }
      : { id, health: NodeHealth.HEALTHY, role: i === 0 ? NodeRole.LEADER : NodeRole.FOLLOWER },
  );
  const status = create(GetStatusResponseSchema, {
    nodeId: 'alpha',
    nodes,
    conditions,
    faultsToleratedMax: 1,
    faultsToleratedNow: isDown('gamma') ? 0 : 1,
    backupSchedule: { target: 's3://backups/chat', verifiedTime: lastNight },
  });
  return toBinary(GetStatusResponseSchema, status);
}

const allSetUp = create(GetOverviewResponseSchema, {
  lastDrill: { createTime: lastNight, people: 12, answered: 12 },
  unreachable: { reachableAdminCount: 2 },
  heartbeat: true,
});

it('tells an owner whether it would work tonight, and shows trouble on every page', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address, webAddress } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  await signUp(connect(address), 'ben');
  const zoe = await browser.person();
  const { page } = zoe;
  const open = async (route: string) => page.evaluate(`location.hash = '#/${route}'`);
  const comeBack = async () => page.evaluate('dispatchEvent(new Event("focus"))');
  const report = async (...conditions: (typeof diskLow)[]) => {
    await zoe.intercept('GetStatus', { outcome: statusWith(...conditions) });
    await comeBack();
  };
  const banner = page.getByRole('region', named('health.title'));
  const row = (id: 'people' | 'tolerance' | 'drill' | 'conditions') =>
    page.getByRole('listitem').filter({ has: page.getByRole('heading', named(`overview.titles.${id}`)) });
  const problems = (count: number) => page.getByRole('link', named('health.problems', { count }));

  // A member sees no banner.
  await zoe.signUp(webAddress, 'zoe');
  const unscript = await zoe.intercept('GetStatus', { outcome: statusWith(nodeDown, noTolerance) });
  await open('cluster');
  await page.getByText(noTolerance.remedy).waitFor();
  expect(await banner.count()).toBe(0);
  await open('');

  // The new owner sees it without a reload.
  await new CommandLine(home, address).run(['admin', 'role', 'zoe', 'owner', '--config', config]);
  await comeBack();
  await banner.getByRole('link', named('health.openOverview')).click();
  await page.getByText(t('overview.verdicts.critical')).waitFor();
  await row('conditions').getByRole('link', { name: '/help/admin/failures' }).waitFor();
  expect(await row('people').getByRole('listitem').allInnerTexts()).toEqual([
    `zoe · ${t('overview.admin')}`,
    'ben',
  ]);
  expect(await violations(zoe)).toEqual([]);
  await page.setViewportSize(phone);
  expect(await violations(zoe)).toEqual([]);
  await page.setViewportSize(desktop);

  // The real server is a single one.
  unscript();
  await comeBack();
  await row('tolerance').getByText(t('overview.tolerance.single')).waitFor();
  await row('drill').getByRole('link', named('overview.steps.sendDrill')).click();
  await page.getByRole('button', named('drills.send')).waitFor();
  await page.goBack();
  await page.getByRole('button', named('overview.steps.openChannel')).click();
  await page.waitForURL(/#\/conversation\//);

  await zoe.intercept('GetOverview', { outcome: toBinary(GetOverviewResponseSchema, allSetUp) });
  await report();
  await open('admin');
  await page.getByText(t('overview.verdicts.good')).waitFor();
  expect(await violations(zoe)).toEqual([]);

  // A warning stays dismissed until another one appears. Conditions that are not announced don't count.
  await open('cluster');
  await report(diskLow, { ...noTolerance, announced: false });
  await banner.getByText(diskLow.message).waitFor();
  await expect
    .poll(async () => page.locator('svg [data-severity]').allTextContents(), { timeout: 50_000 })
    .toEqual([expect.stringContaining('beta')]);
  expect(await violations(zoe)).toEqual([]);
  await banner.getByRole('button', named('notices.dismiss')).click();
  await page.reload();
  await problems(1).waitFor();
  expect(await banner.count()).toBe(0);
  await report(diskLow, { ...diskLow, nodeId: 'alpha' });
  await banner.getByText(t('health.more', { count: 1 })).waitFor();
  await banner.getByRole('button', named('notices.dismiss')).click();
  // A warning that ends and comes back is new.
  await report();
  await problems(2).waitFor({ state: 'detached' });
  await report(diskLow);
  await banner.waitFor();

  await report(diskLow, nodeDown, noTolerance);
  await banner.getByRole('alert').getByText(noTolerance.message).waitFor();
  expect(await banner.getByRole('button').count()).toBe(0);
  expect(await violations(zoe)).toEqual([]);
  // Maintenance silences the banner, but "Connected" is not all that is left.
  await report({ ...nodeDown, announced: false }, { ...noTolerance, announced: false });
  await banner.waitFor({ state: 'detached' });
  await page.getByRole('link', named('health.noTolerance')).click();
  await page.getByText(t('overview.verdicts.critical')).waitFor();

  // Without a majority, servers refuse everything.
  zoe.nodesFail = true;
  await zoe.intercept('GetStatus', { outcome: { code: Code.Unavailable, reason: 'STORE_UNAVAILABLE' } });
  await comeBack();
  await page.getByText(t('overview.verdicts.outage')).waitFor();
  await row('conditions').getByText(nodeDown.message).waitFor();
  await open('');
  await banner.getByRole('alert').getByText(t('overview.outage')).waitFor();

  // Nodes that are cut off may close their ports instead.
  await report(noTolerance);
  await banner.getByText(noTolerance.message).waitFor();
  await zoe.intercept('GetStatus', { outcome: 'lost' });
  await comeBack();
  await banner.getByRole('alert').getByText(t('health.outdated')).waitFor();
});

it('leads from an unnoticed page to all notices', async () => {
  const { webAddress } = await startServer();
  const zoe = await browser.person();
  const { page } = zoe;
  const notices = ['Ops', 'Support'].map((title) => ({
    id: title,
    kind: 'page-unanswered',
    urgent: true,
    count: 1,
    time: lastNight,
    conversationId: `g${title.padEnd(22, 'a')}`,
    title,
  }));
  const outcome = toBinary(ListNoticesResponseSchema, create(ListNoticesResponseSchema, { notices }));
  await zoe.intercept('ListNotices', { outcome });
  await zoe.intercept('GetStatus', { outcome: statusWith({ ...noTolerance, id: 'PAGE_UNNOTICED' }) });
  await zoe.signUp(webAddress, 'zoe');
  await page.evaluate(`location.hash = '#/cluster'`);
  const banner = page.getByRole('region', named('notices.title'));
  await banner.getByRole('button', named('notices.more', { count: 1 })).waitFor();
  await page.getByRole('button', named('notices.viewAll')).click();
  await banner.getByText('Support').waitFor();
  expect(await banner.locator(':focus').count()).toBe(1);
});
