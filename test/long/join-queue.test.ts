import { expect, it } from 'vitest';
import { PkiFolder } from '../../src/cluster/certs/pki-folder.js';
import { parseJoinToken } from '../../src/node/enrolment/join-token.js';
import { requestAdmission } from '../../src/node/enrolment/request-admission.js';
import { ManagedCluster, succeeded } from '../testkit/cluster/managed-cluster.js';

it('a learner that never starts gives way, and joins later', { timeout: 600_000 }, async ({ signal }) => {
  const cluster = await ManagedCluster.start(1);
  const token = await cluster.token();
  const [late, next] = [await cluster.newNode('late'), await cluster.newNode('next')];
  for (const node of [late, next]) succeeded(await node.join(token));
  const { files } = new PkiFolder(late.folder);
  await requestAdmission({ files, nodes: parseJoinToken(token).nodes, signal, onWait: () => undefined });

  await next.start();
  expect(cluster.nodes[0]?.log).toContain('was removed to let other nodes join');
  await late.start();
  await late.awaitVote();
  expect(await late.members()).toEqual(['late', 'next', 'node1']);
});
