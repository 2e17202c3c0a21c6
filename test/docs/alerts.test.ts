import { spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const day = 86_400;
const last = 'holdfast_backup_last_success_timestamp_seconds';
const interval = 'holdfast_backup_interval_seconds';
const expiry = 'holdfast_certificate_expiry_timestamp_seconds';

/** Each metric has a constant value for each node. Prometheus's time begins at 0. */
it.each<[name: string, metrics: Record<string, number[]>, hours: number, alerts: string[]]>([
  ['a backup on time', { [last]: [1], [interval]: [day] }, 26, []],
  ['a missed backup', { [last]: [1, 1], [interval]: [day, day] }, 32, ['BackupOld']],
  ['a cut-off node that knows an older backup', { [last]: [0, 1, day], [interval]: [day, day, day] }, 32, []],
  ['a new schedule', { [last]: [0], [interval]: [day] }, 1, []],
  ['a schedule that never works', { [last]: [0, 0], [interval]: [day, 0] }, 32, ['BackupNeverSucceeded']],
  ['no backups at all', { [last]: [0], [interval]: [0] }, 171, []],
  ['a recent manual backup', { [last]: [1], [interval]: [0] }, 160, []],
  ['an old manual backup', { [last]: [1], [interval]: [0] }, 171, ['BackupOld']],
  ['failures', { holdfast_backup_failures: [3, 3] }, 2, ['BackupFailing']],
  [
    'a certificate near its end',
    { holdfast_certificate_expiring: [0, 1], [expiry]: [0, day] },
    2,
    ['CertificateExpiring'],
  ],
  ['an expired certificate', { [expiry]: [0, 60, day] }, 2, ['CertificateExpired']],
])('raises the right alerts for %s', async (_, metrics, hours, alerts) => {
  const test = {
    interval: '1h',
    input_series: Object.entries(metrics).flatMap(([name, values]) =>
      values.map((value, node) => ({
        series: `${name}{job="holdfast",instance="${node}"}`,
        values: `${value}+0x${hours}`,
      })),
    ),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: `${hours}h`,
        exp_samples: alerts.map((name) => ({ labels: `{alertname="Holdfast${name}"}`, value: 1 })),
      },
    ],
  };
  const path = join(await temporaryFolder(), 'test.json');
  const rules = join(import.meta.dirname, '../../ops/alerts.yaml');
  await writeFile(path, JSON.stringify({ rule_files: [rules], evaluation_interval: '1h', tests: [test] }));
  const { stdout, stderr } = spawnSync('promtool', ['test', 'rules', path], { encoding: 'utf8' });
  expect(`${stdout}${stderr}`).toContain('SUCCESS');
});
