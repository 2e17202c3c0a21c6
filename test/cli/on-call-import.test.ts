import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { OnCallClient } from '../../src/client/rpc/on-call-client.js';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { exists } from '../../src/platform/folder/exists.js';
import { day, minute } from '../../src/platform/time/durations.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { MockOpsgenie, type Recipient } from '../testkit/pagers/mock-opsgenie.js';
import type { MockPager } from '../testkit/pagers/mock-pager.js';
import { MockPagerDuty } from '../testkit/pagers/mock-pagerduty.js';
import {
  addressOf,
  dayAfter,
  opsgenieAccount,
  opsgenieUser,
  pagerDutyAccount,
  pagerDutyUser,
} from '../testkit/pagers/sample-accounts.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Duty = { readonly who: string; readonly start: number; readonly end: number };

/** Ann is an admin. Finn and Gus were added with their addresses, and the others need --people. */
async function startWorkspace() {
  const { server, home, shell, people } = await startPeople('ben', 'cleo', 'dan', 'eve', 'ann');
  const admin = async (...words: string[]) =>
    expect(await shell.run(['admin', ...words, '--config', server.configPath])).toMatchObject({ status: 0 });
  await admin('role', 'ann', 'administrator');
  for (const name of ['finn', 'gus']) {
    await admin('create', name, '--no-password');
    await admin('invite-email', '--address-only', '--account', name, addressOf(name));
  }
  const mapping = join(home, 'people.txt');
  await writeFile(
    mapping,
    `# Addresses\n${Object.keys(people)
      .map((name) => `${addressOf(name)}, ${name}\r\n`)
      .join('')}`,
  );
  return { server, home, people, mapping };
}

async function prepare<Mock extends MockPager>(service: string, mock: Mock) {
  const workspace = await startWorkspace();
  await mock.start();
  onTestFinished(() => mock.close());
  const path = join(await temporaryFolder(), 'oncall.yaml');
  const words = ['oncall', 'import', service, '--url', mock.url, '--output', path];
  const shell = new CommandLine(workspace.home, '', { [`${service.toUpperCase()}_API_KEY`]: mock.key });
  return {
    ...workspace,
    mock,
    path,
    words,
    run: async (...more: string[]) => shell.run([...words, ...more]),
  };
}

type Prepared = Awaited<ReturnType<typeof prepare>>;
/** The mock's shifts, by the schedule's name in Holdfast. */
type Wanted = (from: number, until: number) => Record<string, Duty[]>;

function onCallAt(duties: readonly Duty[], time: number): string[] {
  const present = duties.filter(({ start, end }) => start <= time && time < end);
  return [...new Set(present.map(({ who }) => who))].sort();
}

/**
 * Imports and applies as the guide says, and checks at every edge of a shift that the server has the same people on call as
 * the mock. Returns the tokens of new integrations and monitors.
 */
async function expectMove({ people, mapping, path, run }: Prepared, wanted: Wanted): Promise<string[]> {
  const importAgain = async () =>
    expect(await run('--people', mapping, '--force')).toMatchObject({
      status: 0,
      out: expect.stringContaining('0 different, 0 not compared') as string,
    });
  const apply = async () => people.ann.run(['oncall', 'apply', path, '--prune-overrides', '--show-urls']);
  await importAgain();
  const applied = await apply();
  expect(applied).toMatchObject({ status: 0, err: '' });
  const from = Math.ceil(Date.now() / minute) * minute;
  const until = from + 90 * day;
  for (const [name, duties] of Object.entries(wanted(from, until))) {
    const { shifts } = await OnCallClient.of(people.ann.client).get(name, {
      startTime: from,
      endTime: until,
    });
    const served = shifts.map(({ username: who, start, end }) => ({ who, start, end }));
    const edges = [...duties, ...served]
      .flatMap(({ start, end }) => [start, end])
      .filter((time) => time >= from && time < until);
    const onCall = (all: Duty[]) => edges.map((time) => [time, ...onCallAt(all, time)].join());
    expect(edges.length).toBeGreaterThan(50);
    expect(onCall(served), name).toEqual(onCall(duties));
  }
  expect((await apply()).out).toBe('No changes.\n');
  // The names stay, although the workspace now has them.
  await importAgain();
  expect((await apply()).out).toBe('No changes.\n');
  return [...applied.out.matchAll(/\/hooks\/(\S+)/g)].map(([, token = '']) => token);
}

/** Returns the response's status. */
async function post({ server }: Prepared, path: string, body: object, token?: string): Promise<number> {
  const headers = token === undefined ? {} : { authorization: `GenieKey ${token}` };
  const request = { method: 'POST', headers, body: JSON.stringify(body) };
  return (await fetch(`${server.webAddress}${path}`, request)).status;
}

/** Expects that only the alert "Disk is full" pages, and that its first step pages only Eve, whom the tests give an override. */
async function expectEvePaged({ people }: Prepared): Promise<void> {
  const urgent = UrgentClient.of(people.ann.client);
  const { alerts } = await urgent.listUnresolved();
  expect(alerts.map(({ message }) => message.text)).toEqual([expect.stringContaining('Disk is full')]);
  const entries = async () =>
    (await Promise.all(alerts.map(async ({ message }) => urgent.timeline(message)))).flatMap(
      (one) => one.entries,
    );
  // Nobody has a device, so the second step follows at once.
  await eventually('the second step', async () => (await entries()).some(({ step }) => step === 2));
  const paged = (await entries()).flatMap((one) =>
    one.type === 'delivery' && one.step === 1 ? one.username : [],
  );
  expect(new Set(paged)).toEqual(new Set(['eve']));
}

it('moves from Opsgenie, follows its later changes, and pages the person on call', async () => {
  const now = Date.now();
  const prepared = await prepare('opsgenie', new MockOpsgenie(opsgenieAccount(now)));
  const { mock, people } = prepared;
  const { schedules, heartbeats } = mock.account;
  mock.skipsUncovered = true;
  mock.account.heartbeats = heartbeats.map((one) => ({ ...one, enabled: false }));
  const names = ['platform-schedule', 'buro-support', 'halves'];
  const usernames = ({ type, id = '' }: Recipient): string[] =>
    type === 'team' ? ['ann', 'ben', 'cleo'] : type === 'user' ? [id.slice('user-'.length)] : [];
  const wanted: Wanted = (from, until) =>
    Object.fromEntries(
      schedules.map((schedule, i) => [
        names[i] ?? '',
        mock
          .timeline(schedule, from, until)
          .flat()
          .flatMap(({ who, ...period }) => usernames(who).map((one) => ({ who: one, ...period }))),
      ]),
    );
  const [token = ''] = await expectMove(prepared, wanted);
  const monitors = async () => (await people.ann.run(['heartbeat', 'list', '#platform'])).out;
  expect(await monitors()).toContain('paused');

  const [startDate, endDate] = [dayAfter(now, -1), dayAfter(now, 3)];
  schedules[0]?.overrides.splice(0, Infinity, {
    alias: 'swap',
    user: opsgenieUser('eve'),
    startDate,
    endDate,
    rotations: [],
  });
  schedules[2]?.rotations[0]?.participants.push(opsgenieUser('ann'));
  mock.account.heartbeats = heartbeats;
  expect(await expectMove(prepared, wanted)).toEqual([]);
  expect(await monitors()).not.toContain('paused');

  expect(await post(prepared, '/v2/heartbeats/nightly-backup/ping', {}, token)).toBe(202);
  expect(await post(prepared, '/v2/alerts', { message: 'Disk is slow', priority: 'P4' }, token)).toBe(202);
  expect(await post(prepared, '/v2/alerts', { message: 'Disk is full' }, token)).toBe(202);
  await expectEvePaged(prepared);
});

it('moves from PagerDuty, follows its later changes, and pages the person on call', async () => {
  const now = Date.now();
  const prepared = await prepare('pagerduty', new MockPagerDuty(pagerDutyAccount(now)));
  const { mock } = prepared;
  const { schedules } = mock.account;
  const names = ['payments', 'follow-the-sun'];
  const wanted: Wanted = (from, until) =>
    Object.fromEntries(
      schedules.map((schedule, i) => [
        names[i] ?? '',
        mock.timeline(schedule, from, until).map(({ who, ...period }) => ({ who: who.summary, ...period })),
      ]),
    );
  const [token = ''] = await expectMove(prepared, wanted);

  const swap = { id: 'PO4', start: dayAfter(now, -1), end: dayAfter(now, 3), user: pagerDutyUser('eve') };
  schedules[0]?.overrides.splice(0, Infinity, swap);
  schedules[1]?.schedule_layers.reverse()[0]?.users.push({ user: pagerDutyUser('ann') });
  expect(await expectMove(prepared, wanted)).toEqual([]);

  for (const [summary, severity] of [
    ['Disk is slow', 'warning'],
    ['Disk is full', 'error'],
  ]) {
    const payload = { summary, severity, source: 'db1' };
    expect(
      await post(prepared, '/v2/enqueue', { routing_key: token, event_action: 'trigger', payload }),
    ).toBe(202);
  }
  await expectEvePaged(prepared);
});

it('writes the file and exits with status 6 if shifts differ', async () => {
  const { mock, path, run } = await prepare('pagerduty', new MockPagerDuty(pagerDutyAccount(Date.now())));
  const { status, out, err } = await run();
  expect(status).toBe(6);
  expect(out).toMatch(/ {2}PagerDuty: ann@corp.example \(no account\) {2}Holdfast: \(nobody\)\n/);
  expect(out).toContain('5 people have no account here.');
  const yaml = await readFile(path, 'utf8');
  expect(yaml).toContain('#   Person "ann@corp.example"\n');
  expect(out + err + yaml).not.toContain(mock.key);
  expect(await run()).toMatchObject({ status: 2, err: expect.stringContaining('Add --force') as string });
  expect(objects((await run('--force', '--json')).out)).toMatchObject([
    {
      verified: false,
      unmatched: ['ann', 'ben', 'cleo', 'dan', 'eve'].map(addressOf),
      schedules: [{ result: 'different' }, { result: 'different' }],
    },
  ]);
});

it('takes the key from a file or standard input, and explains each mistake', async () => {
  const { server, home, people, mapping, mock, path, words, run } = await prepare(
    'opsgenie',
    new MockOpsgenie(opsgenieAccount(Date.now())),
  );
  const [typo, twice, keyFile] = ['typo', 'twice', 'key'].map((name) => join(home, name)) as [
    string,
    string,
    string,
  ];
  await writeFile(typo, 'ann@corp.example anne');
  await writeFile(twice, 'ann@corp.example ann\nANN@corp.example ben');
  await writeFile(keyFile, `${mock.key}\n`);
  for (const [outcome, status, text] of [
    [await people.ann.run(words, 'wrong\n'), 1, 'https://api.eu.opsgenie.com for the EU'],
    [await people.ben.run(words, mock.key), 1, 'Only admins can import'],
    [await run('--key-file', mock.key), 2, "Can't read the file in --key-file: there is no such file."],
    [await run('--people', typo), 2, "accounts that don't exist: anne."],
    [await run('--people', twice), 2, 'twice:2: ann@corp.example is listed twice.'],
    [await run('--people', keyFile), 2, 'key:1: Write an email address and a username'],
    [await run('--output', join(path, 'below')), 2, "Can't write"],
  ] as const) {
    expect(outcome).toMatchObject({ status, err: expect.stringContaining(text) as string });
    expect(outcome.err).not.toContain(mock.key);
  }
  expect(await exists(path)).toBe(false);
  const complete = [...words, '--people', mapping, '--force'];
  expect(await people.ann.run(complete, `${mock.key}\n`)).toMatchObject({ status: 0 });
  const operator = new CommandLine(await temporaryFolder(), '');
  expect(
    await operator.run([...complete, '--key-file', keyFile, '--config', server.configPath]),
  ).toMatchObject({ status: 0 });
});
