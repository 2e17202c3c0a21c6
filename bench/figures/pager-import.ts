// `holdfast oncall import` from a mock of each service. The whole command includes a start-up that would hide how the work
// grows, so the import is also timed alone, from the first request to the finished YAML.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { importSetup } from '../../src/cli/commands/on-call-import/import-setup.js';
import { opsgenie } from '../../src/cli/commands/on-call-import/opsgenie/opsgenie.js';
import { pagerDuty } from '../../src/cli/commands/on-call-import/pagerduty/pagerduty.js';
import { MockOpsgenie } from '../../test/testkit/pagers/mock-opsgenie.js';
import type { MockPager } from '../../test/testkit/pagers/mock-pager.js';
import { MockPagerDuty } from '../../test/testkit/pagers/mock-pagerduty.js';
import {
  addressOf,
  opsgenieAccount,
  pagerDutyAccount,
  samplePeople,
} from '../../test/testkit/pagers/sample-accounts.js';
import type { Figure } from '../figure.js';
import { Row, limits } from '../report/row.js';
import { measured, startServer } from '../testbed/server.js';

/** So many copies of an account's first two schedules. */
function withSchedules<Schedule extends { id: string; name: string }, Account>(
  account: Account & { schedules: Schedule[] },
  count: number,
) {
  const copies = Array.from({ length: count / 2 }, (_, i) =>
    account.schedules
      .slice(0, 2)
      .map((one) => (i === 0 ? one : { ...one, id: `${one.id}X${i}`, name: `${one.name} ${i}` })),
  );
  return { ...account, schedules: copies.flat() };
}

const services = [
  {
    source: opsgenie,
    mockOf: (count: number) => new MockOpsgenie(withSchedules(opsgenieAccount(Date.now()), count)),
  },
  {
    source: pagerDuty,
    mockOf: (count: number) => new MockPagerDuty(withSchedules(pagerDutyAccount(Date.now()), count)),
  },
];

const matches = new Map(samplePeople.map((username) => [addressOf(username), { username }]));
const workspace = {
  usernames: samplePeople,
  teams: [],
  schedules: [],
  match: async () => Promise.resolve(matches),
};

export const pagerImport: Figure = {
  id: 'pager-import',
  title: 'Importing from another pager',
  about: '100 schedules from a mock of Opsgenie and of PagerDuty, with the comparison of 90 days of shifts',
  onlyWhenNamed: true,

  async measure(_testbed, { rounds }) {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const server = await startServer();
    const mocks: MockPager[] = [];
    const command = async (words: readonly string[], env = {}) =>
      promisify(execFile)(process.execPath, [measured.program, ...words, '--config', server.configPath], {
        env: { HOLDFAST_HOME: folder, ...env },
      });
    try {
      const people = join(folder, 'people.txt');
      writeFileSync(people, samplePeople.map((name) => `${addressOf(name)} ${name}\n`).join(''));
      for (const name of samplePeople) await command(['admin', 'create', name, '--no-password']);
      const rows: Row[] = [];
      for (const { source, mockOf } of services) {
        const [many, few] = [await mockOf(100).start(), await mockOf(10).start()];
        mocks.push(many, few);
        const ways = {
          'whole command': async ({ url, key }: MockPager) => {
            const words = ['oncall', 'import', source.title.toLowerCase(), '--url', url, '--people', people];
            const { stdout } = await command(
              [...words, '--output', join(folder, 'oncall.yaml'), '--force', '--json'],
              { [source.keyVariable]: key },
            );
            return (JSON.parse(stdout) as { schedules: { result: string }[] }).schedules;
          },
          'without start-up': async ({ url, key }: MockPager) =>
            (await importSetup({ source, url, key, workspace, env: {}, now: Date.now() })).comparisons,
        };
        for (const [name, run] of Object.entries(ways)) {
          const time = async (mock: MockPager, count: number): Promise<number> => {
            const start = performance.now();
            const same = (await run(mock)).filter(({ result }) => result === 'same').length;
            if (same !== count) throw new Error(`${same} of ${count} schedules have the same shifts`);
            return performance.now() - start;
          };
          const row = new Row({
            name: `${source.title}, ${name}`,
            unit: 'ms',
            floor: '10 schedules',
            aims: limits('atMost', 15),
          });
          await time(many, 100);
          for (let round = 0; round < rounds; round += 1) row.add(await time(many, 100), await time(few, 10));
          rows.push(row);
        }
      }
      return rows;
    } finally {
      for (const mock of mocks) mock.close();
      await server.stop();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};
