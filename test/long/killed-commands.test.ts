import { readFile, readdir, writeFile } from 'node:fs/promises';
import { dirname, join as joinPath } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join } from '../testkit/client/api-client.js';
import { ManagedCluster, ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';
import { contentAt, sendFile, textsAt } from '../testkit/cluster/recovery.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Repeats a command until it succeeds, and kills each run one step later. `pattern` selects the steps' paths. */
async function killAtEachStep(pattern: string, ...words: string[]): Promise<void> {
  const home = await temporaryFolder();
  const steps = joinPath(home, 'steps');
  await writeFile(steps, '');
  const shell = new CommandLine(home, '', {
    NODE_OPTIONS: `--import=${new URL('../testkit/server/kill-at-each-step.js', import.meta.url).href}`,
    STEPS_FILE: steps,
    STEPS_PATTERN: pattern,
  });
  let taken = '';
  for (;;) {
    const { status, err } = await shell.start(words);
    if (status === 0) break;
    const all = await readFile(steps, 'utf8');
    expect(all, err).not.toBe(taken);
    taken = all;
  }
  expect(taken).not.toBe('');
}

async function clusterWithFiles(size: number, settings: object = {}) {
  const cluster = await ManagedCluster.start(size, settings);
  const [first] = cluster.nodes as [ManagedNode];
  succeeded(await first.run('admin', 'registration', 'open'));
  const ann = await join(connect(first.address), 'ann');
  const places = [await sendFile(first, ann, 'one'), await sendFile(first, ann, 'two')];
  const expectWhole = async (node: ManagedNode) => {
    expect(await textsAt(node, ann)).toEqual(['one', 'two']);
    const contents = async () => Promise.all(places.map(async (place) => contentAt(node, ann, place)));
    await expect.poll(contents, { timeout: 60_000, interval: 500 }).toEqual(['one', 'two']);
  };
  return { cluster, first, expectWhole };
}

it.each(['running', 'stopped'])(
  'an encrypted snapshot is restored into a %s node despite kills',
  async (state) => {
    const identity = await generateIdentity();
    const [folder, key] = [await temporaryFolder(), joinPath(await temporaryFolder(), 'key.txt')];
    await writeFile(key, identity);
    const backup = { folder, recipients: [await identityToRecipient(identity)] };
    const { first, expectWhole } = await clusterWithFiles(1, { backup });
    succeeded(await first.command('backup', '--now', first.configPath));
    await first.kill();

    const node = await ManagedNode.create('new');
    const steps = '^rename .*(/files/|\\.(json|pem|key)$)';
    await killAtEachStep(steps, 'init', ...node.flags, '--url', node.webAddress, '--await-restore');
    if (state === 'running') {
      await node.launch();
      await expect.poll(() => node.log, { timeout: 60_000 }).toContain('await_restore');
    }
    await killAtEachStep(steps, 'restore', folder, node.configPath, '--identity', key);
    await (state === 'running' ? node.printed(/Ctrl-C/) : node.start());
    await expectWhole(node);
  },
  600_000,
);

it('a survivor joins the recovered cluster despite kills, and keeps its old folder', async () => {
  const { cluster, first, expectWhole } = await clusterWithFiles(2);
  const [, other] = cluster.nodes as [ManagedNode, ManagedNode];
  await Promise.all([first.kill(), other.kill()]);
  succeeded(await first.command('recover', first.configPath, '--yes'));
  await first.start();

  const steps = '^rename .*(before-recovery/[^./]*|/(config|holdfast)\\.json|\\.(pem|key))$';
  await killAtEachStep(steps, 'join', await cluster.token(), ...other.flags, '--after-recovery');
  await other.start();
  await other.awaitVote();
  await expectWhole(other);
  const kept = await readdir(joinPath(dirname(other.folder), 'before-recovery'), { recursive: true });
  expect(kept.filter((path) => path.endsWith('member/snap/db'))).toHaveLength(1);
}, 600_000);
