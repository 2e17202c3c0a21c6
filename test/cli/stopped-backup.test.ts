import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('a server learns at its start of a backup that was made while it was stopped, and a backup tells of lost files', async () => {
  const folder = await temporaryFolder();
  const shell = new CommandLine(folder, 'localhost:1');
  const config = join(folder, 'config.json');
  const first = await ServerProcess.start(folder);
  expect(await first.stop()).toBe(0);
  const made = await shell.run(['--json', 'backup', join(folder, 'a.backup'), config]);
  expect([made.status, made.err]).toEqual([0, '']);
  const { out } = await shell.run(['--json', 'backup', '--verify', join(folder, 'a.backup')]);
  const { backup_time } = JSON.parse(out) as { backup_time: string };

  const again = await ServerProcess.start(folder);
  const known = await shell.run(['--json', 'admin', 'last-backup', '--config', config]);
  expect(JSON.parse(known.out)).toMatchObject({ backup_time, due: false });
  expect((await readdir(folder, { recursive: true })).filter((name) => name.includes('last-backup'))).toEqual(
    [],
  );

  const ann = new CommandLine(folder, again.address);
  await ann.run(['account', 'create', 'ann'], 'correct horse battery\n');
  expect((await ann.run(['send', 'ann', '--file', config])).status).toBe(0);
  expect(await again.stop()).toBe(0);
  await rm(join(folder, 'data', 'files'), { recursive: true });
  const lacking = join(folder, 'b.backup');
  const backedUp = await shell.run(['backup', lacking, config]);
  expect(backedUp.err).toContain('1 chunk of file data could not be read');
  expect(backedUp.status).toBe(6);
  expect((await shell.run(['backup', '--verify', lacking])).out).toMatch(
    /is undamaged: .*1 file.* It is missing 1 chunk/,
  );
  const exported = await shell.run(['export', '-', config]);
  expect(exported.err).toContain('1 uploaded file could not be read');
  expect(exported.status).toBe(6);
});
