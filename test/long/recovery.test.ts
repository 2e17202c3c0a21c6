import { readFile, readdir, rename, writeFile } from 'node:fs/promises';
import { dirname, join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { readReport } from '../../src/operations/recovery/recovery-report.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join } from '../testkit/client/api-client.js';
import { ManagedCluster, succeeded, type ManagedNode } from '../testkit/cluster/managed-cluster.js';
import { contentAt, sendFile, textsAt } from '../testkit/cluster/recovery.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('recover moves to a new address although it is killed after every step, and can be undone', async () => {
  const cluster = await ManagedCluster.start(2, { raft_host: '127.0.0.1' });
  const [node, lost] = cluster.nodes as [ManagedNode, ManagedNode];
  succeeded(await node.run('admin', 'registration', 'open'));
  const ann = await join(connect(node.address), 'ann');
  const place = await sendFile(node, ann, 'first');
  await lost.kill();
  const home = await temporaryFolder();
  const config = await readFile(node.configPath);
  const address = `127.0.0.2:${String(await freePorts(1))}`;
  const words = ['recover', node.configPath, '--address', address];
  expect((await node.command(...words, '--yes')).stderr).toContain('node1 is still running');
  await node.kill();
  expect((await node.command(...words, '--yes', '--from', home)).stderr).toContain(
    'does not contain a readable data folder',
  );

  const steps = joinPath(home, 'steps');
  await writeFile(steps, '');
  const killed = new CommandLine(home, '', {
    NODE_OPTIONS: `--import=${new URL('../testkit/server/kill-at-each-step.js', import.meta.url).href}`,
    STEPS_FILE: steps,
    STEPS_PATTERN:
      'before-recovery|(node1|recovering|incarnation|backup|(config|recovery|holdfast).json)$|^rename .*/files/',
  });
  let taken = '';
  for (;;) {
    const { status, err } = await killed.start([...words, '--yes']);
    if (status === 0) break;
    const step = (await readFile(steps, 'utf8')).slice(taken.length);
    expect(step, err).not.toBe('');
    taken += step;
    if (step.endsWith('recovery.json\n')) {
      await Promise.all([node.start(), lost.start()]);
      await sendFile(node, ann, 'meanwhile');
      await Promise.all([node.kill(), lost.kill()]);
    } else if (step.includes('before-recovery')) {
      expect((await node.command('serve', node.configPath)).stderr).toContain('Run "holdfast recover" again');
    }
  }
  expect(taken).toContain('before-recovery');
  expect(await readdir(dirname(node.folder))).toEqual(['before-recovery', 'node1']);
  expect(await readFile(node.configPath, 'utf8')).toContain(address);
  expect(await readFile(node.configPath, 'utf8')).toMatch(/"raft_host": ?"127.0.0.2"/);
  await node.start();
  expect(await textsAt(node, ann)).toEqual(['first', 'meanwhile']);
  expect(await contentAt(node, ann, place)).toBe('first');
  await sendFile(node, ann, 'undone');

  await node.stop();
  const report = await readReport(node.folder);
  await rename(node.folder, joinPath(home, 'new'));
  await rename(report?.kept_folder ?? '', node.folder);
  await writeFile(node.configPath, config);
  await Promise.all([node.start(), lost.start()]);
  expect(await textsAt(node, ann)).toEqual(['first', 'meanwhile']);
}, 900_000);
