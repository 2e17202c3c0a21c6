import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('checks a single server while it runs, and while it is stopped with invalid settings', async () => {
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder);
  const { configPath } = server;
  const shell = new CommandLine(await temporaryFolder(), server.address);
  const doctor = async (...flags: string[]) => shell.start(['doctor', '--config', configPath, ...flags]);
  const settings = JSON.parse(await readFile(configPath, 'utf8')) as object;
  await writeFile(configPath, JSON.stringify({ ...settings, url: server.webAddress }));

  const running = await doctor('--strict');
  expect(running.status).toBe(1);
  expect(running.out).toMatch(/^WARNING +backup +No backup has been recorded\.\n +→ Run "holdfast backup"/m);
  expect(running.out).toMatch(/^ok +url .* is served by Holdfast\.$/m);

  expect((await shell.start(['backup', join(folder, 'backup'), configPath])).status).toBe(0);
  await server.stop();
  await writeFile(configPath, JSON.stringify({ ...settings, mail: { host: 1 } }));
  const data = async () => [
    await readdir(join(folder, 'data')),
    await readFile(join(folder, 'data', 'data.mdb'), 'base64'),
  ];
  const before = await data();
  const { status, out } = await doctor();
  expect(status).toBe(2);
  expect(out).toMatch(/^ERROR +configuration .*line 1: mail\./m);
  expect(out).toMatch(/^ERROR +server +No server is running/m);
  expect(out).toMatch(/^ok +backup /m);
  expect(out).toMatch(/^skipped +mail .*the setting mail is not valid/m);
  expect(await data()).toEqual(before);
});
