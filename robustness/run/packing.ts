import { eventually } from '../../harness/deadline.js';
import { ClusterService } from '../../src/api/holdfast/v1/cluster_pb.js';
import { Archivist, keptMessages } from '../clients/archivist.js';
import type { Caller, Login } from '../clients/caller.js';
import type { Connections } from '../clients/connections.js';
import type { NodeConnection } from '../clients/node-connection.js';
import type { Random } from '../random.js';
import { readEverything } from './final-reads.js';
import { createPeople, logInAll } from './people.js';

/**
 * Every conversation of 16 messages has a pack, and replaced files are deleted within a round. With rests, a pass over all
 * conversations would take longer than a leader lasts here.
 */
export const eagerPacking = {
  keep_messages: keptMessages,
  interval_seconds: 1,
  keep_replaced_hours: 0.01,
  rest_ratio: 0,
};

/**
 * Two people with a long conversation, most of which is packed. Call this before other clients start: they slow packing down,
 * and disable accounts that its reads expect in the list.
 */
export async function preparePacking(caller: Caller, connections: Connections, random: Random) {
  const logins = await logInAll(caller, await createPeople(caller, 'k', 2));
  const [[, login] = [], [to] = []] = logins;
  const connection = connections.pick(0);
  if (!login || to === undefined) throw new Error('nobody can write a long conversation');
  const archivist = new Archivist(caller, login, to, connections.nodeCount, random);
  const readAll = async () => readEverything(caller, new Map([[to, login]]), connections.nodeCount);
  await archivist.begin();
  // So that the first fault meets packs, however slow the machine is.
  await whenPacked(connection, login, 16);
  // The round goes on if a node fails at this, because the checker judges such nodes during faults and at the end.
  await readAll().catch(() => undefined);
  const stop = new AbortController();
  let running: Promise<unknown> | undefined;
  return {
    start(slowdown: number): void {
      // Two, because a call to a node with a fault takes long.
      running = Promise.all([archivist.run(stop.signal, slowdown), archivist.run(stop.signal, slowdown)]);
    },
    async end(): Promise<void> {
      stop.abort();
      await running;
    },
    plant: async () => archivist.plant(),
    /** Reads the conversation through every node. */
    read: readAll,
    /** The number of all packed messages. */
    count: async () => whenPacked(connection, login, 1),
  };
}

/** Returns the number of packed messages once it is at least `least`. */
async function whenPacked(connection: NodeConnection, { token }: Login, least: number): Promise<number> {
  let packed = 0;
  const look = async () => {
    const options = { token, deadline: 5_000 };
    const status = await connection.call(ClusterService.method.getStatus, {}, options).catch(() => undefined);
    packed = Number(status?.packs?.messages ?? 0n);
    return packed >= least;
  };
  await eventually('messages are packed', look, 120_000, 200);
  return packed;
}
