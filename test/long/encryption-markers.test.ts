import { it } from 'vitest';
import { debugLog, plantAndSearch } from '../testkit/client/planted-markers.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';

it("no secret of an encrypted channel reaches any node's log or folder", async () => {
  await plantAndSearch(async (config) => {
    const { nodes } = await TestCluster.start(5, config, true, debugLog);
    return { nodes: nodes.map((node) => [node, node.dataFolder]), flags: ['--node-id', nodes[0]?.id ?? ''] };
  });
}, 600_000);
