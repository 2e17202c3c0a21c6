import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { CheckedFinding } from '../../src/operations/doctor/finding.js';
import { connect } from '../testkit/client/api-client.js';
import { ManagedCluster, succeeded, type ManagedNode } from '../testkit/cluster/managed-cluster.js';
import { PushService } from '../testkit/external/push-service.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';

const slowly = { interval: 1_000, timeout: 90_000 };

/** All findings but the good ones, and those about this machine's disk and the known faults of its etcd. */
async function problemsOf(node: ManagedNode): Promise<string[]> {
  const { findings } = JSON.parse((await node.run('doctor', '--json')).stdout) as {
    findings: CheckedFinding[];
  };
  return findings
    .filter(({ level, check, code }) => level !== 'ok' && check !== 'disk' && code !== 'ETCD_OLD')
    .map(({ check, code }) => `${check} ${code}`);
}

it('finds nothing wrong with two managed nodes but their number, and still reads the store without a majority', async () => {
  const service = await PushService.start();
  const cluster = await ManagedCluster.start(1, { push: { allowed_addresses: ['127.0.0.1'] } });
  const [first] = cluster.nodes as [ManagedNode];
  succeeded(await first.run('admin', 'registration', 'open'));
  const client = connect(first.address);
  const ann = await joinSurely(client, 'ann');
  const { endpoint, key: p256dh, secret: auth } = service.device().subscription;
  await untilAvailable(() =>
    client.push.setPushSubscription({ subscription: { endpoint, p256dh, auth } }, ann),
  );
  succeeded(await first.command('backup', join(first.dir, 'backup'), first.configPath));
  const second = await cluster.add();
  const unused = ['dns SKIPPED', 'mail SKIPPED', 'paging SKIPPED'];
  await expect.poll(async () => problemsOf(second), slowly).toEqual(['server TWO_NODES', ...unused]);
  expect([service.connections > 0, service.requests]).toEqual([true, 0]);

  await first.kill();
  const alone = async () => (await problemsOf(second)).filter((line) => /^(server|backup|push)/.test(line));
  await expect.poll(alone, slowly).toEqual(['server NODE_UNREACHABLE', 'server NO_MAJORITY']);

  await second.kill();
  await second.launch();
  await expect.poll(alone, slowly).toContain('server NO_MAJORITY');
}, 400_000);
