// The rate of sends, relative to the rate of an empty method on the same server: a health check with the same
// credentials over the same connections. Each round measures the floor before and after the sends, so a
// machine that slows down affects both.
import { Client, credentials, type Metadata } from '@grpc/grpc-js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { call, join, messageTo, send } from '../testbed/api.js';
import { closedLoop } from '../testbed/rate.js';
import { startServer } from '../testbed/server.js';
import { turn } from '../testbed/turn.js';

/** Each call has its own connection, as if it came from another person. */
const inFlight = 64;
const people = 12;

export const sends: Figure = {
  id: 'sends',
  title: 'Sends on a server alone',
  about: `${inFlight} in flight, against an empty method of the same server`,

  async measure({ sizes: { seconds, warmUp } }, { rounds }) {
    const row = new Row({
      name: 'sends, standalone',
      unit: 'a second',
      floor: 'the same server, an empty method',
      aims: [{ of: 'median', atLeast: 0.8 }],
    });
    const server = await startServer();
    const own = { 'grpc.use_local_subchannel_pool': 1 };
    const insecure = credentials.createInsecure();
    const clients = Array.from({ length: inFlight }, () => new Client(server.address, insecure, own));
    try {
      const callers: Metadata[] = [];
      for (let i = 0; i < people; i += 1) callers.push(await join(turn(clients, 0), `person${i}`));
      const messages = Array.from({ length: inFlight }, (_, worker) => {
        const to = ((worker % people) + 1 + Math.floor(worker / people)) % people;
        return messageTo(`person${to}`);
      });
      const one = async (worker: number) => {
        await send(turn(clients, worker), turn(messages, worker), turn(callers, worker)).answer;
        return 1;
      };
      const nothing = Buffer.alloc(0);
      const empty = async (worker: number) => {
        await call(turn(clients, worker), '/grpc.health.v1.Health/Check', nothing, turn(callers, worker));
        return 1;
      };
      await closedLoop(inFlight, warmUp / 8, empty);
      await closedLoop(inFlight, warmUp / 8, one);
      const costs: number[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const before = await closedLoop(inFlight, seconds / 2, empty);
        const cpu = server.program.cpuTime();
        const sent = await closedLoop(inFlight, seconds, one);
        costs.push((1_000 * (server.program.cpuTime() - cpu)) / sent.done);
        const after = await closedLoop(inFlight, seconds / 2, empty);
        row.add(sent.rate, (before.rate + after.rate) / 2);
      }
      row.note('processor a send, on the server', `${Math.round(Math.min(...costs))} µs at least`);
      return [row];
    } finally {
      for (const client of clients) client.close();
      await server.stop();
    }
  },
};
