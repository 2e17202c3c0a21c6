import { randomBytes } from 'node:crypto';
import { mkdir, readFile, readdir, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { FileOnDisk } from '../../src/client-node/file-on-disk.js';
import { grpcFiles } from '../../src/client/files/grpc-file-transfer.js';
import { objects, startPeople, type Person } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { DamagedWire } from '../testkit/network/damaged-wire.js';
import { itLong } from '../testkit/runner/how-often.js';
import { program } from '../testkit/server/server-process.js';

/** Ann and ben with a folder for files, and Ann's commands through a wire that can be damaged. */
async function start() {
  const { server, home, people } = await startPeople('ben', 'ann');
  const wire = await DamagedWire.to(server.address);
  const folder = join(home, 'files of ann');
  await mkdir(folder);
  const make = async (name: string, content: string | Buffer = name) => {
    await writeFile(join(folder, name), content);
    return join(folder, name);
  };
  const wired = new CommandLine(home, wire.address);
  const copies = async () => readdir(join(home, 'outbox', people.ann.saved.accountId, 'files'));
  return { wire, wired, folder, make, copies, ...people };
}

const read = async ({ run }: Person) => objects((await run(['--json', 'read', 'ann', '--all'])).out);

it('lists and downloads a voice message without its waveform', async () => {
  const { ann, ben, folder, make } = await start();
  const sound = Buffer.concat([Buffer.from('OggS'), Buffer.alloc(60)]);
  const oldName = 'Voice message 0m03s ▁█▃.ogg';
  const content = new FileOnDisk(await make(oldName, sound), sound.length);
  const { id } = await grpcFiles(ann.client).upload({ name: oldName, clientFileId: 'v', content });
  await ann.client.sendMessage({
    target: { username: 'ben' },
    text: '',
    clientMessageId: 'v',
    fileIds: [id],
  });
  const name = 'Voice message 0m03s.ogg';
  expect((await ben.run(['files', 'ann'])).out).toContain(name);
  await ben.run(['download', 'ann', '1', name, '--to', folder]);
  expect(await readFile(join(folder, name))).toEqual(sound);
  // An ordinary file keeps such a name.
  await ann.run(['send', 'ben', '--file', content.path]);
  expect((await ben.run(['files', 'ann'])).out).toContain(oldName);
});

it('sends files with and without a text, and saves them', async () => {
  const { ann, ben, folder, make } = await start();
  const content = randomBytes(1_258_291);
  // The letters are written with accents of their own.
  const typed = 'Gru\u0308\u00dfe \u{1f389}.txt';
  const report = await make('report.pdf', content);
  const greetings = await make(typed);
  const odd = await make('a\nb');
  expect((await ann.run(['send', 'ben', '--file', report])).out).toBe('Sent message 1.\n');
  await ann.run(['send', 'ben', '--file', greetings, '--file', odd, 'See', 'this']);
  await ann.run(['send', 'ben', '--file', '-', '--name', 'up.txt'], 'up');
  const lines = (await ben.run(['read', 'ann'])).out;
  expect(lines).toContain('ann: [report.pdf, 1.2 MB]\n');
  expect(lines).toContain('ann: See this\n       [Gr\u00fc\u00dfe \u{1f389}.txt, 17 bytes] [ab, 3 bytes]\n');
  expect((await ben.run(['files', 'ann'])).out).toMatch(/3 .*2 bytes +up\.txt\n.*2 .*17 bytes/);

  const to = ['--to', folder];
  await rm(report);
  expect((await ben.run(['download', 'ann', '1', ...to])).out).toBe(`Saved ${report}, 1.2 MB.\n`);
  expect(content.equals(await readFile(report))).toBe(true);
  await writeFile(report, 'mine');
  expect(await ben.run(['download', 'ann', '1', ...to])).toMatchObject({ status: 1, out: '' });
  expect(await readFile(report, 'utf8')).toBe('mine');
  await ben.run(['download', 'ann', '1', ...to, '--force']);
  expect(content.equals(await readFile(report))).toBe(true);
  // Whoever types the name has the letters in one of two forms.
  expect((await ben.run(['download', 'ann', '2', typed, '--to', '-'])).out).toBe(typed);
  expect((await ben.run(['download', 'ann', '2', 'c.txt'])).err).toContain('Files in this message: Gr');
  expect((await readdir(folder)).filter((name) => name.endsWith('.part'))).toEqual([]);
});

it('saves the files of all messages with the data of an account', async () => {
  const { ann, ben, folder, make } = await start();
  for (const content of ['first', 'second'])
    await ann.run(['send', 'ben', '--file', await make('notes.txt', content)]);
  await ben.run(['send', 'ann', '--file', await make('gone.txt')]);
  await ben.run(['delete', 'ann', '3', '--for-everyone']);
  const saved = join(folder, 'saved');
  const { out } = await ann.run(['account', 'export', join(folder, 'ann.jsonl'), '--files', saved]);
  expect(out).toMatch(/^Exported ann .*\nSaved 2 files in .*saved, 11 bytes\.\n$/);
  expect((await readdir(saved)).sort()).toEqual(['notes (2).txt', 'notes.txt']);
  expect(await readFile(join(saved, 'notes (2).txt'), 'utf8')).toBe('second');
});

it('says why a file cannot be sent, and sends nothing', async () => {
  const { ann, ben, folder, make, copies } = await start();
  const one = await make('one');
  const large = await make('large');
  await truncate(large, 100 * 1_024 ** 2 + 1);
  const cases: [string[], string][] = [
    [['--file', join(folder, 'none')], 'there is no such file'],
    [['--file', one, '--file', folder], 'it is a folder'],
    [['--file', large], 'More than 100 MB'],
    [['--file', one, one], 'put --file before each one'],
    [['See', 'this', '--file', one], 'Put --file before the message text'],
    [['--file', '-'], 'give it a file name'],
  ];
  for (const [args, why] of cases) {
    const { status, err } = await ann.run(['send', 'ben', ...args]);
    expect([status > 0, err]).toEqual([true, expect.stringContaining(why) as string]);
  }
  expect([await read(ben), await copies()]).toEqual([[], []]);
});

it('keeps files that cannot be sent now, in their place, whatever happens to the originals', async () => {
  const { wire, wired, ann, ben, make, copies } = await start();
  const path = await make('note.txt', 'as it was');
  wire.set('cut');
  const send = async (...args: string[]) => wired.hasty.run(['--as', 'ann', 'send', 'ben', ...args]);
  expect(await send('--file', path)).toMatchObject({ status: 3 });
  await writeFile(path, 'changed');
  expect(await send('later')).toMatchObject({ status: 3 });
  expect((await ann.run(['outbox', '--send'])).err).toContain('message 1 to ben: [note.txt, 9 bytes]');
  expect((await read(ben)).map(({ text }) => text)).toEqual(['note.txt', 'later']);
  expect((await ben.run(['download', 'ann', '1', '--to', '-'])).out).toBe('as it was');
  expect(await copies()).toEqual([]);
});

itLong('cancels an upload with Ctrl-C', async () => {
  const { wire, wired, ann, ben, make, copies } = await start();
  const path = await make('big', randomBytes(1_000_000));
  wire.set('hang');
  const sending = wired.spawn(process.execPath, [program, '--as', 'ann', 'send', 'ben', '--file', path]);
  await eventually('the message waits', async () => {
    const { out } = await ann.run(['--json', 'outbox']);
    return out.includes('"big"');
  });
  sending.signal('SIGINT');
  expect(await sending.ended()).toMatchObject({
    status: 130,
    err: 'holdfast: Interrupted.\nThe message was not saved in the outbox.\n',
  });
  expect([await read(ben), await copies()]).toEqual([[], []]);
});
