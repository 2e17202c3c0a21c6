import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { printFile } from '../../src/cli/commands/on-call-file/print-file.js';
import { InvalidFile, SourceFile } from '../../src/cli/commands/on-call-file/source-file.js';
import { importSetup } from '../../src/cli/commands/on-call-import/import-setup.js';
import { opsgenie } from '../../src/cli/commands/on-call-import/opsgenie/opsgenie.js';
import { pagerDuty } from '../../src/cli/commands/on-call-import/pagerduty/pagerduty.js';
import type { Workspace } from '../../src/cli/commands/on-call-import/workspace.js';
import { CliError } from '../../src/cli/errors/cli-error.js';
import { isTimeZone } from '../../src/platform/time/time-zone.js';
import { MockOpsgenie } from '../testkit/pagers/mock-opsgenie.js';
import { MockPagerDuty } from '../testkit/pagers/mock-pagerduty.js';
import {
  addressOf,
  opsgenieAccount,
  pagerDutyAccount,
  samplePeople,
} from '../testkit/pagers/sample-accounts.js';
import { Random, anyText, varied } from './mutator.js';
import { unlessRefused, type Target } from './target.js';

const manual = readFileSync(new URL('../../docs/user/on-call-file.md', import.meta.url), 'utf8');
const files = [
  /```yaml\n([^`]+)/.exec(manual)?.[1] ?? assert.fail('the manual has no example'),
  "version: 1\nteams:\n  - &a {name: 'dba', members: &b [ann]}\n  - <<: *a\n    name: |-\n      ops\n    members: *b # a\n",
];

export const onCallFileTarget: Target = {
  name: 'on-call files',
  async run(random) {
    const file = await unlessRefused(InvalidFile, () => new SourceFile('file', anyText(random, files)));
    if (file) assert.deepEqual(new SourceFile('printed', printFile(file.data)).data, file.data);
  },
};

/** Whatever the other pager responds, the import is refused or gives a file that can be read. */
export async function pagerImportTarget(): Promise<Target> {
  const now = Date.parse('2027-02-10T10:17:42Z');
  const pagers = [
    { source: opsgenie, mock: await new MockOpsgenie(opsgenieAccount(now)).start() },
    { source: pagerDuty, mock: await new MockPagerDuty(pagerDutyAccount(now)).start() },
  ];
  onTestFinished(() => pagers.forEach(({ mock }) => mock.close()));
  for (const { mock } of pagers)
    mock.intercept = ({ query }) =>
      isTimeZone(query.get('time_zone') ?? 'UTC') ? undefined : mock.refusal(400, 'Unknown time zone.');
  const matches = new Map(samplePeople.map((username) => [addressOf(username), { username }]));
  const workspace: Workspace = {
    usernames: samplePeople,
    teams: [],
    schedules: [],
    match: async () => Promise.resolve(matches),
  };
  return {
    name: 'Opsgenie and PagerDuty imports',
    async run(random) {
      const { source, mock } = random.pick(pagers);
      // Requests overlap, so a response must not depend on their order.
      const seed = random.below(2 ** 30);
      mock.alter = (json, url) => {
        const own = new Random(seed + crc32(url));
        return own.below(4) === 0 ? varied(own, json) : json;
      };
      const request = {
        source,
        workspace,
        now,
        url: mock.url,
        key: mock.key,
        env: {},
        limits: { maxRetries: 0 },
      };
      const result = await unlessRefused(CliError, async () => importSetup(request));
      if (result) assert.equal(new SourceFile('imported', result.yaml).problemCount, 0);
    },
  };
}
