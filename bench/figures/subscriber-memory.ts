// The memory of an idle subscriber over each transport. Each subscriber has its own account and connection. The floor
// is a bare HTTP/2 server of Node.js with one open stream for each connection, opened by the same clients
// with the same requests. Both measure the growth of resident memory between a fifth of the subscribers and
// all of them, so the memory of the program itself does not count.
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { memoryOf, startFloor, type Listening } from '../testbed/node-program.js';
import { startServer } from '../testbed/server.js';
import { Subscribers, type SubscriberTransport } from '../testbed/subscribers.js';

export const subscriberMemory: Figure = {
  id: 'subscriber-memory',
  title: 'Memory of an idle subscriber',
  about:
    "10,000 on one node, each on its own connection, over a WebSocket, and over gRPC against Node's bare HTTP/2",

  async measure(testbed, { rounds }) {
    const name = 'memory of an idle subscriber';
    const overHttp2 = { unit: 'KiB', floor: "Node's HTTP/2 session, one stream" };
    const rows = {
      websocket: new Row({ name: `${name}, WebSocket`, unit: 'KiB', aims: [{ of: 'median', atMost: 12 }] }),
      exchange: new Row({ name: `${name}, gRPC exchange`, ...overHttp2, aims: [] }),
      stream: new Row({ name, ...overHttp2, aims: [{ of: 'median', atMost: 1.3 }] }),
    };
    const { data, tokens } = await testbed.folderOfPeople(testbed.sizes.subscribers);
    const told = ({ heapUsed, external }: Growth) =>
      `${heapUsed.toFixed(1)} KiB of JavaScript objects, ${external.toFixed(1)} KiB bound to them`;
    for (let round = 0; round < rounds; round += 1) {
      const bare = await grown(await startFloor('http2'), tokens);
      for (const transport of ['websocket', 'exchange', 'stream'] as const) {
        const server = await startServer({ data });
        const address = transport === 'websocket' ? new URL(server.webAddress).host : server.address;
        const ours = await grown({ ...server, address }, tokens, transport);
        rows[transport].add(ours.rss, bare.rss);
        if (round === 0) rows[transport].note('of it, first round', told(ours));
      }
      if (round === 0) rows.stream.note('of the floor, first round', told(bare));
    }
    rows.stream.note('grpc-js alone, KiB', (await grown(await startFloor('grpc'), tokens)).rss);
    rows.websocket.note(
      'ws alone, KiB',
      (await grown(await startFloor('websocket'), tokens, 'websocket')).rss,
    );
    return Object.values(rows);
  },
};

/** Growth in KiB for each subscriber, between a fifth of them and all. */
type Growth = Readonly<Record<'rss' | 'heapUsed' | 'external', number>>;

/** Measures the growth, then stops the server. */
async function grown(
  { address, program, stop }: Listening,
  tokens: readonly string[],
  transport?: SubscriberTransport,
): Promise<Growth> {
  const subscribers = new Subscribers(address, transport);
  const some = Math.floor(tokens.length / 5);
  try {
    await subscribers.open(tokens.slice(0, some));
    const before = await memoryOf(program);
    await subscribers.open(tokens.slice(some));
    const after = await memoryOf(program);
    await subscribers.requireAll();
    const each = (part: keyof Growth) => (after[part] - before[part]) / (tokens.length - some) / 1_024;
    return { rss: each('rss'), heapUsed: each('heapUsed'), external: each('external') };
  } finally {
    await subscribers.close();
    await stop();
  }
}
