import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { OnCallFile } from '../../src/cli/commands/on-call-file/file-schema.js';
import { printFile } from '../../src/cli/commands/on-call-file/print-file.js';
import { SourceFile } from '../../src/cli/commands/on-call-file/source-file.js';
import { ClientError } from '../../src/client/client-error.js';
import { OnCallClient } from '../../src/client/rpc/on-call-client.js';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { isWrite, startOnCallWorkspace, usernames } from '../testkit/cli/on-call-workspace.js';

const year = new Date().getUTCFullYear() + 1;
const everything = { prune: true, pruneOverrides: true };

const person = fc.constantFrom(...usernames);
const people = fc
  .shuffledSubarray(usernames)
  .map((names) => names.toSorted((a, b) => a.toLowerCase().localeCompare(b.toLowerCase())));
const zone = fc.constantFrom('UTC', 'Europe/Berlin', 'America/New_York', 'Asia/Kathmandu');
const time = (month: string) =>
  fc.integer({ min: 10, max: 13 }).map((day) => `${year}-${month}-${day}T09:30`);
const hours = fc.shuffledSubarray(
  ['mon-fri 09:00-17:00', 'fri 18:00-mon 08:00', 'sat-sun 22:00-06:00', 'wed 00:00-24:00'],
  { minLength: 1, maxLength: 2 },
);
const layers = fc.array(
  fc.record(
    {
      people: fc.array(fc.oneof(person, fc.constantFrom('dba', '(vacant)')), { minLength: 1, maxLength: 4 }),
      every: fc.constantFrom('12h', '1d', '36h', '2w'),
      start: fc.constantFrom('2024-03-31T02:30', '2025-01-06T09:00'),
      from: time('01'),
      end: time('06'),
      only: hours,
      alongside: fc.constant(true),
      skips_uncovered: fc.constant(true),
    },
    { requiredKeys: ['people', 'every', 'start'] },
  ),
  { minLength: 1, maxLength: 3 },
);
const override = fc.record(
  { person, from: time('02'), until: time('03'), replaces: fc.constant('cleo') },
  { requiredKeys: ['person', 'from', 'until'] },
);
const schedule = (name: string) =>
  fc.record(
    {
      name: fc.constant(name),
      time_zone: zone,
      owners: people,
      layers: layers.map((all) => [
        { people: ['cleo', 'dba'], every: '1w', start: '2025-01-06T09:00' },
        ...all,
      ]),
      planned: fc.record({ from: time('04'), time_zone: fc.constant('Asia/Tokyo'), layers }),
      overrides: fc.uniqueArray(
        override.filter((one) => one.person !== one.replaces),
        { minLength: 1, maxLength: 4, selector: (one) => one.person },
      ),
    },
    { requiredKeys: ['name', 'time_zone', 'owners', 'layers'] },
  );
const step = (after: string) =>
  fc.record(
    {
      after: fc.constant(after),
      notify: fc.subarray(['1e3', 'Ben', 'dba', 'on', 'primary'], { minLength: 1 }),
      next_in: fc.constant(['on']),
      email: fc.constant(true),
    },
    { requiredKeys: ['after', 'notify'] },
  );
const rules = fc
  .tuple(
    fc.record(
      {
        steps: fc.tuple(step('0s'), step('90s'), step('1h')),
        notify_every: fc.constant('45s'),
        page_again: fc.constant('1d'),
      },
      { requiredKeys: ['steps'] },
    ),
    fc.constantFrom({}, { repeats: 10, repeat_after: '10m' }),
  )
  .map(([policy, rounds]) => ({ ...policy, ...rounds }));
const integration = (name: string) =>
  fc.record(
    {
      name: fc.constant(name),
      rules: fc.shuffledSubarray(
        [
          'warning,info env=staging post',
          'team!="Data \\"#1\\": x" off-hours wait:working-hours',
          'wait:5m resolve:1h',
        ],
        { minLength: 1 },
      ),
      working_hours: hours,
      time_zone: zone,
      json_fields: fc.constantFrom(
        { title: 'a.b' },
        { title: '09:00', key: 'id', state: 's', resolved: ['no', '1e3', 'ok, up'], severity: 'null' },
      ),
    },
    { requiredKeys: ['name', 'working_hours'] },
  );
const monitor = (name: string) =>
  fc
    .tuple(
      fc.constantFrom(
        { every: '90s' },
        { every: '1w' },
        { cron: '*/5 * * * *' },
        { cron: '30 2 * * *', time_zone: 'Europe/Berlin' },
      ),
      fc.constantFrom({}, { paused: true }),
    )
    .map(([times, state]) => ({ name, ...times, grace: '1h', ...state }));
const some = <T>(...items: fc.Arbitrary<T>[]) => fc.tuple(...items).chain((all) => fc.subarray(all));
const channel = (names: { name?: string; title?: string; private?: boolean }, prefix: string) =>
  fc
    .record({
      senders: fc.constantFrom('members', 'admins'),
      policy: fc.oneof(fc.constant('standard'), rules),
      integrations: some(integration(`${prefix}-a`), integration(`${prefix}-b`)),
      monitors: some(monitor('Büro 1'), monitor('off')),
    })
    .map((settings) => ({ ...names, ...settings }));
/** In the form in which export prints it. */
const setup: fc.Arbitrary<OnCallFile> = fc.record({
  version: fc.constant(1),
  teams: people.map((members) => [{ name: 'dba', members }]),
  schedules: fc
    .tuple(schedule('on'), schedule('primary'), some(schedule('third')))
    .map(([a, b, more]) => [a, b, ...more]),
  policies: fc.tuple(people, rules).map(([owners, policy]) => [{ name: 'standard', owners, ...policy }]),
  channels: fc.tuple(channel({ name: 'night', title: 'Night: #1' }, 'x'), channel({ name: 'ops' }, 'y')),
});

it('exports what it has applied, to an empty workspace or over another setup, and writes nothing the second time', async () => {
  const reused = await startOnCallWorkspace();
  await fc.assert(
    fc.asyncProperty(setup, async (file) => {
      const empty = await startOnCallWorkspace();
      const text = printFile(file);
      await reused.apply(
        text.replace(/^( +)(grace: 1h)$(?!\n +paused)/gm, '$1$2\n$1paused: false'),
        everything,
      );
      const exported = await reused.exported();
      await empty.apply(exported);
      // The order of overrides that don't overlap means nothing, but these all overlap.
      expect(exported).toBe(text);
      expect(await empty.exported()).toBe(text);
      for (const one of [reused, empty]) expect((await one.apply(text, everything)).writes).toEqual([]);
      await empty.server.close();
    }),
    { numRuns: 8, endOnFailure: true },
  );
}, 120_000);

/** Every name has the suffix, so that one server can take many runs. */
const before = (n: number) => `version: 1
teams: [{name: team${n}, members: [Ben]}]
schedules:
  - name: main${n}
    time_zone: UTC
    owners: [Ben]
    layers: [{people: [ann, team${n}], every: 1w, start: 2025-01-06T09:00}]
    planned: {from: ${year}-04-01, layers: [{people: [cleo], every: 1w, start: 2025-01-06T09:00}]}
    overrides:
      - {person: ann, from: ${year}-02-01, until: ${year}-02-03}
      - {person: cleo, from: ${year}-02-02, until: ${year}-02-04}
  - {name: old${n}, time_zone: UTC, layers: [{people: [ann], every: 1d, start: 2025-01-06T09:00}]}
policies: [{name: old${n}, owners: [], steps: [{after: 0s, notify: [old${n}]}]}]
channels:
  - title: Night ${n}
    policy: old${n}
    integrations: [{name: old${n}, rules: [post]}]
    monitors: [{name: old, every: 1d, paused: true}]
  - name: ops${n}
`;
const after = (n: number) => `version: 1
teams: [{name: team${n}, members: [no]}]
schedules:
  - name: main${n}
    time_zone: UTC
    layers: [{people: [team${n}], every: 1d, start: 2025-01-06T09:00}]
    planned: {from: ${year}-04-01, layers: [{people: [cleo], every: 1w, start: 2025-01-06T09:00}]}
    overrides:
      - {person: cleo, from: ${year}-02-02, until: ${year}-02-04}
      - {person: ann, from: ${year}-02-01, until: ${year}-02-03}
policies: []
channels:
  - {title: Night ${n}, policy: {steps: [{after: 0s, notify: [main${n}]}]}, integrations: [], monitors: []}
  - {name: ops${n}, policy: {steps: [{after: 0s, notify: [cleo]}]}}
`;

it.each(['request', 'response'])(
  'finishes a run that has lost any one %s',
  async (lost) => {
    const [whole, broken] = [await startOnCallWorkspace(), await startOnCallWorkspace()];
    const methods = new Set<string>();
    for (const text of [before(0), after(0)]) {
      const { writes } = await whole.apply(text, everything);
      // Each run gets one write further than the one before it, and starts from what that one has left.
      let failures = 0;
      for (let isDone = false; !isDone;) {
        let allowed = lost === 'request' && failures > 0 ? 1 : 0;
        let isCut = false;
        const run = broken.apply(text, everything, async (method, send) => {
          if (!isCut && (!isWrite(method) || (allowed -= 1) >= 0)) return send();
          if (!isCut && lost === 'response') await send();
          methods.add(method);
          isCut = true;
          throw ClientError.lost();
        });
        isDone = await run.then(
          () => true,
          (error: unknown) => {
            expect(String(error)).toMatch(/oncall\.yaml:\d+: Can't .* \(CONNECTION_LOST\)/);
            failures += 1;
            return false;
          },
        );
      }
      expect(failures).toBe(writes.length);
      expect(await broken.exported()).toBe(await whole.exported());
      expect((await broken.apply(text, everything)).writes).toEqual([]);
    }
    expect(methods.size).toBe(18);
  },
  60_000,
);

it('deletes nothing unless it is asked to, and lists what stays', async () => {
  const { apply } = await startOnCallWorkspace();
  await apply(before(0));
  await apply('version: 1\nchannels: [{title: Night 0, policy: {}}]');
  const empty =
    'version: 1\nschedules: []\npolicies: []\nchannels: [{title: Night 0, integrations: [], monitors: []}]';
  const { writes, plan } = await apply(empty);
  expect([writes, plan.notes.length]).toEqual([[], 5]);
  expect((await apply(empty, { prune: true })).writes).toHaveLength(5);
});

it('waits for rate limits that outlast the timeout of a request', async () => {
  const limit = { burst: 20, per_minute: 6_000 };
  const { apply, exported } = await startOnCallWorkspace({ limits: { calls: limit, sends: limit } });
  const layer = { people: ['ann'], every: '1w', start: '2025-01-06T09:00' };
  const schedules = Array.from({ length: 100 }, (_, i) => ({
    name: `s${i}`,
    time_zone: 'UTC',
    layers: [layer],
  }));
  let refusals = 0;
  await apply(printFile({ version: 1, schedules }), {}, async (_, send) =>
    send().catch((error: unknown) => {
      if (ClientError.from(error).busy) refusals += 1;
      throw error;
    }),
  );
  expect(refusals).toBeGreaterThan(0);
  expect(new SourceFile('f', await exported()).data.schedules).toHaveLength(100);
}, 60_000);

const rotation = (names: string, more = '') =>
  `version: 1\nschedules:\n  - name: main\n    time_zone: UTC\n    layers: [{people: [${names}], every: 1w, start: 2025-01-06T09:00}]\n${more}`;

it('plans an edit once, and keeps the overrides and plans that people have added', async () => {
  const { apply, ann } = await startOnCallWorkspace();
  const schedules = OnCallClient.of(ann);
  const running = `    overrides: [{person: no, from: 2025-01-01, until: ${year}-02-01}, {person: gone, from: 2025-01-01, until: 2025-01-02}]`;
  await apply(rotation('ann', running));
  expect((await apply(rotation('ann', running), everything)).writes).toEqual([]);
  for (const from of ['1d', 'handoff', '2d'])
    expect((await apply(rotation('Ben'), { from, prune: true })).writes).toEqual(
      from === '1d' ? ['UpdateSchedule'] : [],
    );
  const { schedule, overrides } = await schedules.get('main');
  expect([
    schedule.layers[0]?.people,
    schedule.planned?.settings.layers[0]?.people,
    overrides.length,
  ]).toEqual([['ann'], ['Ben'], 1]);
  expect((await apply(rotation('ann'))).writes).toEqual([]);
  await expect(apply(rotation('cleo'))).rejects.toMatchObject({
    problems: [{ line: 3, message: expect.stringContaining('has a change planned') as unknown }],
  });
  expect((await apply(rotation('ann'), everything)).writes).toEqual(['UpdateSchedule', 'RemoveOverride']);
  const due =
    '    planned: {from: 2025-02-01, layers: [{people: [ann], every: 1w, start: 2025-01-06T09:00}]}';
  expect((await apply(rotation('gone', due))).writes).toEqual([]);
});

it("doesn't prune what a channel still uses, even if the caller can't see it", async () => {
  const { apply, ann, ben } = await startOnCallWorkspace();
  await apply(rotation('ann', 'policies: [{name: standard, steps: [{after: 0s, notify: [main]}]}]'));
  const { id } = await ben.groups.create({ title: 'Hidden' });
  await UrgentClient.of(ben).setPolicy(id, {
    senders: 'members',
    repeatSeconds: 120,
    steps: [],
    shared: 'standard',
  });
  expect((await apply('version: 1', everything)).writes).toEqual([]);
  const { plan } = await apply('version: 1\nschedules: []\npolicies: []', everything);
  expect(plan.notes).toEqual([
    expect.stringContaining("A channel that you aren't in uses it."),
    expect.stringContaining('The policy standard pages it.'),
  ]);
  expect((await OnCallClient.of(ann).list()).schedules).toHaveLength(1);
});
