import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { OnCallClient } from '../../src/client/rpc/on-call-client.js';
import { exists } from '../../src/platform/folder/exists.js';
import { day, minute } from '../../src/platform/time/durations.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';

import { MockOpsgenie } from '../testkit/pagers/mock-opsgenie.js';
import type { MockPager } from '../testkit/pagers/mock-pager.js';
import { MockPagerDuty } from '../testkit/pagers/mock-pagerduty.js';
import { addressOf, opsgenieAccount, pagerDutyAccount } from '../testkit/pagers/sample-accounts.js';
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

/** Imports, applies, and checks at every edge of a shift that the server has the same people on call as the mock. */
async function expectMove(
  { people, mapping, path, run }: Awaited<ReturnType<typeof prepare>>,
  wanted: (from: number, until: number) => Record<string, Duty[]>,
) {
  const imported = await run('--people', mapping);
  expect(imported).toMatchObject({
    status: 0,
    out: expect.stringContaining('0 different, 0 not compared') as string,
  });
  const yaml = await readFile(path, 'utf8');
  expect(await people.ann.run(['oncall', 'apply', path, '--show-urls'])).toMatchObject({ status: 0 });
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
    const onCall = (all: Duty[]) =>
      edges.map((time) =>
        [
          time,
          ...new Set(
            all
              .filter(({ start, end }) => start <= time && time < end)
              .map(({ who }) => who)
              .sort(),
          ),
        ].join(),
      );
    expect(edges.length).toBeGreaterThan(50);
    expect(onCall(served), name).toEqual(onCall(duties));
  }
  // The names stay, although the workspace now has them.
  expect(await run('--people', mapping, '--force')).toMatchObject({ status: 0 });
  const body = (text: string): string => text.replace(/^#.*\n/gm, '');
  expect(body(await readFile(path, 'utf8'))).toBe(body(yaml));
  expect((await people.ann.run(['oncall', 'apply', path, '--dry-run'])).out).toMatch(
    /no changes|nothing to/i,
  );
}

it("puts the same people on call as Opsgenie's timeline", async () => {
  const prepared = await prepare('opsgenie', new MockOpsgenie(opsgenieAccount(Date.now())));
  const { mock } = prepared;
  mock.skipsUncovered = true;
  const names = ['platform-schedule', 'buro-support', 'halves'];
  await expectMove(prepared, (from, until) =>
    Object.fromEntries(
      mock.account.schedules.map((schedule, i) => [
        names[i] ?? '',
        mock
          .timeline(schedule, from, until)
          .flat()
          .flatMap(({ who: { type, id = '' }, ...period }) =>
            (type === 'team'
              ? ['ann', 'ben', 'cleo']
              : type === 'user'
                ? [id.slice('user-'.length)]
                : []
            ).map((who) => ({ who, ...period })),
          ),
      ]),
    ),
  );
});

it("puts the same people on call as PagerDuty's final schedule", async () => {
  const prepared = await prepare('pagerduty', new MockPagerDuty(pagerDutyAccount(Date.now())));
  const { mock } = prepared;
  const names = ['payments', 'follow-the-sun'];
  await expectMove(prepared, (from, until) =>
    Object.fromEntries(
      mock.account.schedules.map((schedule, i) => [
        names[i] ?? '',
        mock.timeline(schedule, from, until).map(({ who, ...period }) => ({ who: who.summary, ...period })),
      ]),
    ),
  );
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
