import { pino } from 'pino';
import { onTestFinished } from 'vitest';
import type { Chat } from '../../../src/features/create-chat.js';
import { machineClock } from '../../../src/node/clock/machine-clock.js';
import { ServiceClock } from '../../../src/node/clock/service-clock.js';
import { defaultLimits } from '../../../src/config/limits-config.js';
import { GrpcServer } from '../../../src/transport/grpc/grpc-server.js';
import type { Admission } from '../../../src/rpc/limits/admission.js';
import { RequestLimits } from '../../../src/rpc/limits/request-limits.js';
import { routes } from '../../../src/server/routes.js';
import { RequestLog } from '../../../src/rpc/request-log.js';
import { requireValidUtf8 } from '../../../src/rpc/strict-utf8.js';
import { startChat, type TestChat } from '../domain/test-chat.js';

const refuse = () => Promise.reject(new Error('these servers are no cluster'));
const noCluster = {
  status: refuse,
  node: refuse,
  ready: false,
  quotaBytes: 0,
  leaderChanges: 0,
  reports: { unindexedMessages: 0 },
  clock: new ServiceClock(machineClock(), true),
};

/** Serves the domain over gRPC until the test ends; returns HOST:PORT. `requestTimeout`: as of a cluster's node. */
export async function serveChat(
  chat: Chat,
  options: {
    readonly addresses?: readonly string[];
    readonly requestTimeout?: number;
    readonly admission?: Admission;
  } = {},
): Promise<string> {
  const { addresses: servers = [], requestTimeout, admission } = options;
  const limits = new RequestLimits(defaultLimits, Date.now);
  const base = {
    chat,
    cluster: noCluster,
    addresses: { servers, webServers: [] },
    limits,
    requestTimeout,
    admission,
    isLocal: () => true,
  };
  const server = new GrpcServer(routes, base, new RequestLog(pino({ level: 'silent' })));
  const address = `127.0.0.1:${await server.listen('127.0.0.1', 0)}`;
  onTestFinished(() => server.close(0));
  return address;
}

/** Servers on one store, as in a cluster; each a HOST:PORT for gRPC. They end with their test. */
export async function startNodes(count: number): Promise<readonly string[]> {
  requireValidUtf8();
  const addresses: string[] = [];
  // Never the same twice, so that what is ordered by time has one order.
  let time = 1_700_000_000_000;
  const clock = {
    get now() {
      return (time += 1);
    },
  };
  let first: TestChat | undefined;
  for (let i = 0; i < count; i += 1) {
    const node = await startChat(first ? { store: first.store, clock } : { clock });
    first ??= node;
    addresses.push(await serveChat(node.chat, { addresses }));
  }
  return addresses;
}
