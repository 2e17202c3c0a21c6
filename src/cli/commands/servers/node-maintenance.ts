import type { Client } from '@connectrpc/connect';
import { Option, type Command } from 'commander';
import {
  MaintenanceService,
  type MaintenanceWindow,
} from '../../../api/holdfast/internal/v1/maintenance_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import { duration } from '../../arguments/duration.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import type { Output } from '../../output/output.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import { withOperatorService } from '../../session/operator-service.js';

type MaintenanceClient = Client<typeof MaintenanceService>;
type MaintenanceOptions = ServerOptions & { readonly for?: number; readonly end?: boolean };

const timeoutMs = 15_000;

export function addMaintenanceCommand(node: Command): void {
  withServerOptions(node.command('maintenance'))
    .description("silence a node's alerts during planned work, or list the nodes under maintenance")
    .argument('[node]', "the node's ID (default: the one on this machine)")
    .option('--for <time>', 'how long the work takes, such as 30m or 2h; at most 24h', duration)
    .addOption(new Option('--end', 'end the maintenance now').conflicts('for'))
    .addHelpText(
      'after',
      examples(
        'holdfast node maintenance --for 30m',
        'holdfast node maintenance beta --for 2h',
        'holdfast node maintenance beta --end',
        'holdfast node maintenance',
      ),
    )
    .action(
      act<MaintenanceOptions>(async ({ options: global, output }, [nodeId = ''], options) => {
        const milliseconds = options.end ? 0 : options.for;
        if (milliseconds === undefined && nodeId !== '')
          throw new CliError(exitStatus.usage, 'Add a duration, such as --for 30m, or add --end.');
        await withOperatorService(MaintenanceService, { ...options, ...global }, async (client) =>
          milliseconds === undefined ? list(client, output) : set(client, output, nodeId, milliseconds),
        );
      }),
    );
}

export function maintenanceLine(nodeId: string, endTime: number): string {
  return `Maintenance: ${printable(nodeId)} until ${localTime(endTime)}.`;
}

async function set(client: MaintenanceClient, output: Output, nodeId: string, time: number): Promise<void> {
  const seconds = Math.min(time / 1_000, 2 ** 32 - 1);
  const { refusal, window } = await client.setMaintenance({ nodeId, seconds }, { timeoutMs });
  if (!window) throw new CliError(exitStatus.refused, refusal);
  if (window.endTime === 0) {
    output.print(`${printable(window.nodeId)} is not under maintenance now.`, windowJson(window));
    return;
  }
  output.print(maintenanceLine(window.nodeId, window.endTime), windowJson(window));
  output.note(
    "Until then, you won't be alerted if this node is down. Damaged data and other failures are still reported.",
  );
}

async function list(client: MaintenanceClient, output: Output): Promise<void> {
  const { windows } = await client.listMaintenance({}, { timeoutMs });
  const lines = windows.map(({ nodeId, endTime }) => maintenanceLine(nodeId, endTime));
  output.print(lines.join('\n') || 'No node is under maintenance.', { nodes: windows.map(windowJson) });
}

function windowJson({ nodeId, endTime }: MaintenanceWindow): object {
  return { node_id: nodeId, end_time: endTime === 0 ? null : iso(endTime) };
}
