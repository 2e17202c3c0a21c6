import type { Command } from 'commander';
import { DrillClient } from '../../../client/rpc/drill-client.js';
import { act, examples } from '../../session/command.js';

export function addDrillCommand(program: Command): void {
  program
    .command('drill')
    .description('respond to a notification drill, and renew your session')
    .addHelpText('after', examples('holdfast drill'))
    .action(
      act(async (session) => {
        const answered = await DrillClient.of((await session.loggedIn()).client).answer();
        session.output.print(
          answered ? 'You responded to the drill.' : 'No drill is waiting for your response.',
          { answered },
        );
      }),
    );
}
