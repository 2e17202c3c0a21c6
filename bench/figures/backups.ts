import { setTimeout as sleep } from 'node:timers/promises';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median, quantile } from '../report/statistics.js';
import { BackedUpService, type MeasuredBackup } from '../testbed/backed-up-service.js';
import type { Testbed } from '../testbed/testbed.js';

/** Milliseconds between the starts of two sends. */
const sendInterval = 20;
/** Keeps an overloaded machine from piling up retries without end. */
const maxInFlight = 25;
export const megabyte = 1_000_000;

export const backups: Figure = {
  id: 'backups',
  title: 'Scheduled backups',
  about: 'of messages and 1 kB of files for each, encrypted, into a folder on the same disk',
  onlyWhenNamed: true,

  async measure({ sizes }, { rounds }) {
    const bytes = rowWithAim('a second backup after 1 % more', 'MB', 'the first', 0.1);
    const memory = rowWithAim('peak memory of a backup', 'MB', 'a tenth of the data', 1.5);
    const single = rowWithAim('a send during a backup, single server', 'ms', 'before and after', 1.3);
    for (let round = 0; round < rounds; round += 1) {
      const tenth = await BackedUpService.with(1, sizes.many / 10, async (service) => service.backUp());
      await BackedUpService.with(1, sizes.many, async (service) => {
        const first = await backUpBesideSends(service, sizes, single);
        memory.add(first.memory / megabyte, tenth.memory / megabyte);
        await service.addOnePercent();
        const second = await service.backUp();
        bytes.add(second.bytes / megabyte, first.bytes / megabyte);
        bytes.note('seconds', second.seconds);
        memory.note('the second backup, MB', second.memory / megabyte);
      });
    }
    return [bytes, memory, single];
  },
};

export function rowWithAim(name: string, unit: string, floor: string, atMost: number): Row {
  return new Row({ name, unit, floor, aims: [{ of: 'median', atMost }] });
}

/** `baseline`: milliseconds of sends before the backup, and again after it. */
export async function backUpBesideSends(
  service: BackedUpService,
  { seconds, warmUp }: Testbed['sizes'],
  row: Row,
  baseline: number = seconds * 1_500,
): Promise<MeasuredBackup> {
  await service.sendMany(warmUp * 200);
  const before = await timeSends(service, sleep(baseline));
  const backup = service.backUp();
  const during = await timeSends(service, backup);
  const after = await timeSends(service, sleep(baseline));
  row.add(median(during), median([...before, ...after]));
  row.note('before, ms', median(before));
  row.note('after, ms', median(after));
  row.note('p99 meanwhile, ms', quantile(during, 0.99));
  row.note('p99 before and after, ms', quantile([...before, ...after], 0.99));
  row.note('seconds of the backup', (await backup).seconds);
  return backup;
}

/** Sends at a fixed rate, so that a stall counts for every send that it delays. */
async function timeSends(service: BackedUpService, until: Promise<unknown>): Promise<number[]> {
  const sends: Promise<number>[] = [];
  let finished = 0;
  const timer = setInterval(() => {
    if (sends.length - finished >= maxInFlight) return;
    const began = performance.now();
    const send = service.send().then(() => performance.now() - began);
    // Thrown below.
    send.then(() => (finished += 1)).catch(() => undefined);
    sends.push(send);
  }, sendInterval);
  await until.finally(() => clearInterval(timer));
  return Promise.all(sends);
}
