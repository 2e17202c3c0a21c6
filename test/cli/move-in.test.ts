// `holdfast import` with what other programs have written, through the socket of a running server.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { objects, startProcessAndPeople } from '../testkit/cli/cli-people.js';
import { folderOf, mattermostExport, said, slackTeam, zipBytes, zipOf } from '../testkit/data/imports.js';

it('moves a team in after a dry run and the word of the administrator, and names what it cannot read', async () => {
  const { server, shell, people } = await startProcessAndPeople('ida');
  const run = async (path: string, ...words: string[]) =>
    shell.run(['import', path, server.configPath, ...words]);
  const files = slackTeam({
    'deck/2020-09-14.json': [said(9, 'UK', 'joined \u001b[2J', { subtype: 'channel_join' })],
    'bridge/2020-09-13.json': [said(3, 'UI', 'the course', { files: [{ id: 'F1', name: 'map.txt' }] })],
  });
  const zip = await zipOf(files);

  const trial = await run(zip, '--dry-run');
  expect(trial.status).toBe(0);
  expect(trial.out).toMatch(/#deck \(2 of 3 messages kept\)\n +1 message: system notices/);
  expect(trial.out).toMatch(/\nmessages +6 +5 +0 +1\n/);
  expect(trial.err).toContain('already exist here: ida (Ida Näs, ida@example.com)');
  expect(await run(zip, '--yes')).toMatchObject({ status: 2, out: '' });
  const asked = await run(zip, '--same', 'ida');
  expect(asked).toMatchObject({
    status: 2,
    err: expect.stringContaining('This would import 5 messages. Add --yes') as string,
  });
  const remote = await people.ida.run(['import', zip, '--same', 'ida', '--yes']);
  expect(remote).toMatchObject({ status: 1, err: expect.stringContaining('ADMINISTRATORS_ONLY') as string });

  const [report, ...links] = objects((await run(zip, '--same', 'ida', '--yes', '--new-links', '--json')).out);
  expect(report).toMatchObject({
    dry_run: false,
    totals: { messages: { in_export: 6, added: 5, there: 0, left_out: 1 } },
  });
  expect(links).toMatchObject(
    ['jon', 'kim'].map((username) => ({ username, link: expect.stringContaining('/reset/') as string })),
  );
  expect((await people.ida.run(['read', 'jon'])).out).toMatch(/jon.*a secret\n.*ida.*kept/);

  const later = async (members: readonly string[]) =>
    zipOf({
      ...files,
      'groups.json': [{ id: 'G1', name: 'bridge', members }],
      '__uploads/F1/map.txt': 'north',
      'bridge/2020-09-14.json': [said(9, 'UI', 'a new course')],
    });
  expect((await run(await later(['UK']), '--yes')).out).toContain('has only former members');
  const again = (await run(await later(['UI']), '--yes')).out;
  expect(again).toContain(
    '#bridge: these people were removed, because the export no longer lists them in this private channel: jon.',
  );
  expect(again).toMatch(/\nfiles +1 +1 +0 +0\n/);

  const stray = await zipOf({ ...files, 'stray/2020-09-14.json': [said(9, 'UI', 'lost')] });
  expect(await run(stray, '--yes')).toMatchObject({
    status: 6,
    out: expect.stringContaining('Imported from Slack') as string,
    err: expect.stringContaining('The messages in stray were not imported') as string,
  });

  const called = async (username: string) =>
    zipOf(mattermostExport({ user: [{ username, email: 'i@example.com' }] }));
  await run(await called('ida.n'), '--same', 'ida.n=ida', '--yes');
  const renamed = await called('ida.roth');
  expect((await run(renamed, '--yes')).err).toContain(
    'imported as ida. If this is the same person, add --renamed OLD=ida.roth',
  );
  expect(objects((await run(renamed, '--renamed', 'ida.n=ida.roth', '--yes', '--json')).out)).toMatchObject([
    { people: [{ name: 'ida.roth', username: 'ida', result: 'there', renamed_from: 'ida.n' }] },
  ]);

  const whole = zipBytes(files);
  const flipped = Buffer.from(whole);
  flipped.writeUInt8(whole.readUInt8(60) ^ 1, 60);
  const folder = await folderOf({
    'people.csv': 'Username;Name\nlea;Lea Roth\n',
    'cut.zip': whole.subarray(0, -30),
    'flipped.zip': flipped,
    'day.zip': zipBytes({ ...files, 'deck/2020-09-15.json': '[\n{"ts": 1,,}]' }),
    'cut.jsonl': '{"type":"version","version":1}\n\n{"type":"user","us',
    'own.jsonl': '{"type":"header"}',
  });
  const refusals = {
    'cut.zip': 'cut.zip: is a damaged or incomplete zip file',
    'flipped.zip': 'flipped.zip: users.json: is damaged in the zip file',
    'day.zip': 'day.zip: deck/2020-09-15.json: line 2 is not valid JSON',
    'cut.jsonl': 'cut.jsonl: line 3: is not valid JSON',
    'own.jsonl': 'so --dry-run does not apply. Nothing was imported.',
  };
  for (const [name, words] of Object.entries(refusals))
    expect((await run(join(folder, name), '--dry-run')).err).toContain(words);
  expect((await run(join(folder, 'people.csv'), '--dry-run')).err).toContain('1 account would be created');
  expect((await run(join(folder, 'people.csv'))).out).toMatch(/^lea {2}http/);
});

it('merges and renames channels', async () => {
  const { server, shell, people } = await startProcessAndPeople('ida');
  const run = async (files: Parameters<typeof slackTeam>[0], ...words: string[]) =>
    shell.run([
      'import',
      await zipOf(slackTeam(files)),
      server.configPath,
      '--same',
      'ida',
      '--yes',
      ...words,
    ]);
  expect(await run({}, '--rename-channel', 'deck')).toMatchObject({ status: 2 });
  expect(await run({}, '--rename-channel', 'deck=lobby')).toMatchObject({ status: 0 });
  const hold = {
    'channels.json': [{ id: 'C2', name: 'hold', members: ['UI'] }],
    'deck/2020-09-13.json': [],
    'hold/2020-09-14.json': [said(9, 'UI', 'cargo')],
  };
  expect((await run(hold, '--merge', 'hold=lobby')).out).toContain(
    'hold is merged into the existing channel #lobby.',
  );
  expect((await people.ida.run(['read', '#lobby'])).out).toMatch(/ahoy.*hello.*cargo/s);
});
