import { fileURLToPath } from 'node:url';
import { Bed } from '../../harness/bed/bed.js';
import { Program } from '../../harness/program.js';
import { showLog, stopProgram } from './node-program.js';

/** A way to a server that is far from this program. Its methods take and return ports; the returned ones are on 127.0.0.1. */
export interface DelayedPath {
  /** The address on which the server has to listen, and the command that runs it. */
  readonly host: string;
  readonly wrapper: readonly string[];
  direct(port: number): Promise<number>;
  delayed(port: number): Promise<number>;
  close(): Promise<void>;
}

/** Delays packets on the test bed, so TCP has its slow start and its own window. */
export async function packetPath(roundTrip: number): Promise<DelayedPath> {
  const bed = await Bed.start();
  const server = await bed.addHost('server', { realClock: true });
  await bed.delayBetween([[bed.client], [server]], roundTrip / 2);
  return {
    host: server.address,
    wrapper: server.wrapper,
    direct: async (port) => server.forward(server.address, port),
    delayed: async (port) => bed.expose(server, port),
    close: async () => bed.close(),
  };
}

/** Delays bytes in a relay, which takes a whole file from HTTP/1.1 in the first round trip. */
export function relayPath(roundTrip: number): Promise<DelayedPath> {
  const relays: Program[] = [];
  return Promise.resolve({
    host: '127.0.0.1',
    wrapper: [],
    direct: (port) => Promise.resolve(port),
    async delayed(port) {
      const name = fileURLToPath(new URL('delay-program.js', import.meta.url));
      const command = [process.execPath, name, `${port}`, `${roundTrip / 2}`];
      const relay = new Program({ name, command, env: process.env, listens: true, onLog: showLog });
      relays.push(relay);
      await relay.launch();
      return Number((await relay.printed(/listens on \S+:(\d+)/))[1]);
    },
    async close() {
      for (const relay of relays) await stopProgram(relay);
    },
  });
}
