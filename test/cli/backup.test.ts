import { readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { asCliError } from '../../src/cli/errors/report-error.js';
import { createProgram } from '../../src/cli/program.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, refusalOf, type ApiClient } from '../testkit/client/api-client.js';
import { Chatter, textsOf } from '../testkit/cluster/chatter.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Backs up while ann writes: it holds all that was acknowledged before, and nothing that was sent after. */
async function backUpUnderLoad(
  shell: CommandLine,
  ann: Chatter,
  file: string,
  ...args: string[]
): Promise<number> {
  return ann.copiedMeanwhile(async () => {
    await rm(file, { force: true });
    const { status, out, err } = await shell.run(['--json', 'backup', file, ...args]);
    expect([status, err]).toEqual([0, '']);
    return (JSON.parse(out) as { messages: number }).messages;
  });
}

/** The messages are there, and ann's session: what she sends again is known. */
async function expectRestored(client: ApiClient, messages: number, ann: Chatter): Promise<void> {
  expect(await textsOf(client)).toEqual(Array.from({ length: messages }, (_, i) => `text ${i + 1}`));
  expect((await ann.through(client).send(1))?.seq).toBe(1n);
}

/** How a command ends that does nothing: without a process of its own, of which there would be many. */
async function refusal(args: readonly string[]): Promise<{ status?: number; message?: string }> {
  const error: unknown = await createProgram({ json: false })
    .parseAsync(args, { from: 'user' })
    .then(
      () => undefined,
      (cause: unknown) => cause,
    );
  return asCliError(error) ?? {};
}

it('backup and restore copy a server while people write, into a cluster, and that into a server, and refuse what is not right', async () => {
  const folder = await temporaryFolder();
  const shell = new CommandLine(folder, 'localhost:1');
  const configOf = async (name: string) => {
    const path = join(folder, `${name}.json`);
    await writeFile(path, JSON.stringify({ port: 0, web_port: 0, server_data: join(folder, name) }));
    return path;
  };
  const server = await ServerProcess.start(folder);
  const from = join(folder, 'config.json');
  const ann = await Chatter.start(connect(server.address));
  const lastBackup = async () => {
    const { out } = await shell.run(['--json', 'admin', 'last-backup', '--config', from]);
    return JSON.parse(out) as { backup_time: string | null; due: boolean };
  };
  expect(await lastBackup()).toMatchObject({ backup_time: null, due: true });

  // One that is killed leaves nothing that hinders the server, nor the next one.
  const unfinished = join(folder, 'killed.backup');
  const left = async () => (await readdir(folder)).filter((name) => name.startsWith('killed.backup'));
  await eventually('one is killed before its end', async () => {
    for (const name of await left()) await rm(join(folder, name));
    const backup = shell.spawn(process.execPath, [program, 'backup', unfinished, from]);
    await eventually('it has begun', async () => (await left()).length > 0);
    await backup.kill();
    return !(await left()).includes('killed.backup');
  });
  expect((await shell.run(['backup', unfinished, from])).status).toBe(0);
  expect(await left()).toEqual(['killed.backup']);

  const alone = join(folder, 'alone.backup');
  const first = await backUpUnderLoad(shell, ann, alone, from);
  const { out: about } = await shell.run(['--json', 'backup', '--verify', alone]);
  const { backup_time } = JSON.parse(about) as { backup_time: string };
  expect(await lastBackup()).toMatchObject({ backup_time, due: false });
  await ann.stop();
  expect((await stat(alone)).mode & 0o777).toBe(0o600);
  expect((await readdir(folder)).filter((name) => name.endsWith('.part'))).toEqual([]);
  const verified = await shell.run(['backup', '--verify', alone]);
  expect([verified.status, verified.out]).toEqual([0, expect.stringContaining('is complete: 2 accounts')]);

  const content = await readFile(alone);
  const save = async (name: string, bytes: Uint8Array) => {
    await writeFile(join(folder, name), bytes);
    return join(folder, name);
  };
  const middle = content.length >> 1;
  const flipped = Buffer.from(content);
  flipped[middle] = (flipped[middle] ?? 0) ^ 1;
  const files = {
    cut: await save('cut', content.subarray(0, middle)),
    flipped: await save('flipped', flipped),
    foreign: await save('foreign', Buffer.from('dear diary\n')),
    zipped: await save('zipped', gzipSync(content)),
  };
  const [fresh, missing] = [await configOf('fresh'), join(folder, 'missing')];
  const before = await readdir(folder);
  const cases: [string[], number, string][] = [
    [['backup', alone, from], 1, `${alone} already exists. Choose another name`],
    [['backup'], 2, 'specify a file to create'],
    [['backup', missing, fresh], 1, `there is no data in ${join(folder, 'fresh')}`],
    [['backup', missing, from, '--node-id', 'a'], 2, '--node-id'],
    [['backup', '--verify', alone, from], 2, 'takes no configuration'],
    [['backup', '--verify', files.cut], 1, `${files.cut} is truncated: the end of the file is missing`],
    [['restore', files.cut, fresh], 1, `${files.cut} is truncated: the end of the file is missing`],
    [['restore', files.flipped, fresh], 1, `${files.flipped} is damaged: `],
    [['restore', files.foreign, fresh], 1, `${files.foreign} is not a Holdfast backup`],
    [['restore', files.zipped, fresh], 1, `${files.zipped} is compressed. Unpack it first.`],
    [['import', files.zipped, fresh, '--dry-run'], 1, `${files.zipped} is compressed. Unpack it first.`],
    [['import', alone, fresh], 1, `${alone} is a backup. Use "holdfast restore" instead.`],
    [['restore', alone, from], 1, 'is in use by another server. Stop that server first.'],
    [['restore', missing, fresh], 1, `${missing} cannot be read`],
  ];
  for (const [args, status, expected] of cases) {
    const { message = '', status: found } = await refusal(args);
    expect([args, found, message]).toEqual([args, status, expect.stringContaining(expected)]);
    expect(message).not.toContain('\n');
    expect(await readdir(folder)).toEqual(before);
  }
  // The same as a program.
  const damaged = await shell.run(['restore', files.flipped, fresh]);
  expect(damaged).toMatchObject({ status: 1, out: '' });
  expect(damaged.err).toMatch(/^holdfast: .*flipped is damaged: .*\n$/);
  expect(await server.stop()).toBe(0);
  const taken = await refusal(['restore', alone, from]);
  expect(taken).toMatchObject({
    status: 1,
    message: expect.stringContaining('only restore into an empty server') as string,
  });
  expect((await shell.run(['backup', join(folder, 'stopped'), from])).status).toBe(0);

  const [raft = 0] = await freePorts(1);
  const peers = { node1: `localhost:${raft}` };
  const settings = { distributed_mode: true, peers, server_data: join(folder, 'cluster') };
  const node = await ServerProcess.start(folder, { config: settings, nodeId: 'node1' });
  const own = [from, '--node-id', 'node1'];
  const restored = await shell.run(['restore', alone, ...own]);
  expect([restored.status, restored.err]).toEqual([0, '']);
  const clustered = connect(node.address);
  await expectRestored(clustered, first, ann);
  const again = await shell.run(['restore', alone, ...own]);
  expect(again.out).toContain('was already restored: nothing was changed');
  expect(await textsOf(clustered)).toHaveLength(first);

  // A cluster, too, is copied as it is at one moment. What came after the first copy was lost: it is sent again.
  const there = ann.through(clustered);
  there.acknowledged = first;
  await there.goOn();
  const copy = join(folder, 'cluster.backup');
  const second = await backUpUnderLoad(shell, there, copy, ...own);
  await there.stop();
  await node.stop();
  const late = await shell.run(['--json', 'backup', join(folder, 'late'), ...own]);
  expect(JSON.parse(late.out)).toMatchObject({ may_be_behind: true });
  const back = await shell.run(['restore', copy, await configOf('back')]);
  expect([back.status, back.err]).toEqual([0, '']);
  const last = await ServerProcess.start(folder, { config: { server_data: join(folder, 'back') } });
  await expectRestored(connect(last.address), second, ann);

  // Also when that comes to mind only afterwards.
  expect(await last.stop()).toBe(0);
  const ended = await shell.run(['restore', copy, join(folder, 'back.json'), '--no-sessions']);
  expect(ended.out).toContain('was already restored: the sessions from the backup have now been signed out');
  const reopened = await ServerProcess.start(folder, { config: { server_data: join(folder, 'back') } });
  const sending = ann.through(connect(reopened.address)).send(1);
  expect(await refusalOf(sending)).toBe('Unauthenticated SESSION_ENDED');
});
