import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';

it('a job calls its monitor over HTTP, and a maintenance window holds back its failure', async () => {
  const { people, server } = await startPeople('ben', 'ann');
  const run = async (line: string) => people.ann.run(line.split(' '));
  const shown = async () => objects((await run('--json heartbeat list')).out)[0];
  const posted = async (text: string) =>
    eventually(text, async () => (await run('read #ops')).out.includes(text));
  await run('channel create #ops ben');
  const url = new URL((await run('heartbeat create #ops backup --every 1d')).out.trim(), server.webAddress)
    .href;
  const status = async (to: string, init: RequestInit = {}) => (await fetch(to, init)).status;

  const body = JSON.stringify({ status: 'resolved', groupKey: '{}:{}', alerts: [] });
  expect(await status(url, { method: 'POST', body })).toBe(200);
  expect(await shown()).toMatchObject({ state: 'waiting', last_call_time: null, grace_seconds: 300 });
  for (const init of [{}, { method: 'HEAD' }, { method: 'POST', body: Uint8Array.of(0xff, 0) }])
    expect(await status(url, init)).toBe(200);
  expect((await run('heartbeat list')).out).toMatch(/backup +up +every 1d \+ 5m +last call .* deadline /);
  expect(await status(url, { method: 'DELETE' })).toBe(405);
  expect(await status(url, { method: 'POST', body: new Uint8Array(1_024 * 1_024 + 1) })).toBe(200);
  for (const wrong of [`${url}x`, `${url}/failed`, `${url.slice(0, -4)}AAAA`])
    expect(await status(wrong)).toBe(404);

  expect((await run('maintenance start #ops')).err).toContain('needs an end');
  expect((await run('maintenance start #ops --for 8d')).err).toContain('up to 7 days');
  expect((await run('maintenance start #ops --for 1h --heartbeat bakup')).err).toContain(
    'Choose from: backup',
  );
  expect((await run('maintenance start #ops --for 1h --heartbeat backup')).out).toMatch(
    /heartbeat backup +now until .* by ann/,
  );
  expect(await status(`${url}/fail`)).toBe(200);
  await posted('Not paged during maintenance');
  await run('maintenance end #ops');
  await posted('Maintenance is over');
  expect((await people.ben.run(['urgent', 'list'])).out).toContain('Maintenance is over');
});

it('a monitor takes a cron line with a time zone, and returns to a period', async () => {
  const { people } = await startPeople('ann');
  const run = async (line: string, ...more: string[]) => people.ann.run([...line.split(' '), ...more]);
  const set = async (options: string) =>
    objects((await run(`--json heartbeat set #ops backup ${options}`)).out)[0];
  await run('channel create #ops');
  const create = 'heartbeat create #ops backup';
  expect((await run(create)).err).toContain('Specify --every or --cron');
  expect((await run(`${create} --every 1d --time-zone UTC`)).err).toContain('Add --cron');
  expect((await run(`${create} --cron`, '61 * * * *')).err).toContain('HEARTBEAT_CRON_INVALID');
  await run(`${create} --time-zone Europe/Berlin --cron`, '30 2 * * 1-5');
  expect((await run('heartbeat list')).out).toContain('30 2 * * 1-5 (Europe/Berlin) + 5m');
  expect(await set('--time-zone Asia/Tokyo')).toMatchObject({
    cron: '30 2 * * 1-5',
    time_zone: 'Asia/Tokyo',
  });
  expect(await set('--every 3d')).toMatchObject({ cron: null, time_zone: null, period_seconds: 259_200 });
});
