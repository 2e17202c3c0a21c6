// How long a storm of alerts takes: against the last release, and at ten times the size.
import { PushService } from '../../harness/push-service.js';
import type { Figure } from '../figure.js';
import { Row, limits } from '../report/row.js';
import { root } from '../root.js';
import { AlertChannels } from '../testbed/alert-channels.js';
import { releaseWithoutChecksums, releasedProgram } from '../testbed/release.js';
import { measured, startServer } from '../testbed/server.js';
import { median } from '../report/statistics.js';

export const alertStorms: Figure = {
  id: 'alert-storms',
  title: 'A storm of alerts',
  about: 'over four tokens, against the last release and at ten times the size',
  onlyWhenNamed: true,

  async measure(_, { rounds }) {
    const floor = `version ${releaseWithoutChecksums.version}`;
    const small = new Row({ name: '1,000 alerts', unit: 's', floor, aims: limits('atMost', 1.25) });
    const large = new Row({
      name: '10,000 alerts',
      unit: 's',
      floor: '1,000 alerts',
      aims: limits('atMost', 15),
    });
    const released = releasedProgram(root, releaseWithoutChecksums);
    // Each version goes first in every other round.
    const times: number[] = [];
    for (let round = 0; round < 2 * rounds; round += 1) {
      const before = round % 2 === 0 ? await secondsOf(released, 1_000) : undefined;
      const own = await secondsOf(measured.program, 1_000);
      small.add(own, before ?? (await secondsOf(released, 1_000)));
      times.push(own);
    }
    for (let round = 0; round < rounds; round += 1)
      large.add(await secondsOf(measured.program, 10_000), median(times));
    return [small, large];
  },
};

/** Each storm meets a new server, so that no token has used any of its rate limit. */
async function secondsOf(program: string, count: number): Promise<number> {
  const service = new PushService({ checksTokens: false });
  await service.open();
  const server = await startServer({ program, push: { allowed_addresses: ['127.0.0.1'] }, search: false });
  const channels = new AlertChannels(server, service);
  try {
    await channels.start();
    return (await channels.storm(count)) / 1_000;
  } finally {
    channels.close();
    await server.stop();
    service.close();
  }
}
