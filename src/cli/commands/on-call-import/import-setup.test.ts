import { describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { MockOpsgenie } from '../../../../test/testkit/pagers/mock-opsgenie.js';
import type { MockPager } from '../../../../test/testkit/pagers/mock-pager.js';
import { MockPagerDuty } from '../../../../test/testkit/pagers/mock-pagerduty.js';
import {
  addressOf,
  dayAfter,
  layer,
  opsgenieAccount,
  opsgenieUser,
  pagerDutyAccount,
  rotation,
  samplePeople,
  weekly,
} from '../../../../test/testkit/pagers/sample-accounts.js';
import { isVerified, reportLines } from './import-report.js';
import { importSetup, type ImportRequest } from './import-setup.js';
import { opsgenie } from './opsgenie/opsgenie.js';
import { pagerDuty } from './pagerduty/pagerduty.js';
import type { Match, Workspace } from './workspace.js';

/** The next 90 days have a change of daylight saving time in each of the samples' zones. */
const now = Date.parse('2027-02-10T10:17:42Z');
const at = (days: number, hours?: number): string => dayAfter(now, days, hours);
const quick = { backOff: { first: 1, longest: 1 } };

function workspaceOf(usernames: readonly string[]): Workspace {
  const matchOf = (address: string): Match => {
    const username = usernames.find((one) => addressOf(one) === address);
    return username === undefined ? { problem: 'No account.' } : { username };
  };
  return {
    usernames,
    teams: [],
    schedules: [],
    match: async (all) => Promise.resolve(new Map(all.map((one) => [one, matchOf(one)]))),
  };
}

async function started<Mock extends MockPager>(mock: Mock): Promise<Mock> {
  onTestFinished(() => mock.close());
  return mock.start();
}

const startOpsgenie = async () => started(new MockOpsgenie(opsgenieAccount(now)));
const startPagerDuty = async () => started(new MockPagerDuty(pagerDutyAccount(now)));

async function run(mock: MockPager, more: Partial<ImportRequest> = {}) {
  const source = mock instanceof MockOpsgenie ? opsgenie : pagerDuty;
  const result = await importSetup({
    source,
    url: mock.url,
    key: mock.key,
    env: {},
    now,
    workspace: workspaceOf(samplePeople),
    ...more,
  });
  const results = Object.fromEntries(
    result.comparisons.map(({ sourceName, result: one }) => [sourceName, one]),
  );
  return { ...result, results, report: reportLines(result).join('\n'), isVerified: isVerified(result) };
}

function first<T>(items: readonly T[]): T {
  if (items[0] === undefined) throw new Error('the list is empty');
  return items[0];
}

describe.each([
  ['Opsgenie', startOpsgenie, '/timeline', '/v2/escalations'],
  ['PagerDuty', startPagerDuty, '/schedules/PS', '/escalation_policies'],
] as const)('%s', (_, start, timelinePath, policiesPath) => {
  it.each([false, true])('has the same shifts if the source skips uncovered turns: %s', async (skips) => {
    const mock = await start();
    mock.skipsUncovered = skips;
    const { results, yaml, isVerified: verified } = await run(mock);
    expect(Object.values(results)).toEqual(mock.account.schedules.map(() => 'same'));
    expect([verified, yaml.includes('skips_uncovered')]).toEqual([true, skips]);
    expect(new Set(mock.requests.map(({ method }) => method))).toEqual(new Set(['GET']));
  });

  it('follows pages and waits for the rate limit', async () => {
    const [plain, mock] = [await start(), await start()];
    Object.assign(mock, { pageSize: 2, rateLimit: 15 });
    expect((await run(mock)).yaml).toBe((await run(plain)).yaml);
    expect(mock.throttled).toBeGreaterThan(0);
    // At most the four running requests are refused in each of a few rounds.
    expect(mock.throttled).toBeLessThanOrEqual(12);
  });

  it('keeps the turn of someone without an account vacant, and shows each of their shifts', async () => {
    const {
      yaml,
      unmatched,
      comparisons,
      isVerified: verified,
    } = await run(await start(), { workspace: workspaceOf(samplePeople.filter((one) => one !== 'ben')) });
    expect(yaml).toContain('people: [ann, (vacant), cleo]');
    expect([unmatched, verified]).toEqual([['ben@corp.example'], false]);
    const differences = comparisons.flatMap((one) => one.differences);
    expect(differences.length).toBeGreaterThan(10);
    // In Opsgenie, Gus overrides one of Ben's turns.
    for (const { source, holdfast } of differences)
      expect(source.filter((one) => !holdfast.includes(one)).join()).toMatch(
        /^(ben@corp.example \(no account\)|gus)$/,
      );
  });

  it('never reports a schedule as the same without its timeline', async () => {
    const mock = await start();
    mock.intercept = ({ path }) => (path.includes(timelinePath) ? mock.refusal(403, 'No.') : undefined);
    const { results, isVerified: verified } = await run(mock);
    expect([Object.values(results), verified]).toEqual([
      mock.account.schedules.map(() => 'notCompared'),
      false,
    ]);
  });

  it("lists a section that the key can't read, without the key", async () => {
    const mock = await start();
    mock.intercept = ({ path }) =>
      path === policiesPath ? mock.refusal(403, `${mock.key} is limited`) : undefined;
    const { yaml, report, isVerified: verified } = await run(mock);
    for (const text of [yaml, report])
      expect(text).toContain(
        "Couldn't read the list: the API key doesn't have permission (status 403: … is limited).",
      );
    expect(report).toContain('has no policy, so its pages go to all its members');
    expect(verified).toBe(false);
  });

  it("keeps the source's text out of the terminal's control and the file's structure", async () => {
    const mock = await start();
    first<{ name: string }>(mock.account.schedules).name = 'All\u001b[2J\nchannels: []\r\u2028\u202e';
    first<{ name: string }>(mock.account.teams).name = '運用\n\ud800';
    const { yaml, report, file } = await run(mock);
    expect(report).toContain('@all-2j-channels ("All␛[2J␊channels: []␍\\u{2028}\\u{202e}"): the same');
    expect(yaml + report).not.toMatch(/[^\P{C}\n]|\u2028/u);
    expect(parse(yaml)).toEqual(file);
    expect(file.teams).toMatchObject([{ name: 'team' }]);
  });
});

describe('Opsgenie', () => {
  it('converts policies, routing rules, integrations and heartbeats', async () => {
    const { file, omissions } = await run(await startOpsgenie());
    expect(file.policies).toEqual([
      {
        name: 'platform-escalation',
        steps: [
          { after: '0s', notify: ['platform-schedule'] },
          { after: '5m', notify: ['dan'], next_in: ['platform-schedule'] },
          { after: '10m', notify: ['platform'] },
        ],
        repeats: 3,
        repeat_after: '15m',
      },
    ]);
    expect(file.channels).toEqual([
      {
        name: 'platform',
        title: 'Platform',
        policy: 'platform-escalation',
        integrations: [{ name: 'platform-prometheus', rules: ['priority=P4 post', 'priority=P5 post'] }],
        monitors: [{ name: 'nightly-backup', every: '1d', grace: '10s', paused: false }],
      },
    ]);
    expect(omissions.filter(({ subject }) => subject !== 'Account').map(({ text }) => text)).toEqual([
      'It isn\'t imported, because Holdfast has no type "Email".',
      'The rotation "old" isn\'t imported, because it has ended.',
      'These notification policies aren\'t imported: "Delay at night".',
    ]);
  });

  it.each([
    [{ field: 'tags', operation: 'contains', expectedValue: 'db' }, ['tag=db page', 'post']],
    [
      { field: 'message', operation: 'starts-with', expectedValue: 'Disk f', not: true },
      ['title!="Disk f*" page', 'post'],
    ],
    [
      { field: 'priority', operation: 'equals', expectedValue: 'P3' },
      ['priority!=P1 priority!=P2 priority!=P4 priority!=P5 page', 'post'],
    ],
    [{ field: 'message', operation: 'matches', expectedValue: 'a|b' }, undefined],
    [{ field: 'source', operation: 'equals', expectedValue: 'a*' }, undefined],
  ])('never silences what a routing rule paged: %o', async (condition, rules) => {
    const mock = await startOpsgenie();
    first(mock.account.teams).routingRules = [
      {
        name: 'Some',
        criteria: { type: 'match-all-conditions', conditions: [condition] },
        notify: { type: 'schedule', id: 'schedule-halves' },
      },
      { name: 'Rest', isDefault: true, criteria: { type: 'match-all' }, notify: { type: 'none' } },
    ];
    const { file, report } = await run(mock);
    const channel = first(file.channels ?? []);
    expect([channel.policy, channel.integrations?.[0]?.rules]).toEqual([
      { steps: [{ after: '0s', notify: ['halves'] }] },
      rules,
    ]);
    expect(report.includes('"Rest" isn\'t imported, because it could silence')).toBe(rules === undefined);
  });

  it('gives a team without an integration one for its rules and heartbeats', async () => {
    const mock = await startOpsgenie();
    mock.account.integrations = [{ id: 'global', name: 'Default API', type: 'API' }];
    const { file, report } = await run(mock);
    expect(file.channels).toMatchObject([
      { name: 'alerts', integrations: [{ name: 'alerts-default-api' }] },
      {
        name: 'platform',
        integrations: [{ name: 'platform-events', rules: ['priority=P4 post', 'priority=P5 post'] }],
      },
    ]);
    expect(report).toContain(
      '"Default API"\n    It has no team, and Holdfast ignores an alert\'s responders.',
    );
  });

  it("reads a schedule's rotations if the list leaves them out", async () => {
    const mock = await startOpsgenie();
    const { yaml } = await run(mock);
    const data = mock.account.schedules.map((one) => ({ ...one, rotations: [] }));
    mock.intercept = ({ path }) => (path === '/v2/schedules' ? { status: 200, json: { data } } : undefined);
    expect((await run(mock)).yaml).toBe(yaml);
  });

  it('shows a difference of half an hour, and a timeline that ends early', async () => {
    const mock = await startOpsgenie();
    mock.account.schedules = [
      { ...first(mock.account.schedules), rotations: [rotation('one', ['ann'], at(-3))], overrides: [] },
    ];
    const period = (name: string, startDate: string, endDate: string) => ({
      startDate,
      endDate,
      recipient: opsgenieUser(name),
    });
    const timeline = (endDate: string, periods: object[]) => {
      const data = { startDate: at(-2), endDate, finalTimeline: { rotations: [{ periods }] } };
      mock.intercept = ({ path }) =>
        path.endsWith('/timeline') ? { status: 200, json: { data } } : undefined;
    };
    timeline(at(99), [
      period('ann', at(-2), at(5)),
      period('ben', at(5), at(5, 8.5)),
      period('ann', at(5, 8.5), at(99)),
    ]);
    expect((await run(mock)).report).toContain(
      '1 difference, with times in Europe/Berlin\n    2027-02-15 09:00 to 2027-02-15 09:30  Opsgenie: ben  Holdfast: ann\n',
    );
    timeline(at(89), [period('ann', at(-2), at(89))]);
    expect((await run(mock)).results).toEqual({ Platform_schedule: 'notCompared' });
  });

  it('shows every difference, but writes only the first ones into the file', async () => {
    const { report, yaml } = await run(await startOpsgenie(), { workspace: workspaceOf(['ann']) });
    const shown = (text: string): number => text.split('  Opsgenie: ').length - 1;
    const total = (pattern: RegExp, text: string): number =>
      [...text.matchAll(pattern)].reduce((sum, [, count]) => sum + Number(count), 0);
    expect(shown(report)).toBe(total(/: (\d+) differences/g, report));
    expect([shown(yaml), total(/output has (\d+) more/g, yaml)]).toEqual([60, shown(report) - 60]);
  });

  it('keeps the shifts of unusual rotations and overrides', async () => {
    const mock = await startOpsgenie();
    const schedule = (name: string, ...rotations: ReturnType<typeof rotation>[]) => ({
      id: name,
      name,
      timezone: 'Asia/Kolkata',
      enabled: true,
      rotations,
      overrides: [],
    });
    const cover = {
      alias: 'cover',
      user: opsgenieUser('gus'),
      startDate: at(3),
      endDate: at(25),
      rotations: [{ id: 'rotation-a', name: 'a' }],
    };
    mock.account.schedules = [
      schedule('1970', rotation('a', ['ann', 'ben', 'cleo'], '1970-01-20T09:00:00Z', { length: 3 })),
      schedule('long turns', rotation('a', ['ann', 'ben'], at(-150), { length: 26 })),
      schedule(
        'whole week',
        rotation('a', ['ann', 'ben'], at(-5), { timeRestriction: weekly(['monday', 9, 'monday', 9]) }),
      ),
      schedule(
        'overlapping hours',
        rotation('a', ['ann', 'ben'], at(-5), {
          timeRestriction: weekly(['saturday', 0, 'tuesday', 0], ['monday', 9, 'wednesday', 9]),
        }),
      ),
      { ...schedule('vacancy', rotation('a', ['ann', { type: 'none' }], at(-5))), overrides: [cover] },
      { ...schedule('only overrides'), overrides: [{ ...cover, rotations: [] }] },
    ];
    expect(Object.entries((await run(mock)).results).filter(([, one]) => one === 'same')).toHaveLength(6);
  });

  it('lists unknown values and everything past a limit', async () => {
    const mock = await startOpsgenie();
    const base = { ...first(mock.account.schedules), overrides: [] };
    const rule = (timeAmount: number, notifyType = 'default') => ({
      condition: 'if-not-closed',
      notifyType,
      delay: { timeAmount },
      recipient: { type: 'schedule', id: 'many', name: 'Many' },
    });
    const override = (days: number, user = opsgenieUser('gus')) => ({
      alias: `${days}`,
      user,
      startDate: at(days),
      endDate: at(days, 9),
      rotations: [],
    });
    mock.account.schedules = [
      {
        ...base,
        id: 'many',
        name: 'Many',
        rotations: Array.from({ length: 11 }, (_, i) => rotation(`r${i}`, ['ann'], at(-1))),
        overrides: [
          ...Array.from({ length: 201 }, (_, i) => override(i + 1)),
          override(800),
          override(7, opsgenieUser('left')),
        ],
      },
      {
        ...base,
        id: 'odd',
        name: 'Odd',
        rotations: [
          rotation('lunar', ['ann'], at(-1), { type: 'monthly' }),
          rotation('chain', [{ type: 'escalation', id: 'e', name: 'Chain' }], at(-1)),
        ],
      },
      { ...base, id: 'off', name: 'Off', enabled: false },
    ];
    mock.account.escalations = [
      {
        id: 'e',
        name: 'Chain',
        rules: [...Array.from({ length: 11 }, (_, i) => rule(i)), rule(1_441), rule(0, 'previous')],
        repeat: { count: 20, waitInterval: 0, closeAlertAfterAll: true },
      },
    ];
    mock.account.heartbeats = [{ name: 'db/backup', interval: 400, intervalUnit: 'days' }];
    const { report, yaml, results } = await run(mock);
    expect(results).toEqual({ Many: 'different', Odd: 'different' });
    for (const text of [
      '"r10" isn\'t imported, because a schedule can have 10 layers',
      'because a schedule can have 200 overrides',
      'because it ends in more than 731 days',
      "The source's list of users doesn't have this person",
      'Couldn\'t read "lunar": the response has an unexpected value in type',
      'has a turn for escalation "Chain", which stays vacant',
      "It's disabled",
      'after 10m, because a policy can have 10 steps',
      'the last step must be within a day',
      'Holdfast has no notify type "previous"',
      'has the condition "if-not-closed"',
      'It repeats 10 times instead of 20',
      'It repeats after 30s instead of 0s',
      "doesn't close the alert",
      'is now named db-backup',
      'expires after 366d instead of 400d',
    ])
      for (const where of [report, yaml]) expect(where).toContain(text);
  });
});

describe('PagerDuty', () => {
  it('converts policies and services', async () => {
    const { file, report } = await run(await startPagerDuty());
    const policy = {
      steps: [
        { after: '0s', notify: ['payments'] },
        { after: '10m', notify: ['follow-the-sun', 'dan'] },
        { after: '30m', notify: ['ann', 'ben'] },
      ],
      repeats: 2,
      repeat_after: '30m',
    };
    expect(file.teams).toEqual([{ name: 'payments-team', members: ['ann', 'ben', 'cleo'] }]);
    expect(file.policies).toEqual([{ name: 'payments', ...policy }]);
    expect(file.channels).toMatchObject([
      {
        name: 'checkout-api',
        policy: 'payments',
        integrations: [{ rules: ['warning,info post resolve:4h', 'page resolve:4h'] }],
      },
      {
        name: 'invoices',
        policy: { ...policy, page_again: '30m' },
        integrations: [
          {
            rules: ['off-hours wait:working-hours'],
            working_hours: ['mon-fri 09:00-17:00'],
            time_zone: 'Europe/Berlin',
          },
        ],
      },
    ]);
    expect(report).toContain('Rule 3 assigns by "round_robin"');
    expect(report).toContain('These orchestration rules aren\'t imported: "Drop staging"');
  });

  it("pages at once if a policy's first step can't be imported", async () => {
    const mock = await startPagerDuty();
    mock.account.shiftBased = mock.account.schedules.splice(0, 1);
    const { file, report } = await run(mock);
    expect(first(file.policies ?? []).steps).toEqual([
      { after: '0s', notify: ['follow-the-sun', 'dan'] },
      { after: '20m', notify: ['ann', 'ben'] },
    ]);
    expect(report).toContain("Its steps start 10m earlier, because its first step isn't imported.");
  });

  it('takes both 0 and 7 for Sunday', async () => {
    const mock = await startPagerDuty();
    const sundays = (day: number) =>
      layer('sundays', ['ann'], at(-1), 168, {
        restrictions: [
          {
            type: 'weekly_restriction',
            start_day_of_week: day,
            start_time_of_day: '09:00:00',
            duration_seconds: 3_600,
          },
        ],
      });
    const schedule = { time_zone: 'UTC', schedule_layers: [sundays(0), sundays(7)] };
    mock.intercept = ({ path }) =>
      path === '/schedules/PS2' ? { status: 200, json: { schedule } } : undefined;
    const { file, results } = await run(mock);
    expect(first(file.schedules ?? []).layers).toMatchObject([
      { only: ['sun 09:00-10:00'] },
      { only: ['sun 09:00-10:00'] },
    ]);
    expect(results['Follow the Sun']).toBe('notCompared');
  });

  it("lists schedules that it can't import as not compared", async () => {
    const mock = await startPagerDuty();
    const base = {
      ...first(mock.account.schedules),
      time_zone: 'UTC',
      overrides: [],
      schedule_layers: [layer('one', ['ann'], at(-1), 168)],
    };
    mock.account.shiftBased = [{ id: 'PN1', type: 'schedule_v3_reference', summary: 'New' }];
    mock.account.schedules = [
      { ...base, id: 'PODD', name: 'Odd', schedule_layers: [layer('odd', ['ann', 'ben'], at(-1), 1.5)] },
      ...Array.from({ length: 100 }, (_, i) => ({ ...base, id: `PX${i}`, name: `Spare ${i}` })),
      { ...base, id: 'PS1', name: 'Paged' },
    ];
    const { report, results, file } = await run(mock);
    expect(file.schedules).toHaveLength(100);
    expect(results).toMatchObject({
      New: 'notCompared',
      Odd: 'notCompared',
      'Spare 99': 'notCompared',
      Paged: 'same',
    });
    for (const text of [
      "its turns aren't whole hours",
      "Shift-based schedules aren't imported",
      'can have 100 schedules',
      'It doesn\'t page "Follow the Sun" after 10m',
    ])
      expect(report).toContain(text);
  });
});

describe('requests', () => {
  it('sends the key to no other server through a link or a redirect', async () => {
    const [mock, other] = [await startOpsgenie(), await startOpsgenie()];
    const json = { data: mock.account.users.slice(0, 3), paging: { next: `${other.url}/v2/users?offset=3` } };
    mock.intercept = ({ path, query }) => {
      if (path === '/v2/escalations') return { status: 302, headers: { location: other.url + path } };
      return path === '/v2/users' && !query.has('offset') ? { status: 200, json } : undefined;
    };
    const { report, unmatched } = await run(mock);
    expect([other.requests, unmatched]).toEqual([[], []]);
    expect(report).toContain('redirects to another URL');
    expect(report).toContain('3 the same');
  });

  it.each([
    [{ status: 503 }, 'it responds with status 503', 4],
    [{ status: 429 }, 'rate limit is used up', 11],
    [{ status: 429, headers: { 'ratelimit-reset': '86400' } }, 'rate limit is used up', 1],
    [{ status: 401 }, 'rejected the API key', 1],
    [{ status: 403 }, "the API key doesn't have permission", 1],
    [{ status: 200, json: { hello: 'world' } }, 'the response has an unexpected value', 1],
    [{ status: 200, json: { users: [{ id: 'P1' }], more: true } }, "the list's pages don't end", 2],
    [{ status: 200, json: { users: ['x'.repeat(2_000)] } }, 'larger than 1000 bytes', 1],
  ])('gives up: $1 (%#)', async (response, message, count) => {
    const mock = await startPagerDuty();
    mock.intercept = () => response;
    await expect(run(mock, { limits: { ...quick, maxBytes: 1_000 } })).rejects.toThrow(message);
    expect(mock.requests).toHaveLength(count);
  });

  it('gives up on a silent server', async () => {
    const mock = await startPagerDuty();
    mock.intercept = () => 'hang';
    await expect(run(mock, { limits: { ...quick, timeout: 50 } })).rejects.toThrow(
      'no response within 0.05 s',
    );
  });

  it('repeats a request that failed', async () => {
    const mock = await startPagerDuty();
    mock.intercept = ({ path }) =>
      mock.requests.filter((one) => one.path === path).length === 1 ? { status: 502 } : undefined;
    expect((await run(mock, { limits: quick })).isVerified).toBe(true);
  });

  it('uses the proxy in HTTPS_PROXY', async () => {
    const [mock, proxy] = [await startPagerDuty(), await startPagerDuty()];
    const request = {
      url: mock.url.replace('http', 'https'),
      env: { HTTPS_PROXY: proxy.url },
      limits: quick,
    };
    await expect(run(mock, request)).rejects.toThrow(`(proxy: ${new URL(proxy.url).host})`);
  });

  it('refuses a malformed key or URL before it sends anything', async () => {
    const mock = await startPagerDuty();
    await expect(run(mock, { key: 'two\nlines' })).rejects.toThrow(/^The API key is empty, or contains/);
    for (const url of [
      mock.url.replace('//', '//ann:secret@'),
      `${mock.url}/?key=1`,
      mock.url.replace('http', 'ftp'),
      'eu',
    ])
      await expect(run(mock, { url })).rejects.toThrow(/^--url must start with https/);
    expect(mock.requests).toEqual([]);
  });
});
