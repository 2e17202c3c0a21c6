import { once } from 'node:events';
import { isIP, type AddressInfo, type Server } from 'node:net';
import { create } from '@bufbuild/protobuf';
import { pino } from 'pino';
import { expect, onTestFinished } from 'vitest';
import {
  ConditionSchema,
  GetStatusResponseSchema,
  NodeHealth,
  NodeRole,
  NodeSchema,
  type GetStatusResponse,
} from '../../../src/api/holdfast/v1/cluster_pb.js';
import { readConfig, type Config } from '../../../src/config/config.js';
import { Conditions, decodeCondition } from '../../../src/node/conditions/conditions.js';
import { nodeConditions } from '../../../src/node/conditions/node-conditions.js';
import { clusterConditions } from '../../../src/node/status/cluster-conditions.js';
import type { CheckContext } from '../../../src/operations/doctor/check-context.js';
import { withConditions } from '../../../src/operations/doctor/condition-findings.js';
import type { Finding } from '../../../src/operations/doctor/finding.js';
import { Unavailable } from '../../../src/operations/doctor/probes/attempt.js';
import { Network, type Endpoint, type Handshake } from '../../../src/operations/doctor/probes/network.js';
import type { RaftResponse } from '../../../src/operations/doctor/probes/raft-ports.js';
import type { StoredFacts } from '../../../src/operations/doctor/probes/stored-facts.js';
import { temporaryFolder } from '../temporary-folder.js';

const openPorts = new Set<number>();

/** Knows only the given names, and connects only to the servers of `listen`. */
export class TestNetwork extends Network {
  constructor(
    private readonly names: Readonly<Record<string, string[]>> = {},
    timeout = 30_000,
  ) {
    super(timeout);
  }

  override async resolve(name: string): Promise<string[] | Unavailable> {
    return Promise.resolve(isIP(name) ? [name] : (this.names[name] ?? new Unavailable('no such name')));
  }

  override async connect(endpoint: Endpoint): Promise<Handshake | Unavailable> {
    return openPorts.has(endpoint.port) ? super.connect(endpoint) : new Unavailable('connection refused');
  }
}

export async function listen(server: Server): Promise<number> {
  server.on('connection', (socket) => socket.on('error', () => undefined));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  openPorts.add(port);
  onTestFinished(() => {
    openPorts.delete(port);
    server.close();
  });
  return port;
}

export const record = { nodeId: 'a', peers: {}, clusterId: 'c1' };
export const cluster = { nodeId: 'a', peers: {}, raftHost: undefined, etcdProgram: undefined, quotaBytes: 0 };

/** The healthy nodes a and b, with changes to b. */
export async function statusWith(b: object = {}, rest: object = {}): Promise<GetStatusResponse> {
  const node = (id: string, other: string) =>
    create(NodeSchema, {
      id,
      health: NodeHealth.HEALTHY,
      settingsComparedWith: [other],
      roundTrips: [{ nodeId: other }],
    });
  const nodes = [node('a', 'b'), { ...node('b', 'a'), ...b }];
  const raftProbes = [{ nodeId: 'b', reachable: true }];
  return Promise.resolve(create(GetStatusResponseSchema, { nodeId: 'a', nodes, raftProbes, ...rest }));
}

/** Lists the conditions that a server derives from the nodes' statuses, unless the test has listed some. */
function withList(status: GetStatusResponse, config: Config): GetStatusResponse {
  if (status.conditions.length > 0) return status;
  const { nodeId, nodes } = status;
  const members = nodes.map((node) => {
    const { id, site, role, health, diverged } = node;
    const isSilent = health === NodeHealth.UNREACHABLE;
    const learner = role === NodeRole.LEARNER;
    return {
      id,
      site,
      status: isSilent ? undefined : node,
      isSilent,
      learner,
      diverged: isSilent && diverged,
    };
  });
  const view = { nodeId, members, underRepair: [], isRepairBlocked: false, hasJoined: true };
  const reported = nodes.flatMap(({ id, conditions }) => conditions.map((one) => decodeCondition(id, one)));
  const derived = [
    ...reported,
    ...nodes.flatMap(nodeConditions),
    ...(config.cluster ? clusterConditions(view) : []),
  ];
  const conditions = new Conditions(pino({ enabled: false }), () => derived).encode();
  return { ...status, conditions: conditions.map((one) => create(ConditionSchema, one)) };
}

export async function raftWith(b: Partial<RaftResponse> = {}): CheckContext['raft'] {
  const versions = { etcdserver: '3.5.37', etcdcluster: '3.5.0' };
  return Promise.resolve(new Map([['b', { versions, clusterId: 'c1', clockOffset: 0, ...b }]]));
}

export async function storedWith(facts: Partial<StoredFacts> = {}): Promise<StoredFacts> {
  return Promise.resolve({ lastBackup: undefined, pushOrigins: [], nodes: new Map(), ...facts });
}

export type Changes = Partial<Omit<CheckContext, 'config'>> & { readonly config?: Partial<Config> };

/** Runs a check on node a. Returns the codes of all findings but the good ones. `name`: of the check, to add its conditions. */
export async function codesOf(
  check: (context: CheckContext) => Promise<Finding[]>,
  changes: Changes = {},
  name = '',
): Promise<string[]> {
  const folder = await temporaryFolder();
  const context: CheckContext = {
    folder,
    record,
    self: undefined,
    others: [],
    path: undefined,
    now: Date.now(),
    status: statusWith(),
    stored: storedWith(),
    raft: raftWith(),
    network: new TestNetwork(),
    disk: { freeBytes: async () => Promise.resolve(2 ** 40), syncLatency: async () => Promise.resolve(1) },
    ...changes,
    config: {
      ...readConfig(undefined, {}),
      host: '127.0.0.1',
      port: 0,
      webPort: 0,
      serverData: folder,
      cluster,
      ...changes.config,
    },
  };
  const status = context.status.then((known) =>
    known instanceof Unavailable ? known : withList(known, context.config),
  );
  const findings = await withConditions(name, await check(context), { status });
  expect(findings).not.toEqual([]);
  return findings.filter(({ level }) => level !== 'ok').map(({ code }) => code);
}
