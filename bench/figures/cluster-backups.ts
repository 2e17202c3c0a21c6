import type { Figure } from '../figure.js';
import { BackedUpService } from '../testbed/backed-up-service.js';
import { backUpBesideSends, backups, megabyte, rowWithAim } from './backups.js';

export const clusterBackups: Figure = {
  ...backups,
  id: 'cluster-backups',
  title: 'Scheduled backups on five nodes',

  async measure({ sizes }, { rounds }) {
    const sends = rowWithAim('a send during a backup, five nodes', 'ms', 'before and after', 1.3);
    await BackedUpService.with(5, sizes.many, async (service) => {
      for (let round = 0; round < rounds; round += 1) {
        // At full scale a minute, so that the baseline has etcd's compactions too.
        const { memory } = await backUpBesideSends(service, sizes, sends, sizes.seconds * 15_000);
        sends.note('peak memory of the backup, MB', memory / megabyte);
        service.emptyTarget();
      }
    });
    return [sends];
  },
};
