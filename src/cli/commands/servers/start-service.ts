import { setTimeout as sleep } from 'node:timers/promises';
import { AdminClient } from '../../../client/rpc/admin-client.js';
import type { NodeSetup } from '../../../operations/setup/node-setup.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { openSocket } from '../../session/admin-session.js';

/** Milliseconds. */
const interval = 500;
const timeout = 600_000;

type InstalledNode = Pick<NodeSetup, 'configPath' | 'isRunning'> & {
  readonly options: Pick<NodeSetup['options'], 'service' | 'note'>;
};

/** Starts the installed service, if there is one, and waits for it. Throws StartError or CliError. */
export async function startService(setup: InstalledNode, until: 'running' | 'serving'): Promise<void> {
  const { service, note } = setup.options;
  if (!service?.hasSystemd) return;
  note(`Starting the system service. To follow its progress, run "journalctl -fu ${service.name}" …`);
  await service.enable();
  await service.start();
  const end = performance.now() + timeout;
  while (!(await (until === 'running' ? setup.isRunning() : isServing(setup.configPath)))) {
    await service.assertRunning();
    if (performance.now() > end)
      throw new CliError(
        exitStatus.unreachable,
        `The system service is running but is not accepting requests yet. Check "journalctl -u ${service.name}", and run this command again later.`,
      );
    await sleep(interval);
  }
}

async function isServing(config: string): Promise<boolean> {
  try {
    const { client, close } = await openSocket({ config });
    try {
      await AdminClient.of(client).settings();
    } finally {
      await close();
    }
    return true;
  } catch {
    return false;
  }
}
