import { Code, ConnectError } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { SpaceLevel } from '../../src/api/holdfast/v1/cluster_pb.js';
import { refusalOf } from '../testkit/client/api-client.js';
import { pageWhileFull } from '../testkit/client/page-while-full.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { repeated } from '../testkit/client/repeated.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { metricOf as metric } from '../testkit/hosts/operator-view.js';

const quota = 16 * 1_024 * 1_024;
const text = 'x'.repeat(16 * 1_024);

/**
 * A member answers nothing while it is defragmented. A compaction copies more pages than so small a quota keeps in reserve,
 * and etcd then refuses deletions too, until its members are defragmented.
 */
function isPause(error: unknown): boolean {
  return error instanceof ConnectError && [Code.Unavailable, Code.ResourceExhausted].includes(error.code);
}

it('refuses sends when the store is full, reads and deletes on, and sends again once there is room', async () => {
  const cluster = await TestCluster.start(3, { store_quota_bytes: quota, limits: noLimits });
  const [first, second] = [cluster.node(0), cluster.node(1)];
  const caller = await joinSurely(first.client, 'ann');
  await joinSurely(second.client, 'ben');
  const target = { case: 'username' as const, value: 'ben' };
  let sent = 0;
  const send = async (node: TestNode) => {
    sent += 1;
    const request = { target, text, clientMessageId: `m${sent}` };
    const { message } = await node.client.messages.sendMessage(request, caller);
    return message;
  };
  expect(await metric(first, 'holdfast_store_quota_bytes')).toBe(quota);

  // Filled through two nodes at once, until both refuse.
  const acknowledged: bigint[] = [];
  let conversationId = '';
  const fill = () =>
    Promise.all(
      [first, second, first, second, first, second].map(async (node) => {
        for (;;) {
          try {
            const message = await send(node);
            acknowledged.push(message?.seq ?? 0n);
            conversationId = message?.conversationId ?? '';
          } catch (error) {
            if (!(error instanceof ConnectError)) throw error;
            // The send that reaches the quota may have an outcome that nobody knows.
            if (error.code === Code.ResourceExhausted) return refusalOf(Promise.reject(error));
          }
        }
      }),
    );
  expect(new Set(await fill())).toEqual(new Set(['ResourceExhausted STORE_FULL']));
  expect(acknowledged.length).toBeGreaterThan(100);
  await eventually(
    'the metrics and the status say so',
    async () => {
      const level = await metric(first, 'holdfast_store_space_level');
      const { nodes } = await untilAvailable(() => first.client.cluster.getStatus({}, caller));
      if (level === 2 && nodes.some(({ space }) => space === SpaceLevel.FULL)) return true;
      // A defragmentation may have made some room since.
      await fill();
      return false;
    },
    90_000,
  );
  await eventually('operators are warned', () => (first.log + second.log).includes('"condition":"DATABASE_'));

  // Everything that was acknowledged can be read through the node that had none of it sent.
  const byId = { case: 'conversationId' as const, value: conversationId };
  const third = cluster.node(2).client;
  const read = await untilAvailable(() =>
    third.messages.listMessages({ target: byId, pageSize: 200 }, caller),
  );
  expect(read.messages[0]?.text).toBe(text);

  const texts = (from: number) => acknowledged.slice(from, from + 100);
  for (let from = 0; from < acknowledged.length; from += 100) {
    const request = { conversationId, seqs: texts(from), forEveryone: true };
    await repeated(
      'it is deleted',
      () => first.client.messages.deleteMessages(request, caller),
      isPause,
      90_000,
    );
  }
  // Compaction and defragmentation, one member after the other, give the space back; no process is started anew.
  const pids = cluster.nodes.map(({ pid }) => pid);
  await eventually(
    'sends work again through every node',
    async () => {
      for (const node of cluster.nodes) {
        if ((await refusalOf(send(node))) !== 'not refused') return false;
      }
      return true;
    },
    90_000,
  );
  expect(cluster.nodes.map(({ pid }) => pid)).toEqual(pids);
  await eventually(
    'the metrics say that, too',
    async () => (await metric(first, 'holdfast_store_space_level')) < 2,
  );
}, 240_000);

it('pages when the store is full, and a flood of alerts leaves room for acknowledging and deleting', async () => {
  const cluster = await TestCluster.start(3, { store_quota_bytes: 2 * quota, limits: noLimits });
  await pageWhileFull(cluster.node(1));
}, 480_000);
