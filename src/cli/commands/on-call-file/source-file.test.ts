import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../../test/testkit/temporary-folder.js';
import { printFile } from './print-file.js';
import { InvalidFile, SourceFile, fileLimits } from './source-file.js';

const sample = `version: 1
teams:
  - name: no
    members: &all [on, 1e3, 007, null]
  - {name: 0x1f, members: *all}
channels:
  - &ops
    title: Büro 09:00
    private: Yes
  - <<: *ops
    name: true
`;
const members = ['on', '1e3', '007', 'null'];
const expected = {
  version: 1,
  teams: [
    { name: 'no', members },
    { name: '0x1f', members },
  ],
  channels: [
    { title: 'Büro 09:00', private: true },
    { name: 'true', title: 'Büro 09:00', private: true },
  ],
};

async function read(bytes: string | Buffer): Promise<SourceFile> {
  const path = join(await temporaryFolder(), 'oncall.yaml');
  await writeFile(path, bytes);
  return SourceFile.read(path);
}

function problemsIn(text: string): readonly string[] {
  try {
    return [JSON.stringify(new SourceFile('f', text).data)];
  } catch (error) {
    if (!(error instanceof InvalidFile)) throw error;
    return error.problems.map(({ line, message }) => `${line}: ${message}`);
  }
}

it.each([
  ['UTF-8', Buffer.from(sample)],
  ['a byte order mark and CRLF', Buffer.from(`\ufeff${sample.replaceAll('\n', '\r\n')}`)],
  ['CR', Buffer.from(sample.replaceAll('\n', '\r'))],
  ['UTF-16', Buffer.from(`\ufeff${sample}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${sample}`, 'utf16le').swap16()],
])('reads names as they were typed from a file with %s', async (_, bytes) => {
  const file = await read(bytes);
  expect(file.data).toEqual(expected);
  expect([file.lineOf(['teams', 1, 'members', 2]), file.lineOf(['channels', 1, 'name'])]).toEqual([4, 11]);
});

it('reads what it prints, and ignores a directive for YAML 1.1', () => {
  const { data } = new SourceFile('f', `%YAML 1.1\n---\n${sample}`);
  expect(data).toEqual(expected);
  expect(new SourceFile('f', printFile(data, ['a\nb: c'])).data).toEqual(expected);
});

it('refuses a file that is too large, or in another encoding', async () => {
  await expect(read('#'.repeat(fileLimits.maxBytes + 1))).rejects.toThrow('it is larger than 4 MiB');
  await expect(read(Buffer.from(sample, 'latin1'))).rejects.toThrow(
    'line 8: the text is not encoded as UTF-8',
  );
});

const keys = (count: number): string[] => Array.from({ length: count }, (_, i) => `k${i}: 1`);

it('stops after a thousand problems', () => {
  expect(problemsIn(['version: 1', ...keys(2_000)].join('\n')).slice(999)).toEqual([
    expect.stringContaining('1001: "k999" isn\'t a known key'),
    '1002: There are too many problems to check the rest of the file.',
  ]);
});

const withResolved = (list: string) =>
  `version: 1\nchannels: [{integrations: [{name: a, json_fields: {resolved: ${list}}}]}]`;

const bomb = Array.from({ length: 20 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i},`.repeat(9)}]`).join(
  '\n',
);

it.each([
  ['', '1: The file is empty.'],
  ['# nothing\n', '1: The file is empty.'],
  ['[a]', '1: The file must be a set of'],
  ['version: 1\nSCHEDULES: []', '2: "SCHEDULES" isn\'t a known key here. Did you mean "schedules"?'],
  ['version: 1\nchannels: [{senders: Admins}]', '"senders":"admins"'],
  ['version: 1\nteams: [{name: a, members: [ann\tben]}]', '2: Separate the items of a list with commas.'],
  [withResolved('[ok; closed]'), '2: Separate the items of a list with commas. If "ok; closed" is one item'],
  [withResolved('[ok closed]'), '2: Write a list as [a, b], or with one item on each line. If "ok closed"'],
  [
    'version: 1\nchannels:\n- integrations:\n  - name: a\n    json_fields:\n      resolved:\n      - a;b',
    '7: Write a list as [a, b]',
  ],
  [withResolved('[ok|closed]'), '2: Separate the items of a list with commas.'],
  [withResolved('["ok; closed",\u00a0gelo\u0308st]'), '"resolved":["ok; closed","gelöst"]'],
  ['teams: []', '1: "version" is missing.'],
  ['\nversion: 2\nmore: 1', '2: This file has version 2, which needs a newer Holdfast.'],
  ['version: 1\nschedules:\n', '2: "schedules" is empty. For an empty list, write [].'],
  ['version: 1\nteams:\n\t- name: a', "3: YAML can't be indented with tabs."],
  ['version: 1\nteams: []\nteams: []', '3: "teams" appears twice.'],
  ['version: 1\n---\nversion: 1', '2: The file has several YAML documents.'],
  ['version: 1\nchannels:\n  - name: #ops', '3: "name" is empty. Note that # starts a comment.'],
  ['version: 1\nteams:\n  - members: [@ann]', '3: A value that starts with this character needs quotes.'],
  ['version: 1\nchannels:\n  - monitors:\n    - cron: */5 * * * *', '4: '],
  ['version: 1\nteams: *none', '2: There is no anchor &none before this.'],
  ['version: 1\nteams: &loop [*loop]', '2: There is no anchor &loop before this.'],
  ['version: 1\n__proto__: {teams: []}', '2: "__proto__" isn\'t a known key'],
  [`version: 1\na0: &a0 [x]\n${bomb}`, '8: With its aliases expanded, the file has more than'],
  [
    `version: 1\na: &a {${keys(20_000).join(',')}}\nteams: [${'{<<: *a},'.repeat(999)}]`,
    '3: With its aliases',
  ],
  [`version: 1\nteams: [${'a,'.repeat(2_000_000)}]`, '2: The file is too long.'],
  [`version: 1\nteams: "${'\\q'.repeat(2_000_000)}"`, '2: The file is too long.'],
  [`version: 1\nteams: |\n${'\n'.repeat(2_000_000)} a`, 'The file is too long.'],
  [`version: 1\n${']'.repeat(2_000_000)}`, "2: This isn't valid YAML"],
  ['version: 1\nteams: [{<<: a}]', '2: "<<" needs an alias'],
  [`version: 1\nteams: ${'['.repeat(2_000_000)}`, '2: The values are nested too deeply.'],
])('names the line and the cause for case %#', (text, problem) => {
  expect(problemsIn(text)).toEqual([expect.stringContaining(problem)]);
});

it('reports all problems of the shape at once', () => {
  const text = `version: 1
schedules:
  - name: primary
    timezone: UTC
    layers:
      - {people: ann, every: 1w, start: 2027-01-04, alongside: maybe}
channels:
  - name: ops
    policy:
      repeats: 11
      steps: [{notify: [ann]}]
`;
  expect(problemsIn(text)).toEqual([
    '3: "time_zone" is missing.',
    '4: "timezone" isn\'t a known key here. Did you mean "time_zone"?',
    '6: "people" must be a list, such as [a, b].',
    '6: "alongside" must be true or false.',
    '10: "repeats" can be at most 10.',
    '11: "after" is missing.',
  ]);
});

it('reads the states that it has printed', () => {
  const { data } = new SourceFile('oncall.yaml', withResolved('["all clear", "a,b", ok]'));
  expect(new SourceFile('oncall.yaml', printFile(data)).data).toEqual(data);
});
