// From an alert's request to the push service's: against the last release, behind invitations, and without a way out.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { BedNetwork } from '../../harness/bed/bed-network.js';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { PushService } from '../../harness/push-service.js';
import { chooseCases, type Figure } from '../figure.js';
import { Row, limits } from '../report/row.js';
import { median } from '../report/statistics.js';
import { root } from '../root.js';
import { AlertChannels } from '../testbed/alert-channels.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { leaderOf } from '../testbed/faulty-cluster.js';
import { releaseWithoutChecksums, releasedProgram } from '../testbed/release.js';
import { measured, startServer } from '../testbed/server.js';
import { turn } from '../testbed/turn.js';

const push = { allowed_addresses: ['127.0.0.1'] };
const alertsPerRound = 12;
/** Milliseconds between two alerts, so that each finds the server idle. */
const pause = 250;

type Run = { readonly service: PushService; readonly rounds: number; readonly closers: (() => unknown)[] };

const allCases = [
  { name: 'single', measure: async (run: Run) => againstRelease(run, 'a single server', startSingle) },
  { name: 'cluster', measure: async (run: Run) => againstRelease(run, 'five nodes', startCluster) },
  { name: 'invitations', measure: behindInvitations },
  { name: 'no-way-out', measure: withoutWayOut },
];

export const pageLatency: Figure = {
  id: 'page-latency',
  title: 'From an alert to the provider',
  about: 'against the last release, behind 1,000 invitations, and when two nodes have no way out',
  onlyWhenNamed: true,

  async measure(_, { rounds, cases, report }) {
    for (const { measure } of chooseCases(allCases, cases)) {
      const service = new PushService({ checksTokens: false });
      const closers: Run['closers'] = [() => service.close()];
      try {
        await service.open();
        report(await measure({ service, rounds, closers }));
      } finally {
        for (const close of closers.reverse()) await close();
      }
    }
    return [];
  },
};

async function againstRelease(
  run: Run,
  name: string,
  start: (run: Run, program: string) => Promise<AlertChannels>,
): Promise<Row> {
  const floor = `version ${releaseWithoutChecksums.version}`;
  const row = new Row({ name, unit: 'ms', floor, aims: limits('atMost', 1.25, 0.5) });
  const sides = [
    await start(run, measured.program),
    await start(run, releasedProgram(root, releaseWithoutChecksums)),
  ];
  for (const [own, released] of await alternate(sides, run.rounds)) row.add(own, released);
  return row;
}

async function behindInvitations(run: Run): Promise<Row> {
  const name = 'behind 1,000 invitations and a hanging mail server: later than alone';
  const row = new Row({ name, unit: 'ms', aims: limits('atMost', 1_000) });
  let connections = 0;
  const silent = createServer((socket) => {
    connections += 1;
    socket.on('error', () => undefined).unref();
  }).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  run.closers.push(() => silent.close());
  const { port } = silent.address() as AddressInfo;
  const mail = {
    host: '127.0.0.1',
    port,
    tls: 'none',
    from: 'chat@example.org',
    page: 'https://chat.example.org',
  };
  const server = await startServer({ push, search: false, mail });
  run.closers.push(server.stop);
  const busy = await open(run, server).start();
  await promisify(execFile)(process.execPath, [
    measured.program,
    'admin',
    'role',
    'ann',
    'owner',
    '--config',
    server.configPath,
  ]);
  const alone = await startSingle(run, measured.program);
  await busy.invite(1_000);
  await eventually('an invitation hangs', () => connections > 0);
  for (const [behind, usual] of await alternate([busy, alone], run.rounds)) {
    row.add(behind - usual);
    row.note('alone, last round', `${usual.toFixed(0)} ms`);
  }
  return row;
}

/** The push service is on a host of its own. The packets of the leader and one more node to it are dropped. */
async function withoutWayOut(run: Run): Promise<Row> {
  const row = new Row({
    name: 'the leader and one more of five nodes have no way out',
    unit: 's',
    aims: limits('atMost', 30, 5),
  });
  const cluster = await MeasuredCluster.start(
    5,
    { delay: 0, env: { HOLDFAST_LOG: 'info' }, onLog: () => undefined },
    { limits: noLimits, search: false, push: { allowed_addresses: ['10.0.0.0/8'] } },
  );
  run.closers.push(async () => cluster.close());
  if (!(cluster.network instanceof BedNetwork)) throw new Error('the cluster is not on a test bed');
  const { bed } = cluster.network;
  const provider = await bed.addHost('provider', { realClock: true });
  await provider.reach(run.service.server);
  const relay = `const net = require('node:net');
    net.createServer((a) => a.on('error', () => {}).pipe(net.connect(${new URL(run.service.url).port}).on('error', () => {})).pipe(a))
      .listen(80, () => console.log('listening'))`;
  await (await provider.launch([process.execPath, '-e', relay])).printed(/listening/);
  await untilSchema(cluster);
  const leader = await leaderOf(cluster);
  const others = cluster.others(leader);
  const channels = await open(run, turn(others, 1)).start(`http://${provider.address}`);
  for (const { host } of [cluster.node(leader), turn(others, 0)]) await bed.cut(host, provider);
  for (let round = 0; round < run.rounds; round += 1) {
    row.add((await channels.fire()) / 1_000);
    // The server closes its idle connection meanwhile.
    await sleep(7_000);
  }
  if ((await leaderOf(cluster)) !== leader) throw new Error('the leader has changed');
  return row;
}

async function startSingle(run: Run, program: string): Promise<AlertChannels> {
  const server = await startServer({ program, push, search: false });
  run.closers.push(server.stop);
  return open(run, server).start();
}

/** The alerts arrive at a follower. */
async function startCluster(run: Run, program: string): Promise<AlertChannels> {
  const cluster = await MeasuredCluster.start(
    5,
    undefined,
    { limits: noLimits, search: false, push },
    program,
  );
  run.closers.push(async () => cluster.close());
  await sleep(10_000);
  return open(run, turn(cluster.others(await leaderOf(cluster)), 0)).start();
}

async function untilSchema({ nodes }: MeasuredCluster): Promise<void> {
  await eventually('the cluster has its schema', () =>
    nodes.some(({ log }) => log.includes('data has a newer schema now')),
  );
}

function open(
  { service, closers }: Run,
  entry: ConstructorParameters<typeof AlertChannels>[0],
): AlertChannels {
  const channels = new AlertChannels(entry, service);
  closers.push(() => channels.close());
  return channels;
}

/** The medians of both sides in each round, after one round that isn't measured. */
async function alternate(sides: readonly AlertChannels[], rounds: number): Promise<[number, number][]> {
  const medians: [number, number][] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const times: [number[], number[]] = [[], []];
    for (let i = 0; i < 2 * alertsPerRound; i += 1) {
      turn(times, i).push(await turn(sides, i).fire());
      await sleep(pause);
    }
    medians.push([median(times[0]), median(times[1])]);
  }
  return medians.slice(1);
}
