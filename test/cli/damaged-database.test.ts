import { mkdir, readFile, readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { backedUpServer } from '../testkit/data/backed-up-server.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { flipInFile } from '../testkit/store/flip-in-file.js';

it('a single server with a damaged database names a way back that works', async () => {
  const { at, shell, config, file, readTexts } = await backedUpServer();
  const database = at('old/data.mdb');
  const bytes = await readFile(database);
  // A changed key hides its row, so the damage is not limited to one record.
  await writeFile(database, bytes.toString('latin1').replaceAll('incarnation', 'incarnatiom'), 'latin1');

  const finding = `the database ${database} is damaged: its records do not match their checksum`;
  const steps = `Move everything in ${at('old')} to another folder`;
  const served = await shell.start(['serve', config]);
  expect(served.status).toBe(1);
  for (const part of [finding, steps, 'restore BACKUP CONFIG.json']) expect(served.err).toContain(part);
  const early = await shell.run(['restore', file, config]);
  expect([early.status, early.err]).toEqual([1, expect.stringContaining(steps)]);

  await mkdir(at('damaged'));
  for (const name of await readdir(at('old'))) await rename(join(at('old'), name), join(at('damaged'), name));
  expect(await shell.run(['restore', file, config])).toMatchObject({ status: 0 });
  const server = await ServerProcess.start(at('.'), { config: { server_data: at('old') } });
  expect(await readTexts(server.address)).toEqual(['hello']);
});

it('a single server refuses a damaged record, keeps running, and copies it only with --salvage', async () => {
  const { at, shell, config, readTexts } = await backedUpServer();
  flipInFile(at('old/data.mdb'), 'hello', 4);
  const server = await ServerProcess.start(at('.'), { config: { server_data: at('old') } });
  expect((await shell.run(['status', '--json', '--config', config])).out).toContain('RECORD_DAMAGED');
  await expect(readTexts(server.address)).rejects.toThrow('[internal]');
  for (const command of ['backup', 'export']) {
    const { status, err } = await shell.run([command, at('refused'), config]);
    expect([status, err]).toEqual([
      1,
      expect.stringMatching(/^holdfast: .*does not match its checksum.*\n$/),
    ]);
  }
  expect(await shell.run(['backup', at('salvaged'), config, '--salvage'])).toMatchObject({ status: 0 });
});
