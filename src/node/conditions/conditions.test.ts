import { readFile, readdir } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { AnnouncedFile } from './announced-file.js';
import { conditionKinds } from './condition-kinds.js';
import { Conditions, conditionKey, type Condition } from './conditions.js';

function condition(id: string, nodeId: string, severity: Condition['severity'] = 'warning'): Condition {
  return { id, nodeId, severity, message: `${id} on ${nodeId}.`, remedy: 'Fix it.' };
}

function start() {
  const lines: string[] = [];
  const write = (level: string) => (_: unknown, text?: string) => void lines.push(`${level} ${text ?? ''}`);
  const world = { own: [] as Condition[], derived: [] as Condition[], byOthers: [] as string[] };
  let now = 0;
  const conditions = new Conditions(
    { info: write('info'), warn: write('warn'), error: write('error') },
    () => world.derived,
    { elapsed: () => now, announcedByOthers: () => world.byOthers },
  );
  onTestFinished(() => conditions.close());
  conditions.watch(() => world.own);
  /** Returns the keys of the announced conditions. */
  const pass = (seconds: number, changes: Partial<typeof world> = {}): string[] => {
    Object.assign(world, changes);
    for (const end = now + seconds * 1_000; now < end; now += 1_000) conditions.update();
    return conditions.announced.map(conditionKey);
  };
  return { conditions, lines, pass };
}

it('logs a condition once when it begins and once when it ends, also that of another node', () => {
  const { conditions, lines, pass } = start();
  const own = [condition('A', 'one', 'critical')];
  pass(3, { own, derived: [condition('A', 'two'), ...own] });
  expect(conditions.own).toEqual(own);
  pass(3, { own: [], derived: [condition('A', 'two')] });
  expect(lines).toEqual(['error A on one. Fix it.', 'warn A on two. Fix it.', 'info A is resolved on one']);
});

it('knows how long ago a condition ended, until it comes back', () => {
  const { conditions, pass } = start();
  const own = [condition('A', 'one')];
  pass(3, { own });
  pass(45, { own: [] });
  expect(conditions.ended).toEqual([{ id: 'A', nodeId: 'one', age: 45_000 }]);
  pass(1, { own });
  expect(conditions.ended).toEqual([]);
});

it('lists an election, but never logs or announces it', () => {
  const { conditions, lines, pass } = start();
  for (let i = 0; i < 10; i += 1) {
    pass(3, { derived: [condition('NO_MAJORITY', 'one')] });
    expect(conditions.all).toHaveLength(1);
    expect(pass(20, { derived: [] })).toEqual([]);
  }
  expect(lines).toEqual([]);
});

it('lists causes first and without their effects, which do not end for that', () => {
  const { conditions, lines, pass } = start();
  const effects = [condition('JOB_FAILING', 'one'), condition('JOB_FAILING', 'two')];
  pass(61, { own: effects });
  const announced = pass(100, { derived: [condition('NODE_DOWN', 'two')] });
  expect(conditions.all.map(conditionKey)).toEqual(['NODE_DOWN two', 'JOB_FAILING one']);
  expect(announced).toEqual(['NODE_DOWN two', 'JOB_FAILING one', 'JOB_FAILING two']);
  expect(lines.filter((line) => line.includes('resolved'))).toEqual([]);
});

it('does not log an effect that outlives its cause by a moment', () => {
  const { lines, pass } = start();
  const effect = condition('CLOCK_UNCONFIRMED', 'one');
  pass(100, { derived: [condition('NO_MAJORITY', 'one'), effect] });
  pass(3, { derived: [effect] });
  expect(lines.join()).not.toContain('CLOCK');
});

it('lets no stale condition hide a dead node', () => {
  const { conditions, pass } = start();
  const stale = { ...condition('NODE_REPAIRING', 'two'), isStale: true };
  expect(pass(61, { derived: [stale, condition('NODE_DOWN', 'two')] })).toEqual(['NODE_DOWN two']);
  expect(conditions.encode()).toMatchObject([{ id: 'NODE_DOWN', nodeId: 'two', announced: true }]);
});

it('announces a lost majority in spite of a silence, and does not blame the other nodes', () => {
  const { conditions, pass } = start();
  conditions.silence(({ nodeId }) => nodeId === 'one');
  const derived = [condition('NO_MAJORITY', 'one'), condition('NODE_DOWN', 'two')];
  expect(pass(30, { own: [condition('A', 'one')], derived })).toEqual([]);
  expect(pass(1)).toEqual(['NO_MAJORITY one']);
  expect(pass(600)).toEqual(['NO_MAJORITY one']);
  expect(conditions.isSettled).toBe(false);
  expect(pass(3, { derived: derived.slice(1) })).toEqual(['NO_MAJORITY one']);
  expect([pass(70, { derived: [] }), conditions.isSettled]).toEqual([[], true]);
});

it('knows every long-standing condition by the time that it is settled', () => {
  const { conditions, pass } = start();
  const derived = [condition('NODE_DOWN', 'two'), condition('BACKUP_SKIPPED', '')];
  pass(5);
  pass(64, { derived, byOthers: ['BACKUP_SKIPPED ', 'DISK_LOW three'] });
  expect(conditions.isSettled).toBe(false);
  expect([pass(1), conditions.isSettled]).toEqual([['NODE_DOWN two', 'BACKUP_SKIPPED '], true]);
});

it('remembers its announcements across a restart, and writes no file while all is well', async () => {
  const folder = await temporaryFolder();
  const own = [condition('DISK_LOW', 'standalone')];
  const before = start();
  const file = new AnnouncedFile(folder, before.conditions, { debug: vi.fn() });
  before.pass(100);
  await file.sync();
  expect(await readdir(folder)).toEqual([]);
  before.pass(601, { own });
  await file.sync();

  const after = start();
  await new AnnouncedFile(folder, after.conditions, { debug: vi.fn() }).sync();
  expect(after.pass(1, { own })).toEqual(['DISK_LOW standalone']);
});

it('reports a source that throws, and goes on with the others', () => {
  const { conditions, lines, pass } = start();
  conditions.watch(() => {
    throw new Error('a bug');
  });
  expect(pass(61, { own: [condition('A', 'one')] })).toEqual(['A one', 'CHECK_FAILED ']);
  expect(lines.filter((line) => line === 'error a health check failed')).toHaveLength(1);
});

it('has a condition for every alert, and the manual names both', async () => {
  const rules = await readFile('ops/alerts.yaml', 'utf8');
  const manual = await readFile('docs/admin/monitoring.md', 'utf8');
  const kinds = Object.entries(conditionKinds);
  const mapped = kinds.flatMap(([id, { alerts = [] }]) => alerts.map((alert) => `${alert} ${id}`)).sort();
  // This alert stands for all critical conditions that have none of their own.
  const alerts = [...rules.matchAll(/alert: (?!HoldfastCriticalCondition)(\w+)/g)].map(([, name]) => name);
  expect(mapped.map((pair) => pair.split(' ')[0])).toEqual(alerts.sort());
  const rows = [...manual.matchAll(/^\| `(Holdfast\w+)` +\| `(\w+)`/gm)];
  expect(rows.map((row) => row.slice(1).join(' ')).sort()).toEqual(mapped);
  const ids = kinds.flatMap(([id, { hides = [], hidesEverywhere = [] }]) => [
    id,
    ...hides,
    ...hidesEverywhere,
  ]);
  expect(ids.filter((id) => !manual.includes(`\n| \`${id}\``))).toEqual([]);
});
