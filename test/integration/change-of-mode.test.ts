import { mkdir, readdir, rename, writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join, password, refusalOf } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const stranger = { username: 'stranger', password };
const target = { case: 'username' as const, value: 'ben' };

it('takes a closed single server to a cluster and back by the steps that the refusals name', async () => {
  const [folder, data] = [await temporaryFolder(), await temporaryFolder()];
  await mkdir(joinPath(data, 'lost+found'), { mode: 0 });
  const shell = new CommandLine(await temporaryFolder(), '');
  const run = async (...args: string[]) => {
    const outcome = await shell.start(args);
    expect(outcome.status, outcome.err).toBe(0);
    return outcome;
  };
  const single = await ServerProcess.start(folder, { config: { server_data: data } });
  const before = connect(single.address);
  const ann = await join(before, 'ann');
  await join(before, 'ben');
  await before.messages.sendMessage({ target, text: 'hello', clientMessageId: '1' }, ann);
  await run('admin', 'registration', 'invited', '--config', single.configPath);
  const closed = await refusalOf(before.accounts.createAccount(stranger));
  await single.stop();
  const expectSameService = async ({ address }: ServerProcess) => {
    const client = connect(address);
    expect((await client.messages.listMessages({ target }, ann)).messages).toMatchObject([{ text: 'hello' }]);
    expect(await refusalOf(client.accounts.createAccount(stranger))).toBe(closed);
  };

  const [port = 0, raft1, raft2] = await freePorts(3);
  const peers = { node1: `127.0.0.1:${raft1}`, node2: `127.0.0.1:${raft2}` };
  const cluster = { host: '127.0.0.1', distributed_mode: true, peers, server_data: data };
  const [switched, file] = [joinPath(folder, 'cluster.json'), joinPath(folder, 'single.backup')];
  await writeFile(switched, JSON.stringify({ ...cluster, port: 0, web_port: 0 }));
  const names = await readdir(data);
  const asNode = [switched, '--node-id', 'node1'];
  for (const args of [
    ['backup', file, ...asNode],
    ['export', file, ...asNode],
    ['serve', ...asNode],
    ['cluster', '--data', data],
  ]) {
    const { status, err } = await shell.start(args);
    expect([status, err]).toEqual([1, expect.stringContaining('contains data from a single server')]);
  }
  expect(await readdir(data)).toEqual(names);

  await run('backup', file, single.configPath);
  const launch = async (nodeId: string, own: object) =>
    ServerProcess.launch(await temporaryFolder(), {
      nodeId,
      config: { ...cluster, await_restore: true, ...own },
    });
  // The second node stands for another machine, which does not see the single server's data.
  const [first, second] = [
    await launch('node1', {}),
    await launch('node2', { port, server_data: await temporaryFolder() }),
  ];
  const nodes = [first, second];
  const waiting = () =>
    eventually('the nodes wait', () => nodes.every(({ log }) => log.includes('holdfast restore')), 60_000);
  await waiting();
  expect(await second.stop()).toBe(0);
  await second.launch();
  await waiting();
  const early = connect(`127.0.0.1:${port}`);
  expect(await refusalOf(early.accounts.createAccount(stranger))).toBe('Unavailable STORE_UNAVAILABLE');
  expect(await refusalOf(early.messages.listMessages({ target }, ann))).toBe('Unavailable STORE_UNAVAILABLE');
  await run('restore', file, ...asNode);
  await Promise.all(nodes.map((node) => node.serving()));
  await expectSameService(second);

  const later = joinPath(folder, 'cluster.backup');
  expect((await run('backup', later, ...asNode)).err).toContain('also contains data from a single server');
  await Promise.all(nodes.map((node) => node.kill()));
  const aside = async (name: string) => rename(joinPath(data, name), joinPath(folder, name));
  for (const name of await readdir(data)) if (name !== 'lost+found' && name !== 'node1') await aside(name);
  expect((await shell.start(['serve', single.configPath])).err).toContain(
    'contains data from cluster node node1',
  );
  await aside('node1');
  const empty = await ServerProcess.launch(folder, { config: { server_data: data, await_restore: true } });
  expect([await empty.ended(), empty.log]).toEqual([1, expect.stringContaining('has no accounts')]);
  await run('restore', later, empty.configPath);
  await empty.start();
  await expectSameService(empty);
}, 180_000);
