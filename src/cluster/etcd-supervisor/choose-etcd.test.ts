import { expect, it } from 'vitest';
import { baseRelease, currentRelease } from '../../platform/tools/etcd-release.js';
import { chooseEtcd, flawOf, type Surroundings } from './choose-etcd.js';

const choose = (versions: readonly string[], around: Partial<Surroundings> = {}) => {
  const programs = versions.map((version) => ({ path: '/etcd', version }));
  const { program, warning } = chooseEtcd(programs, { data: undefined, others: [], ...around });
  return [program.version, warning];
};
const refusal = (code: string, text: string) =>
  expect.objectContaining({ code, message: expect.stringContaining(text) as string }) as Error;

it('takes the newest', () => {
  expect(choose(['3.6.18', '3.5.37'])).toEqual(['3.6.18', undefined]);
});

it('refuses one that can answer with old data, but keeps nobody from the data that it has', () => {
  expect(() => choose(['3.5.16'])).toThrow(
    refusal('PROGRAM_TOO_OLD', 'can return stale data after a leader change'),
  );
  expect(choose(['3.5.16'], { data: { by: undefined } })).toEqual([
    '3.5.16',
    expect.stringMatching(
      /can return stale data after a leader change.*one node at a time, install etcd 3\.5\.37 /,
    ),
  ]);
  expect(choose(['3.4.23'], { data: { by: undefined } })[1]).toContain('lose events');
});

it('goes to 3.6 once this node and the others have run 3.5.26 or newer', () => {
  const both = ['3.6.18', '3.5.37'];
  expect(choose(both, { data: { by: undefined } })).toEqual(['3.5.37', undefined]);
  expect(choose(both, { data: { by: '3.5.16' } })).toEqual(['3.5.37', undefined]);
  expect(choose(both, { data: { by: '3.5.37' }, others: ['3.5.25', '3.5.37'] })).toEqual([
    '3.5.37',
    undefined,
  ]);
  expect(choose(both, { data: { by: '3.5.37' }, others: ['3.5.26', '3.6.18'] })).toEqual([
    '3.6.18',
    undefined,
  ]);
  expect(() => choose(['3.6.14'], { data: { by: '3.5.16' } })).toThrow(
    refusal(
      'PROGRAM_TOO_NEW',
      "this node's data was written by 3.5.16). First run every node with etcd 3.5.26 or a newer 3.5, then upgrade",
    ),
  );
  expect(() => choose(['3.6.14'], { others: ['3.5.30', '3.4.23'] })).toThrow(
    refusal('PROGRAM_TOO_NEW', 'another node runs 3.4.23'),
  );
});

it('says which one the cluster needs when it has gone on', () => {
  expect(() => choose(['3.5.30'], { data: { by: '3.5.30' }, cluster: '3.6.0' })).toThrow(
    refusal('PROGRAM_TOO_OLD', 'the cluster runs etcd 3.6, so etcd 3.5.30 at /etcd cannot join it'),
  );
});

it.each<Partial<Surroundings>>([
  { data: { by: '3.5.30' } },
  { others: ['3.6.14', '3.5.30'] },
  // The member that still runs 3.5 is down.
  { data: { by: '3.6.14' }, others: ['3.6.14'], cluster: '3.5.0' },
])('skips no minor version on the way up from %j', (around) => {
  expect(choose(['3.7.1', '3.6.14', '3.5.30'], around)[0]).toBe('3.6.14');
  expect(choose(['3.7.1', '3.5.30'], around)[0]).toBe('3.5.30');
  expect(() => choose(['3.7.1'], around)).toThrow(
    refusal('PROGRAM_TOO_NEW', 'First run every node with etcd 3.6.11 or a newer 3.6,'),
  );
});

it('goes to 3.7 from 3.6.11, and restarts with the minor version that it has', () => {
  expect(choose(['3.7.1', '3.6.10'], { data: { by: '3.6.10' } })[0]).toBe('3.6.10');
  expect(choose(['3.8.0', '3.7.1'], { data: { by: '3.6.11' }, cluster: '3.6.0' })[0]).toBe('3.7.1');
});

it('goes back by one minor version at most', () => {
  expect(choose(['3.5.30'], { data: { by: '3.6.14' }, cluster: '3.5.0' })[0]).toBe('3.5.30');
  for (const around of [{ data: { by: '3.7.1' } }, { others: ['3.7.1'] }])
    expect(() => choose(['3.5.30'], around)).toThrow(refusal('PROGRAM_TOO_OLD', 'Install etcd 3.7'));
});

it("runs the cluster's own version beside a member that has skipped one", () => {
  const around = { data: { by: '3.5.30' }, others: ['3.7.1', '3.5.30'], cluster: '3.5.0' };
  expect(choose(['3.7.1', '3.5.30'], around)[0]).toBe('3.5.30');
});

it('joins a new cluster, whose version is 3.0 until all members have answered', () => {
  expect(choose(['3.6.14'], { others: ['3.6.14'], cluster: '3.0.0' })[0]).toBe('3.6.14');
});

it('restarts a member with the version that it has run beside an older patch release', () => {
  const program = { path: '/bin/etcd', version: '3.7.1' };
  expect(chooseEtcd([program], { data: { by: '3.7.1' }, others: ['3.6.9'] }).program).toBe(program);
});

it.each([
  ['3.4.45', /^no longer gets security or bug fixes, and /],
  ['3.5.34', /^can fail to start if it loses power.* leader is removed$/],
  ['3.5.35', /^can need a repair[^,]*, and can return stale data if the leader is removed$/],
  ['3.5.36', /^can need a repair if it loses power just as a defragmentation ends$/],
  ['3.6.17', /defragmentation/],
  ['3.7.4', /defragmentation/],
  ['3.6.14', /loses power/],
  ['3.7.1', /loses power/],
])('warns about %s, but founds a cluster with it', (version, flaw) => {
  expect(flawOf(version)).toMatch(flaw);
  expect(choose([version])).toEqual([version, expect.stringContaining(flawOf(version) ?? '?')]);
});

it.each(['3.5.37', '3.6.18', '3.7.5', '3.8.0'])('knows no fault of %s', (version) => {
  expect(flawOf(version)).toBeUndefined();
});

it('knows no fault of the releases that Holdfast provides', () => {
  expect([baseRelease, currentRelease].flatMap(({ version }) => flawOf(version) ?? [])).toEqual([]);
});

const packaged = ['3.7.5', '3.6.18', '3.5.37'].map((version) => ({
  path: '/p',
  version,
  provided: true as const,
}));

it.each<[Partial<Surroundings>, string]>([
  [{}, '3.7.5'],
  [{ data: { by: '3.5.30' } }, '3.5.37'],
  [{ data: { by: '3.4.45' } }, '3.5.37'],
  [{ data: { by: '3.6.14' } }, '3.6.18'],
  [{ data: { by: '3.5.30' }, others: ['3.6.18', '3.6.18'], cluster: '3.5.0' }, '3.5.37'],
  [{ data: { by: '3.6.18' }, others: ['3.5.30'], cluster: '3.5.0' }, '3.6.18'],
  // A new or repaired member.
  [{ others: ['3.5.30'] }, '3.5.37'],
  [{ others: ['3.6.18'], cluster: '3.5.0' }, '3.5.37'],
  [{ others: ['3.6.18'], cluster: '3.6.0' }, '3.6.18'],
  [{ data: { by: undefined }, others: ['3.7.5'], cluster: '3.7.0' }, '3.7.5'],
])('of the versions in a package, with %j, takes %s', (around, version) => {
  expect(chooseEtcd(packaged, { data: undefined, others: [], ...around }).program.version).toBe(version);
});

it('moves to a new minor version only if the operator has installed it', () => {
  const around = { data: { by: '3.5.37' }, others: [] };
  const installed = { path: '/usr/bin/etcd', version: '3.6.18' };
  expect(chooseEtcd([installed, ...packaged.slice(2)], around).program).toBe(installed);
  expect(() => chooseEtcd(packaged.slice(0, 2), around)).toThrow(
    refusal('PROGRAM_TOO_NEW', 'set etcd_program'),
  );
});
