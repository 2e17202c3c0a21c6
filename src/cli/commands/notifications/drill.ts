import type { Command } from 'commander';
import { DrillClient } from '../../../client/rpc/drill-client.js';
import { act, examples } from '../../session/command.js';

export function addDrillCommand(program: Command): void {
  program
    .command('drill')
    .description('answer a drill, and renew this login')
    .addHelpText('after', examples('holdfast drill'))
    .action(
      act(async (session) => {
        const answered = await DrillClient.of((await session.loggedIn()).client).answer();
        session.output.print(answered ? 'You have answered the drill.' : 'No drill is open for you.', {
          answered,
        });
      }),
    );
}
