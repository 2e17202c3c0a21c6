import { Option, type Command } from 'commander';
import { LeadershipService } from '../../../api/holdfast/internal/v1/leadership_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import { duration } from '../../arguments/duration.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import { withOperatorService } from '../../session/operator-service.js';

type StepDownOptions = ServerOptions & { readonly for: number; readonly end?: boolean };

const timeoutMs = 30_000;

export function addStepDownCommand(node: Command): void {
  withServerOptions(node.command('step-down'))
    .description('move leadership away from a node, and keep that node from leading for a while')
    .argument('[node]', "the node's ID (default: the one on this machine)")
    .addOption(
      new Option('--for <time>', 'how long it should not lead; at most 24h')
        .argParser(duration)
        .default(3_600_000, '1h'),
    )
    .addOption(new Option('--end', 'let the node lead again').conflicts('for'))
    .addHelpText(
      'after',
      examples(
        'holdfast node step-down',
        'holdfast node step-down beta --for 8h',
        'holdfast node step-down beta --end',
      ),
    )
    .action(
      act<StepDownOptions>(async (session, [target = ''], options) => {
        const seconds = options.end ? 0 : Math.min(options.for / 1_000, 2 ** 32 - 1);
        const endTime = Date.now() + seconds * 1_000;
        const { refusal, nodeId, wasLeader, leaderId } = await withOperatorService(
          LeadershipService,
          { ...options, ...session.options },
          async (client) => client.stepDown({ nodeId: target, seconds }, { timeoutMs }),
        );
        if (refusal !== '') throw new CliError(exitStatus.refused, refusal);
        const name = printable(nodeId);
        const leader = leaderId === '' ? '' : ` The leader is ${printable(leaderId)}.`;
        const state = `${name} ${wasLeader ? 'has stepped down' : "wasn't the leader"}.${leader}`;
        const outlook = `${name} won't lead until ${localTime(endTime)}, unless it restarts or no other node can lead.`;
        session.output.print(options.end ? `${name} can be elected leader again.` : `${state}\n${outlook}`, {
          node_id: nodeId,
          was_leader: wasLeader,
          leader_id: leaderId || null,
          end_time: options.end ? null : iso(endTime),
        });
      }),
    );
}
