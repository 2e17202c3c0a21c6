import type { Figure } from '../figure.js';
import { compareWithRelease } from '../testbed/release-comparison.js';
import { release } from '../testbed/release.js';
import { startServer } from '../testbed/server.js';

export const throughput: Figure = {
  id: 'throughput',
  title: `A single server against ${release.version}`,
  about: '64 people with one message each in flight, over each transport',
  onlyWhenNamed: true,

  measure: ({ sizes }, { rounds }) =>
    compareWithRelease(sizes, rounds, 3, async (program) => {
      const server = await startServer({ program });
      return { nodes: [server], pids: [server.program.pid], close: server.stop };
    }),
};
