import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { backdateNextSchedule } from '../testkit/server/backdate-next-schedule.js';

it('reports hours and pages as a table, as CSV and as JSON', async () => {
  const { people } = await startPeople('ben', 'ann');
  const { ann, ben } = people;
  const run = async (line: string, ...more: string[]) => ann.run([...line.split(' '), ...more]);
  const name = '=1+1, "Ben"';
  expect((await ben.run(['account', 'profile', '--name', name])).status).toBe(0);
  backdateNextSchedule();
  await run('oncall create primary ann ben --every 1w --start 2024-01-01T00:00 --zone Europe/Berlin');
  await run('channel create Ops ben --handle ops');
  const report = 'oncall report primary --from 2024-03-18 --to 2024-03-31';

  const { out } = await run(report);
  expect(out.split('\n').slice(0, 6)).toEqual([
    '@primary, 2024-03-18 to 2024-03-31 (Europe/Berlin)',
    '',
    'person   HOURS  working  nights  weekends  PAGES  working  nights  weekends',
    'ann      167.0     40.0    80.0      47.0      0        0       0         0',
    'ben      168.0     40.0    80.0      48.0      0        0       0         0',
    '(total)  335.0     80.0   160.0      95.0      0        0       0         0',
  ]);
  expect(out).toMatch(/Working hours are mon-fri 09:00-17:00\.[^]+you can read in your only channel/);

  const csv = await run(`${report} --csv --zone UTC --working-hours`, 'sun-thu 08:00-24:00');
  expect(csv.err).toContain('Working hours are sun-thu 08:00-24:00.');
  expect(parse(csv.out, { columns: true })).toMatchObject([
    { username: 'ann', hours_total: '167', time_zone: 'UTC', working_hours: 'sun-thu 08:00-24:00' },
    { username: 'ben', name: `'${name}`, hours_total: '169', hours_weekend: '48', pages_total: '0' },
  ]);

  expect((await run('send #ops --urgent', '@ben disk')).status).toBe(0);
  const dayIn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
  const [json] = objects((await run(`oncall report --from ${dayIn(-9)} --to ${dayIn(2)} --json`)).out);
  expect(json).toMatchObject({
    schedule: null,
    cutoff_time: expect.any(String) as string,
    people: [
      { username: 'ann', pages: { total: 0 } },
      { display_name: name, schedules: ['primary'], pages: { total: 1 } },
    ],
    limits: { channel_count: 1, retention: false, pages_start_time: null },
  });

  for (const [options, error] of [
    ['--from 2024-02-30', 'Use a date such as'],
    ['--from 2024-01-01 --to 2025-06-01', 'up to 366 days'],
    ['--working-hours 22:00-06:00', 'within one day'],
    ['--working-hours weekends', 'within one day'],
    ['--zone Mars/Olympus', 'Unknown time zone'],
    ['--csv --json', 'either --csv or --json'],
    ['missing', "doesn't exist"],
  ] as const) {
    const refused = await run(`oncall report ${options}`);
    expect([options, refused.status === 0, refused.err]).toEqual([
      options,
      false,
      expect.stringContaining(error),
    ]);
  }
});
