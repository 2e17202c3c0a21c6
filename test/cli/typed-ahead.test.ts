import { cp, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Stands for the program while it is still being loaded. */
const loading = `
exports.main = async () => {
  process.stdout.write('loading');
  for await (const typed of process.stdin) if (String(typed).includes('!')) return 0;
};
`;

it('is not shown while what asks for a password is being loaded', async () => {
  const folder = await temporaryFolder();
  await cp(dirname(program), join(folder, 'bin'), { recursive: true });
  await mkdir(join(folder, 'dist', 'program'), { recursive: true });
  await writeFile(join(folder, 'package.json'), '{"type":"module"}');
  await writeFile(join(folder, 'dist', 'program', 'package.json'), '{"type":"commonjs"}');
  await writeFile(join(folder, 'dist', 'program', 'main.js'), loading);
  const shell = new CommandLine(folder, '');
  const typed = async (...words: string[]) => {
    const line = [process.execPath, join(folder, 'bin', 'holdfast.js'), ...words].join(' ');
    const command = shell.spawn('script', ['--quiet', '--flush', '--return', '--command', line, '/dev/null']);
    await command.shows('loading');
    command.type('correct horse!\r');
    return (await command.ended()).out.includes('horse');
  };
  expect(await typed('chat')).toBe(false);
  expect(await typed('--server', 'localhost:1', 'login', 'ann')).toBe(false);
  expect(await typed('account', 'create', 'ann')).toBe(false);
  // Others are interrupted as usual, with Ctrl-C.
  expect(await typed('send', 'chat', '-')).toBe(true);
});
