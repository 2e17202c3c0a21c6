import assert from 'node:assert/strict';
import { InvalidArgumentError } from 'commander';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { formatRule, parseRule } from '../../src/cli/commands/integrations/rule-text.js';
import { parsePeople } from '../../src/cli/commands/on-call-import/workspace.js';
import { CliError } from '../../src/cli/errors/cli-error.js';
import { parseObject } from '../../src/client/encryption/matrix-names.js';
import { merged, trustSchema } from '../../src/client/encryption/trust.js';
import { typedSeconds } from '../../src/client/input/typed-duration.js';
import { typedTime } from '../../src/client/input/typed-time.js';
import { readAddressList } from '../../src/features/identity/email-invitations/address-list.js';
import { cronPeriodOf, nextRun } from '../../src/features/paging/monitors/cron-schedule.js';
import { hour } from '../../src/platform/time/durations.js';
import { anyText, mutate } from './mutator.js';
import { unlessRefused, type Target } from './target.js';

const now = Date.parse('2027-02-10T10:17:42Z');

const cronLines: Target = {
  name: 'cron lines',
  run(random) {
    const field = (...words: string[]) => random.pick(['*', '*', '*/7', '1', '2-5/2', '3,4', ...words]);
    const made = [
      field('59'),
      field('2'),
      field('31', 'L', '15W', 'LW'),
      field('feb'),
      field('7', 'fri-mon', '5L'),
    ];
    const cron = random.below(2) === 0 ? made.join(' ') : anyText(random, [made.join(' '), '@daily']);
    const timeZone = random.pick(['', 'Europe/Berlin', 'Australia/Lord_Howe', 'America/Santiago', 'Nowhere']);
    const periodSeconds = cronPeriodOf(cron, timeZone);
    if (periodSeconds === undefined) return;
    // Half of the times are around Berlin's changes of daylight saving time.
    const change = Date.parse(random.pick(['2027-03-28T00:00Z', '2027-10-31T00:00Z']));
    const after = random.pick([now + random.below(9_000) * hour, change + random.below(3 * hour)]);
    assert.ok(periodSeconds >= 60, cron);
    assert.ok(nextRun({ cron, timeZone, periodSeconds }, after) > after, `${cron} ${timeZone} ${after}`);
  },
};

const durations: Target = {
  name: 'durations and times',
  run(random) {
    const text = anyText(
      random,
      ['1w 2d 3h 4m 5s', '90 minutes', '2027-01-04T09:00+01:00', 'monday 9:00', 'tomorrow 5pm'],
      16_000,
    );
    const seconds = typedSeconds(text);
    if (seconds !== undefined) assert.ok(Number.isSafeInteger(seconds) && seconds >= 0);
    if (seconds !== undefined) assert.equal(typedSeconds(`${seconds}s`), seconds);
    assert.ok(Number.isFinite(typedTime(text, now) ?? 0), text);
  },
};

const rules: Target = {
  name: 'alert rules',
  async run(random) {
    const corpus = ['warning,info env=prod* "a b"!="c \\" d" off-hours wait:5m resolve:1h', 'title=*a* post'];
    const text = anyText(random, corpus, 2_000);
    const rule = await unlessRefused(InvalidArgumentError, () => parseRule(text));
    if (rule) assert.deepEqual(parseRule(formatRule(rule)), rule);
  },
};

const lists = [
  'First Name,Last Name,Email,Status,Role\nZoë,Roy,zoe@x.org,Active,guest\n"Max, Jr",Orr,max@x.org,Suspended,\n',
  'version:v1\nBenutzername;E-Mail;accountEnabled;state\nann;ann@x.org;True;1\n',
  'Ann <ann@x.org>; Doe, Jo <jo@x.org>, "Lee" (lee@x.org) mailto:eve@x.org\n',
  '# comment\nann@x.org ann\nben@x.org, @ben\n',
];

const peopleLists: Target = {
  name: 'lists of people',
  async run(random) {
    const text = anyText(random, lists);
    const encoded = Buffer.from(
      random.below(9) === 0 ? `\ufeff${text}` : text,
      random.pick(['utf8', 'utf8', 'latin1', 'utf16le']),
    );
    const list = await unlessRefused(ChatError, () =>
      readAddressList(random.below(9) === 0 ? mutate(random, [encoded]) : encoded),
    );
    for (const { address, name } of list?.people ?? []) {
      assert.ok(name.isWellFormed());
      assert.equal(readAddressList(Buffer.from(address)).people[0]?.address, address);
    }
    await unlessRefused(CliError, () => parsePeople(text, 'people.txt'));
  },
};

const trustLists: Target = {
  name: 'trust lists',
  run(random) {
    const known = {
      ['a'.repeat(22)]: { username: 'ann', naming: 1, keys: { one: 1, two: 2 }, verified: true },
    };
    const { data } = trustSchema.safeParse(parseObject(anyText(random, [JSON.stringify(known)])));
    if (!data) return;
    const all = merged(known, data);
    const shared = trustSchema.parse(JSON.parse(JSON.stringify(all)));
    assert.equal(JSON.stringify(merged(shared, data, known)), JSON.stringify(all));
  },
};

export const typedTargets: readonly Target[] = [cronLines, durations, rules, peopleLists, trustLists];
