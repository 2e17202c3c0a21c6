import { setTimeout as sleep } from 'node:timers/promises';
import { Row, type Aim } from '../report/row.js';
import { number } from '../report/text.js';
import { cpuPer, startCpuMeter } from './usage.js';

/** Measures the CPU time of these nodes against that of their etcd members. */
export async function measureIdle(
  name: string,
  pids: readonly number[],
  seconds: number,
  aims: readonly Aim[] = [],
): Promise<Row> {
  const meter = startCpuMeter(pids);
  await sleep(1_000 * seconds);
  const spent = meter();
  const percent = 10 * seconds;
  const { holdfast, etcd } = cpuPer(spent, percent * pids.length);
  const row = new Row({
    name: `${name}: Holdfast's CPU per node`,
    unit: '% of a core',
    floor: 'its etcd',
    aims,
  });
  row.add(holdfast, etcd);
  const nodes = spent.map((one) => `${number(one.holdfast / percent)} / ${number(one.etcd / percent)}`);
  row.note('each node / its etcd', nodes.join(', '));
  return row;
}
