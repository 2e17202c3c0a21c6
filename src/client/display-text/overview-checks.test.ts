import { expect, it } from 'vitest';
import type { Overview } from '../rpc/overview-client.js';
import type { BackupSchedule, ClusterNode, ClusterStatus } from '../types.js';
import { overviewChecks, verdictOf } from './overview-checks.js';

const day = 86_400_000;
const now = 1_000 * day;

const nodes = (...healths: ClusterNode['health'][]) =>
  healths.map((health, i) => ({ id: `node${i + 1}`, health }) as ClusterNode);
const schedule: BackupSchedule = {
  target: 's3://backups',
  nextTime: now + day,
  overdue: false,
  failures: 0,
  verifiedTime: now,
};
const unscheduled: ClusterStatus = {
  nodeId: 'node1',
  nodes: nodes('healthy', 'healthy', 'healthy'),
  quotaBytes: 0,
  faultsToleratedNow: 1,
  faultsToleratedMax: 1,
};
const healthy: ClusterStatus = { ...unscheduled, backupSchedule: schedule };
const nobody = { usernames: [], count: 0, adminCount: 0, reachableAdminCount: 1, partial: false };
const ready: Overview = {
  unreachable: nobody,
  alertWebhook: false,
  heartbeat: true,
  lastDrill: { createTime: now - day, people: 3, answered: 3 },
};

/** The verdict, and the rows that are not good. */
function judge(status: ClusterStatus, overview: Overview | undefined, isOutdated = false): string[] {
  const checks = overviewChecks(status, overview, { now, timeText: String, isOutdated });
  const others = checks.filter(({ state }) => state !== 'good');
  return [verdictOf(checks).state, ...others.map(({ id, state }) => `${id} ${state}`)];
}

it('says yes only if every row is good', () => {
  expect(judge(healthy, ready)).toEqual(['good']);
});

const none = { faultsToleratedNow: 0, faultsToleratedMax: 0 };
const { verifiedTime: _verifiedTime, ...neverRun } = schedule;

it.each<[string, Partial<ClusterStatus>, string]>([
  ['a single server', { nodes: nodes('healthy'), ...none }, 'tolerance advice'],
  ['two nodes', { nodes: nodes('healthy', 'healthy'), ...none }, 'tolerance warning'],
  [
    'no node to spare',
    { nodes: nodes('healthy', 'healthy', 'unreachable'), faultsToleratedNow: 0 },
    'tolerance critical',
  ],
  [
    'one of five down',
    { nodes: [...healthy.nodes, ...nodes('healthy', 'unreachable')], faultsToleratedMax: 2 },
    'tolerance warning',
  ],
  ['no majority', { nodes: nodes('no-quorum', 'unreachable'), ...none }, 'tolerance critical'],
  ['a failed backup', { backupSchedule: { ...schedule, failures: 1 } }, 'backup warning'],
  ['an overdue backup', { backupSchedule: { ...schedule, overdue: true } }, 'backup warning'],
  ['no backup yet', { backupSchedule: neverRun }, 'backup advice'],
  ['backups beside the data', { backupSchedule: { ...schedule, local: true } }, 'backup advice'],
  [
    'a backup folder on the same disk',
    { backupSchedule: { ...schedule, onDataDisk: true } },
    'backup advice',
  ],
  ['a held upgrade', { upgradeHoldTime: now }, 'upgrade advice'],
  [
    'maintenance',
    { nodes: healthy.nodes.map((node) => ({ ...node, maintenanceEndTime: now })) },
    'maintenance advice',
  ],
])('judges %s', (_name, change, row) => {
  expect(judge({ ...healthy, ...change }, ready)).toEqual([row.split(' ')[1], row]);
});

it.each<[string, Partial<Overview>, string]>([
  [
    'a drill that nobody answered',
    { lastDrill: { createTime: now - day, people: 3, answered: 0 } },
    'drill warning',
  ],
  ['a drill that still rings', { lastDrill: { createTime: now, people: 3, answered: 0 } }, 'drill advice'],
  ['an old drill', { lastDrill: { createTime: now - 91 * day, people: 3, answered: 3 } }, 'drill advice'],
  ['an unreachable member', { unreachable: { ...nobody, count: 1 } }, 'people advice'],
  ['an unreachable admin', { unreachable: { ...nobody, count: 1, adminCount: 1 } }, 'people warning'],
  ['people who were not checked', { unreachable: { ...nobody, partial: true } }, 'people advice'],
  ['no admin to alert', { unreachable: { ...nobody, reachableAdminCount: 0 } }, 'alerts warning'],
  ['no heartbeat', { heartbeat: false }, 'outage advice'],
])('judges %s', (_name, change, row) => {
  expect(judge(healthy, { ...ready, ...change })).toEqual([row.split(' ')[1], row]);
});

it('only advises scheduled backups', () => {
  const conditions = [
    { id: 'BACKUP_NONE', severity: 'warning', nodeId: '', message: '', remedy: '', announced: false },
  ] as const;
  expect(judge({ ...unscheduled, conditions }, ready)).toEqual(['advice', 'backup advice']);
});

it('takes the severity of the worst condition, announced or not', () => {
  const conditions = (['warning', 'critical'] as const).map((severity) => ({
    id: severity,
    severity,
    nodeId: '',
    message: '',
    remedy: '',
    announced: false,
  }));
  expect(judge({ ...healthy, conditions }, ready)).toEqual(['critical', 'conditions critical']);
});

it('never says yes from missing or outdated facts', () => {
  const unread = ['drill', 'people', 'alerts', 'outage'].map((id) => `${id} unknown`);
  expect(judge(healthy, undefined)).toEqual(['unknown', ...unread]);
  expect(judge({ ...healthy, faultsToleratedNow: 0 }, undefined, true)).toEqual([
    ...['critical', 'conditions unknown', 'tolerance critical', 'backup unknown'],
    ...unread,
  ]);
});
