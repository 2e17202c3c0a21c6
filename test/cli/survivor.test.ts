import { existsSync } from 'node:fs';
import { mkdir, readFile, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { takeCopy } from '../../harness/disk-faults.js';
import { readConfig } from '../../src/config/config.js';
import { compareCopies } from '../../src/node/survivor/copy-position.js';
import { newestRecordTime } from '../../src/node/survivor/newest-record-time.js';
import { Survivor } from '../../src/node/survivor/survivor.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as signUp, refusalOf, refusalText } from '../testkit/client/api-client.js';
import { repeated } from '../testkit/client/repeated.js';
import { ManagedCluster } from '../testkit/cluster/managed-cluster.js';
import { loseFile, sendFile } from '../testkit/cluster/recovery.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { itLong } from '../testkit/runner/how-often.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const settings = { packing: { keep_messages: 8, interval_seconds: 1 } };
const target = { case: 'username' as const, value: 'ann' };

async function fingerprint(folder: string): Promise<string[]> {
  const names = ['.', ...(await readdir(folder, { recursive: true }))].sort();
  return Promise.all(names.map(async (name) => `${name} ${(await stat(join(folder, name))).ctimeMs}`));
}

async function openSurvivor({ configPath, id }: { configPath: string; id: string }): Promise<Survivor> {
  const survivor = await Survivor.open(readConfig(configPath, {}, id));
  onTestFinished(() => survivor.close());
  return survivor;
}

itLong(
  'a survivor is backed up running, restarted and killed, with the packs of another one',
  async () => {
    const cluster = await TestCluster.start(2, settings);
    const [first, second] = [cluster.node(0), cluster.node(1)];
    const folder = await temporaryFolder();
    const shell = new CommandLine(folder, 'localhost:1');
    const ann = await signUp(first.client, 'ann');
    const send = async (text: string) =>
      repeated(
        'ann sends',
        () => first.client.messages.sendMessage({ target, text, clientMessageId: text }, ann),
        (error) => refusalText(error).startsWith('Unavailable'),
      );
    for (let i = 0; i < 24; i += 1) await send(`text${i}`);
    await eventually(
      'messages are packed',
      async () => Number((await first.client.cluster.getStatus({}, ann)).packs?.messages) > 0,
    );
    await send('last');
    await second.kill();

    let copies = 0;
    const copy = async (command: string, { configPath, id }: typeof first) => {
      const file = join(folder, String((copies += 1)));
      const { status, out, err } = await shell.run(['--json', command, file, configPath, '--node-id', id]);
      expect(status, err).toBe(0);
      const result = JSON.parse(out) as { last_write_time: string };
      expect(result).toMatchObject({ messages: 25, may_be_behind: true });
      expect(await readFile(file, 'utf8')).toContain(`"${command}_time":"${result.last_write_time}"`);
      return result.last_write_time;
    };
    await eventually(
      'the node has lost its majority',
      async () => !(await fetch(`${first.webAddress}/readyz`)).ok,
    );
    const time = await copy('export', first);

    await first.kill();
    await first.launch();
    const here = ['--config', first.configPath, '--node-id', first.id];
    await eventually('the restarted node knows its revision', async () =>
      /node1 .*no majority.* \d+ +[\d.]+ MiB[^]* recover"/.test((await shell.run(['status', ...here])).out),
    );
    expect(await refusalOf(connect(first.address).messages.listMessages({ target }, ann))).toContain(
      'STORE_UNAVAILABLE',
    );
    // The runbooks don't need the store.
    expect((await fetch(`${first.webAddress}/help/admin/`)).status).toBe(200);
    const removal = shell.start(['node', 'remove', second.id, ...here]);
    expect(await copy('backup', first)).toBe(time);
    expect((await removal).err).toContain(' recover"');

    await rm(join(second.dataFolder, 'files'), { recursive: true });
    const before = await fingerprint(second.dataFolder);
    await copy('backup', second);
    const survivor = await openSurvivor(second);
    const [other] = await survivor.survey();
    expect(other).toMatchObject({ name: 'node1', state: 'same-cluster', hasLeader: false });
    expect(other?.position?.lastWriteTime).toBe(Date.parse(time));
    expect(compareCopies(other?.position ?? { revision: 0 }, (await openSurvivor(first)).position)).toBe(0);
    expect(await newestRecordTime(survivor.moment)).toBeGreaterThan(0);
    await first.kill();
    expect(await survivor.survey()).toMatchObject([{ state: 'unreachable' }]);
    expect(await fingerprint(second.dataFolder)).toEqual(before);

    await writeFile(join(second.dataFolder, 'etcd', 'member', 'snap', 'db'), 'damaged');
    const rebuilt = await openSurvivor(second);
    expect(rebuilt.salvaged).toMatchObject({ kind: 'database', basis: 'log' });
    expect(rebuilt.position).toEqual(survivor.position);
    expect(rebuilt.members.map(({ name }) => name)).toEqual(['node1', 'node2']);
    await rm(join(second.dataFolder, 'etcd', 'member', 'wal'), { recursive: true });
    await expect(openSurvivor(second)).rejects.toThrow(/damaged.*Use another node or a backup/);
  },
  180_000,
);

itLong(
  'managed nodes survey each other with their certificates, also after a restart without a majority',
  async () => {
    const [first, second] = (await ManagedCluster.start(2)).nodes;
    if (!first || !second) throw new Error('nodes are missing');
    await Promise.all([first.kill(), second.kill()]);
    const survivor = await openSurvivor(second);
    await first.launch();
    await eventually(
      'the other node tells its position',
      async () => (await survivor.survey())[0]?.position?.log !== undefined,
    );
    expect(await survivor.survey()).toMatchObject([{ state: 'same-cluster', hasLeader: false }]);
    await second.start();
    await eventually('it has a leader', async () => (await survivor.survey())[0]?.hasLeader === true);
  },
  180_000,
);

it('the messages that a conflict has lost are printed, saved, exported and discarded', async () => {
  const node = (await TestCluster.start(1)).node(0);
  const home = await temporaryFolder();
  const shell = new CommandLine(home, 'localhost:1');
  const run = async (...words: string[]) =>
    shell.run(['node', 'lost-messages', '--config', node.configPath, ...words]);
  const ann = await signUp(node.client, 'ann');
  await sendFile(node, ann, 'shared.txt');
  await node.stop();
  const [snapshot, conflicts] = [join(home, 'snapshot'), join(node.dataFolder, 'conflicts')];
  takeCopy(node.dataFolder, snapshot);
  await node.start();
  await sendFile(node, ann, 'lost.txt');
  const gone = await sendFile(node, ann, 'gone.txt');
  const text = 'red \u001b[31m\n2026  ben (#ops)';
  await connect(node.address).messages.sendMessage({ target, text, clientMessageId: 'red' }, ann);
  await node.stop();
  await loseFile(node.dataFolder, gone);
  await mkdir(join(snapshot, 'conflicts'));
  await rename(node.dataFolder, join(snapshot, 'conflicts', 'time'));
  await rename(snapshot, node.dataFolder);
  await node.start();
  await sendFile(node, ann, 'later.txt');

  const shown = await run();
  expect(shown.out).toMatch(/Z {2}ann \(ann\)\n {2}\| lost\.txt\n {2}Attachment: lost\.txt \(8 bytes\)/);
  expect(shown.out).toContain('\n  | 2026  ben (#ops)');
  expect(shown.out).not.toContain('\u001b');
  expect(shown.err).toMatch(
    /has 3 messages that the cluster does not have[^]*memberships[^]*--export[^]*--discard/,
  );
  const saved = await run('--json', '--out', join(home, 'out'));
  const lines = saved.out.trim().split('\n');
  const messages = lines.map((line) => JSON.parse(line) as { files: { path: string }[] });
  expect(messages).toMatchObject([
    { copy: 'time', sender: 'ann', seq: 2, text: 'lost.txt' },
    { files: [{ name: 'gone.txt', path: null }] },
    { text },
  ]);
  expect(saved.status).toBe(6);
  expect(await readFile(messages[0]?.files[0]?.path ?? '', 'utf8')).toBe('lost.txt');
  expect((await run('--export', join(home, 'all'))).out).toContain('4 messages');

  expect((await run('--discard')).err).toContain('Add --yes');
  expect(existsSync(conflicts)).toBe(true);
  expect((await run('--discard', '--yes')).status).toBe(0);
  expect(existsSync(conflicts)).toBe(false);
}, 180_000);
