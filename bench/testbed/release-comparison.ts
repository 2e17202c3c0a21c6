// Sends of 64 subscribed people over each transport, relative to the released version with unary calls.
import { setTimeout as delay } from 'node:timers/promises';
import { Row } from '../report/row.js';
import type { Ports, Transport } from './connection.js';
import { cpuTimes, perMessage } from './cpu-time.js';
import { EverydayPeople } from './everyday-people.js';
import { closedLoop } from './rate.js';
import { release, releasedProgram } from './release.js';
import { measured } from './server.js';
import type { Testbed } from './testbed.js';

const people = 64;
const floor = `${release.version}, unary gRPC`;
/** Seconds after which a message is indexed. */
const indexDelay = 5;

type Service = {
  readonly nodes: readonly Ports[];
  readonly pids: readonly number[];
  close(): Promise<void>;
};

/** `aim`: for the ratio of the exchanges. `start` runs a program as a server or as nodes. */
export async function compareWithRelease(
  { warmUp }: Testbed['sizes'],
  rounds: number,
  aim: number,
  start: (program: string) => Promise<Service>,
): Promise<readonly Row[]> {
  const seconds = Math.min(warmUp, indexDelay);
  const opened: { close(): unknown }[] = [];
  const row = (name: string, atLeast: number) =>
    new Row({ name, unit: 'a second', floor, aims: [{ of: 'median', atLeast }] });
  const load = async (service: Service, transport: Transport) => {
    const all = await EverydayPeople.join(service.nodes, people, transport);
    opened.push(all);
    return {
      row: row(transport, transport === 'unary gRPC' ? 1 : aim),
      run: (time: number) => run(service, all, time),
    };
  };
  try {
    const released = await start(releasedProgram());
    opened.push(released);
    const current = await start(measured.program);
    opened.push(current);
    const baseline = await load(released, 'unary gRPC');
    const [unary, exchange] = [await load(current, 'unary gRPC'), await load(current, 'gRPC exchange')];
    const loads = [unary, exchange, await load(current, 'WebSocket')];

    const cold = row(`gRPC exchange, the first ${2 * seconds} s`, aim);
    const coldRate = (await exchange.run(2 * seconds)).rate;
    await settle(current, seconds);
    cold.add(coldRate, (await baseline.run(2 * seconds)).rate);
    await baseline.run(warmUp);
    await settle(released, seconds);
    for (const one of loads) await one.run(warmUp / loads.length);

    for (let round = 0; round < rounds; round += 1) {
      // Each side first runs unmeasured, until its search index is at work.
      await unary.run(seconds);
      const results = [];
      for (const one of loads) results.push({ ...one, ...(await one.run(seconds)) });
      const lag = await settle(current, seconds);
      await baseline.run(seconds);
      const base = await baseline.run(2 * seconds);
      const baseLag = await settle(released, seconds);
      cold.note(
        `seconds of indexing after round ${round + 1}`,
        `${lag}, and ${baseLag} for ${release.version}`,
      );
      for (const { row: of, rate, cost } of results) {
        of.add(rate, base.rate);
        of.note('µs of processor a message, last round', cost);
      }
      unary.row.note(`the same for ${release.version}`, base.cost);
    }
    return [...loads.map((one) => one.row), cold];
  } finally {
    for (const one of opened.reverse()) await one.close();
  }
}

/** The time includes the delivery of the last message. */
async function run({ pids }: Service, all: EverydayPeople, seconds: number) {
  const [before, begin] = [cpuTimes(pids), performance.now()];
  const { done } = await closedLoop(people, seconds, (sender) => all.send(sender, 1).then(() => 1));
  await all.delivered();
  const rate = (done * 1_000) / (performance.now() - begin);
  return { rate, cost: perMessage(before, cpuTimes(pids), done) };
}

/** Waits until indexing has ended, which would otherwise slow down the other side. Returns the seconds. */
async function settle({ pids }: Service, seconds: number): Promise<number> {
  await delay((seconds - 1) * 1_000);
  for (let waited = 0; waited < 120; waited += 1) {
    const before = cpuTimes(pids);
    await delay(1_000);
    const after = cpuTimes(pids);
    if (after.nodes + after.etcd - before.nodes - before.etcd < 50 + 20 * pids.length)
      return seconds - 1 + waited;
  }
  throw new Error('the servers stay busy without load');
}
