import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import ICAL from 'ical.js';
import { expect, it } from 'vitest';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';

it('creates a schedule, changes its shifts and serves its calendar', async () => {
  const { people } = await startPeople('ben', 'cleo', 'dan', 'ann');
  const run = async (line: string, ...more: string[]) =>
    people.ann.run(['oncall', ...line.split(' '), ...more]);
  const json = async (line: string, ...more: string[]) => {
    const { status, err, out } = await run(line, ...more, '--json');
    expect([line, status, err]).toEqual([line, 0, '']);
    return objects(out);
  };
  const year = new Date().getUTCFullYear() + 1;
  const at = (day: string) => `${year}-12-${day}`;
  const created = await run(
    `create primary ann ben cleo --every 1w --start ${at('01T09:00')} --zone Europe/Berlin`,
  );
  expect(created.out).toContain('@primary, with times in Europe/Berlin');
  expect(created.out).toContain("(the rotation hasn't started)");
  expect((await run('who primary')).out).toMatch(/^Nobody is on call for @primary at .* \(Europe\/Berlin\)/);
  expect((await run(`who primary --at ${at('08T09:00')}`)).out).toBe(
    `ben is on call for @primary from ${at('08 09:00')} until ${at('15 09:00')} (Europe/Berlin). Next: cleo from ${at('15 09:00')}.\n`,
  );
  expect(await json(`who primary --at ${at('08T07:59Z')}`)).toMatchObject([{ username: 'ann' }]);
  expect(await json(`override primary dan --from ${at('02T18:00')} --until 4h`)).toEqual([
    { id: 1, username: 'dan', start_time: at('02T17:00:00.000Z'), end_time: at('02T21:00:00.000Z') },
  ]);
  expect(await json('remove-override primary 1')).toEqual([{ removed: 1 }]);
  expect(await json(`swap primary ${at('02')} ${at('09')}`)).toMatchObject([
    { username: 'ben' },
    { username: 'ann' },
  ]);
  expect(await json(`show primary --from ${at('02')} --until 1w`)).toMatchObject([
    { shifts: [{ username: 'ben', override_id: 2 }, { username: 'ann' }], gaps: [] },
  ]);
  expect(
    await json('add-layer primary dan --only', 'sat-sun 22:00-06:00', '--start', 'tomorrow 9:00'),
  ).toMatchObject([
    { layers: [{}, { restrictions: ['sat 22:00-sun 06:00', 'sun 22:00-mon 06:00'] }], affected: ['dan'] },
  ]);
  expect(await json('edit primary --layer 2 --only weeknights --dry-run')).toMatchObject([{ saved: false }]);
  for (const [line, error] of [
    ['edit primary ann', 'Choose one with --layer'],
    [`who primary --at ${year}-02-30T09:00Z`, 'is not a valid time'],
    ['create other ann --zone Mars/Olympus', 'is not a known time zone'],
    ['create other ann --every 90m', 'Use whole hours'],
    ['create other ann --every 0', 'Use whole hours'],
    ['create primary ann --dry-run', '@primary already exists'],
    [`override primary dan --from ${at('03')} --until ${at('02')}`, 'must be after the start'],
    [`swap primary ${at('02T12:00')} ${at('02T13:00')}`, 'ben is on call at both times'],
    ['create other ann --only 25:00-26:00', 'Use office-hours'],
    ['create other ann zoe', 'zoe'],
    ['who primry', "schedule doesn't exist"],
  ] as const)
    expect((await run(line)).err).toContain(error);
  expect(await json('remove-layer primary 2')).toMatchObject([{ layers: [{}] }]);
  expect(await json('add-layer primary dan --only weeknights --dry-run')).toMatchObject([
    { layers: [{}, { start: expect.stringMatching(/T09:00$/) as unknown }] },
  ]);
  await json('create daily ann ben --every 1d');
  expect(await json('list')).toMatchObject([
    { name: 'daily', current: { username: 'ann' } },
    { current: null },
  ]);
  expect((await people.ann.run(['team', 'list'])).out).toMatch(/@daily +on-call schedule/);
  expect(await json('reminder')).toEqual([{ lead_minutes: 1_440 }]);
  expect(await json('reminder off')).toEqual([{ lead_minutes: 0 }]);

  const url = (await run('feed')).out.trim();
  const response = await fetch(url);
  expect(response.headers.get('content-type')).toBe('text/calendar; charset=utf-8');
  const events = ICAL.Component.fromString(await response.text()).getAllSubcomponents('vevent');
  expect(events[0]?.getFirstPropertyValue('summary')).toBe('On call: @daily');
  expect(await json('feed --list')).toMatchObject([{ schedule: null }]);
  expect(await json('feed --revoke')).toEqual([{ schedule: null, revoked: true }]);
  expect((await fetch(url)).status).toBe(404);
  expect(await json('delete primary --yes')).toEqual([{ deleted: 'primary' }]);
});

it('plans an edit, and puts several people on call', async () => {
  const { people } = await startPeople('ben', 'cleo', 'dan', 'ann');
  const run = async (line: string) => people.ann.run(['oncall', ...line.split(' ')]);
  const json = async (line: string) => {
    const { status, err, out } = await run(`${line} --json`);
    expect([line, status, err]).toEqual([line, 0, '']);
    return objects(out);
  };
  await json('create primary ann ben --zone UTC');
  const planned = (await run('edit primary ann cleo --from next-handoff')).out;
  expect(planned).toMatch(/Layer 1: ann, ben; .*\nPlanned from (.*):\n {2}Layer 1: ann, cleo; /);
  expect(planned).toMatch(/Saved. This changes the shifts of ben \(from (.*)\), cleo \(from \1\)/);
  expect(await json('who primary --at 8d')).toMatchObject([{ username: 'cleo' }]);
  expect((await run('edit primary dan')).err).toContain('--replace-planned');
  expect((await run('edit primary dan --from 2020-01-01')).err).toContain("can't take effect in the past");
  expect(await json('edit primary --owners ann,dan')).toMatchObject([
    { planned: { layers: [{ people: ['ann', 'cleo'] }] } },
  ]);
  expect(await json('cancel-change primary')).toMatchObject([{ planned: null, affected: ['cleo', 'ben'] }]);
  expect((await run('cancel-change primary')).err).toContain('has no planned change');

  expect(await json('add-layer primary dan --alongside --skip-uncovered --end 30d')).toMatchObject([
    { layers: [{}, { alongside: true, skips_uncovered: true, end: expect.any(String) as unknown }] },
  ]);
  expect((await run('who primary')).out).toMatch(/^ann is on call .*\ndan is on call .* \(UTC\)/);
  expect((await run('list')).out).toContain('ann, dan until');
  expect((await run('swap primary 1d 8d')).err).toContain('--people');
  expect(await json('swap primary 1d 8d --people ann,ben')).toMatchObject([
    { username: 'ben', replaces: 'ann' },
    { username: 'ann', replaces: 'ben' },
  ]);
  expect((await run('override primary cleo --replaces dan --until 1h')).out).toContain('cleo for dan from');
  expect(await json('who primary')).toMatchObject([{ username: 'ben', usernames: ['ben', 'cleo'] }]);
  expect(await json('edit primary --layer 2 --every 1d')).toMatchObject([
    { layers: [{}, { alongside: true }] },
  ]);
  const { out } = await run('edit primary --layer 2 --no-alongside --no-skip-uncovered --end never');
  expect(out).toMatch(/Layer 2: dan; every 1d from [\d :-]+\n/);
});

it('warns about EST, refuses 1M, and covers the days that are under way', async () => {
  const { people } = await startPeople('ben', 'ann');
  const created = await people.ann.run(['oncall', 'create', 'primary', 'ann', '--zone', 'EST']);
  expect([created.status, created.out]).toEqual([0, expect.stringContaining('with times in EST')]);
  expect(created.err).toContain('Warning: EST means UTC-5 all year, without daylight saving time.');
  const minute = await people.ann.run(['oncall', 'override', 'primary', 'ben', '--until', '1M']);
  expect([minute.status, minute.err]).toEqual([2, expect.stringContaining('Write 1m for minutes, or 30d')]);

  const day = (days: number) =>
    new Date(Date.now() + days * 86_400_000).toLocaleDateString('en', { weekday: 'long' });
  const period = ['--from', `${day(-2)} 18:00`, '--until', `${day(2)} 9:00`];
  const begun = await people.ann.run(['oncall', 'override', 'primary', 'ben', ...period]);
  expect([begun.status, begun.err]).toEqual([0, expect.stringContaining('so it starts now')]);
  await people.ann.run(['channel', 'create', 'ops']);
  const window = await people.ann.run(['maintenance', 'start', '#"ops"', ...period, '--json']);
  expect(objects(window.out)).toMatchObject([{ active: true }]);
  expect(objects(window.err)).toEqual([{ warning: expect.stringContaining('so it starts now') as string }]);
  const failed = await people.ann.run(['oncall', 'edit', 'other', '--zone', 'EST', '--json']);
  expect(objects(failed.err)).toMatchObject([{ exit_status: failed.status }]);
});

it('asks at a terminal before an edit changes who is on call right now', async () => {
  const { home, people } = await startPeople('ben', 'cleo', 'ann');
  const run = async (line: string) => people.ann.run(['oncall', ...line.split(' ')]);
  const shell = new CommandLine(home, '', { CI: '' });
  const onTerminal = (line: string) => shell.onTerminal(['oncall', ...line.split(' ')]);
  const answer = async (line: string, question: string, text: string) => {
    const asking = onTerminal(line);
    await asking.shows(question);
    asking.type(text);
    return (await asking.ended()).status;
  };
  await run('create primary ben');
  const file = join(home, 'oncall.yaml');
  await writeFile(file, (await run('export')).out);
  expect(await answer('edit primary cleo', 'right now, from ben to cleo', '\r')).toBe(1);
  expect((await onTerminal('edit primary ben cleo').ended()).status).toBe(0);
  expect((await run('who primary')).out).toMatch(/^ben /);
  expect((await run('edit primary cleo')).status).toBe(0);
  expect(await answer(`apply ${file}`, '@primary from cleo to ben', 'y\r')).toBe(0);
  expect((await run('who primary')).out).toMatch(/^ben /);
});
