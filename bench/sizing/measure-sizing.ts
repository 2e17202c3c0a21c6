// Bisects the number of people, then doubles the rates of the largest number that was carried, and halves them again.
import { heldMemory } from '../../harness/process-tree.js';
import { Row, type Aim } from '../report/row.js';
import { quantile } from '../report/statistics.js';
import { cpuTimes, type CpuTimes } from '../testbed/cpu-time.js';
import { PeakMemory } from '../testbed/peak-memory.js';
import { departmentSize, goal } from './mix.js';
import { OpenLoad } from './open-load.js';
import type { Member } from './organisation.js';
import { Tally, recoveredAfter } from './tally.js';

/** `folders`: the data folders of a cluster's nodes. */
export type Service = {
  readonly webAddresses: readonly string[];
  readonly pids: readonly number[];
  readonly folders: readonly string[];
};
/** `seconds`: of each step. */
export type Plan = { readonly steps: number; readonly seconds: number };

/** Seconds before a step counts. They let an earlier overload end. */
const leadIn = 3;

export async function measureSizing(
  members: readonly Member[],
  service: Service,
  plan: Plan,
): Promise<Row[]> {
  const load = new OpenLoad(members, service.webAddresses);
  try {
    const { people, notes, lost } = await search(load, members.length, service, plan);
    const name = `people with ${100 * goal.share} % delivered in ${goal.milliseconds} ms`;
    await load.resize(people);
    const twice = await overload(load, 2, service, plan);
    // The goal can fail long before the processors are full, and then twice the load shows no refusals.
    const more = twice.refused ? undefined : await overload(load, 4, service, plan);
    return [
      rowOf(name, 'people', people, notes),
      ...twice.rows,
      ...(more?.rows ?? []),
      rowOf(
        'acknowledged and not delivered to all',
        'messages',
        lost + twice.lost + (more?.lost ?? 0),
        {},
        0,
      ),
    ];
  } finally {
    await load.resize(0);
  }
}

async function search(load: OpenLoad, max: number, { pids }: Service, { steps, seconds }: Plan) {
  const notes: Record<string, string> = {};
  const whole = (people: number) => Math.ceil(people / departmentSize) * departmentSize;
  let [carried, failed] = [0, max];
  progress('warming up');
  await load.resize(whole(max / 4));
  await load.run(seconds, 1.5);
  let lost = await load.settle();
  for (let step = 0; step < steps || carried === 0; step += 1) {
    const people = whole((carried + failed) / 2);
    if (`${people} people` in notes) break;
    await load.resize(people);
    await load.run(leadIn);
    const before = cpuTimes(pids);
    const tallies = await load.run(seconds);
    const cores = coresUsed(before, cpuTimes(pids), seconds);
    lost += await load.settle();
    const tally = Tally.sum(tallies);
    const text = `${describeTally(tally, seconds)}; cores: ${cores}; ${mebibytes(pids.map(heldMemory))} MiB`;
    notes[`${people} people`] = text;
    progress(`${people} people: ${text}`);
    if (tally.carried) carried = people;
    else failed = people;
  }
  if (carried === 0) throw new Error(`not even ${failed} people were carried`);
  if (failed === max) notes['lower bound'] = 'the search ended at the size of the organisation';
  return { people: carried, notes, lost };
}

async function overload(load: OpenLoad, factor: number, { pids }: Service, { seconds }: Plan) {
  const name = `${factor} times the load`;
  progress(`${name}, and back`);
  await load.run(leadIn);
  const memories = pids.map((pid) => PeakMemory.watch(pid));
  const before = cpuTimes(pids);
  const during = await load.run(seconds, factor);
  const cores = coresUsed(before, cpuTimes(pids), seconds);
  const growth = mebibytes(memories.map((memory) => memory.end()));
  const after = await load.run(seconds);
  const lost = await load.settle();
  const all = Tally.sum(during);
  const half = Math.floor(seconds / 2);
  const recovery = recoveredAfter(after);
  const rows = [
    rowOf(`${name}: calls refused`, '%', (100 * all.refusals.length) / all.calls, {
      'whole step': `${describeTally(all, seconds)}; cores: ${cores}`,
      'second half': describeTally(Tally.sum(during.slice(-half)), half),
    }),
    ...percentileRow(`${name}: 99 % of refusals within`, all.refusals),
    ...percentileRow(`${name}: 99 % of accepted messages delivered within`, all.deliveries),
    rowOf(`${name}: growth of memory`, 'MiB', growth, {}),
    rowOf(
      `${name}: ${recovery === undefined ? 'not ' : ''}recovered after`,
      's',
      recovery ?? seconds,
      {
        '% in time, each second': after.map(({ timely }) => Math.floor(100 * timely)).join(' '),
        'refusals, each second': after.map(({ refusals }) => refusals.length).join(' '),
      },
      half,
    ),
  ];
  return { rows, lost, refused: all.refusals.length > 0 };
}

export function describeTally(tally: Tally, seconds: number): string {
  const { calls, sends, acknowledged, refusals, failures } = tally;
  const times = (values: readonly number[]) =>
    values.length === 0
      ? 'none'
      : `median ${quantile(values, 0.5).toFixed(0)}, p99 ${quantile(values, 0.99).toFixed(0)} ms`;
  return [
    `${(100 * tally.timely).toFixed(1)} % in time (${times(tally.deliveries)})`,
    `${Math.round(calls / seconds)} calls/s`,
    `${acknowledged} of ${sends} sends accepted`,
    ...(refusals.length > 0 ? [`${refusals.length} calls refused (${times(refusals)})`] : []),
    ...(failures.length > 0 ? [`${failures.length} failed (${[...new Set(failures)].join(', ')})`] : []),
    `generator's lag ${times(tally.lags)}`,
  ].join('; ');
}

function coresUsed(before: CpuTimes, after: CpuTimes, seconds: number): string {
  const of = (part: keyof CpuTimes) => ((after[part] - before[part]) / seconds / 1_000).toFixed(2);
  return `servers ${of('nodes')}, their child processes ${of('etcd')}, generator ${of('load')}`;
}

function percentileRow(name: string, times: readonly number[]): Row[] {
  return times.length === 0 ? [] : [rowOf(name, 'ms', quantile(times, 0.99), {})];
}

function rowOf(
  name: string,
  unit: string,
  value: number,
  notes: Record<string, string>,
  atMost?: number,
): Row {
  const aims: Aim[] = atMost === undefined ? [] : [{ of: 'worst', atMost }];
  const row = new Row({ name, unit, aims });
  row.add(value);
  for (const [about, text] of Object.entries(notes)) row.note(about, text);
  return row;
}

/** Of the node with most. */
function mebibytes(bytes: readonly number[]): number {
  return Math.round(Math.max(...bytes) / 2 ** 20);
}

export function progress(text: string): void {
  process.stderr.write(`${process.uptime().toFixed(0).padStart(5)} s  ${text}\n`);
}
