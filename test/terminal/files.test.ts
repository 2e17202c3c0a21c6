import { randomBytes } from 'node:crypto';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const up = '\u001b[A';
const escape = '\u001b';

it('sends files by their paths, which Tab completes, and saves what came', async () => {
  const server = await startServer();
  const ann = await TerminalPerson.join([server.address], 'ann');
  const ben = await TerminalPerson.join([server.address], 'ben');
  const folder = await temporaryFolder();
  const content = randomBytes(1_258_291);
  await writeFile(join(folder, 'my report.pdf'), content);
  await writeFile(join(folder, 'notes.txt'), 'notes');
  const screen = ann.chat();
  await screen.answer(['No conversations', '\u000eben\r']);
  await screen.shows('to ben');
  // Ctrl-P
  screen.type('See this\u0010');
  await screen.answer(['Send files to ben', `${folder}/my\t`]);
  await screen.shows('report.pdf');
  screen.type(` ${folder}/none\r`);
  await screen.shows('there is no such file');
  // Ctrl-U. Enter waits for the completion.
  screen.type(`\u0015${folder}/my\t\r`);
  await screen.until('it is sent', () => /\d\d:\d\d ann: See this/.test(screen.text));
  await screen.shows('[my report.pdf, 1.2 MB]');

  const other = ben.chat();
  await other.answer(['▌ann', '\r'], ['my report.pdf, 1.2 MB', escape], ['↑↓ choose', up], ['download', 'o']);
  await other.answer(['Download this file', '\u0001'], ['Download this file', `${folder}/`]);
  await other.shows(`${folder}/my`);
  await rm(join(folder, 'my report.pdf'));
  other.type('\r');
  await other.shows('Downloaded: ');
  expect(content.equals(await readFile(join(folder, 'my report.pdf')))).toBe(true);
});
