import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { BreakGlassClient, readinessOf } from '../../../client/rpc/break-glass-client.js';
import { table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

type Options = { readonly add?: readonly string[]; readonly remove?: readonly string[] };

const readinessTexts = {
  ready: 'ready',
  untested: 'passkey not tested',
  noPasskey: 'no passkey',
  ineligible:
    'not eligible: the account is disabled, not linked to an identity provider, or rejected by its provider',
} as const;

/** Adds `break-glass` to `admin`. */
export function addBreakGlassCommand(admin: Command): void {
  commandsOf(admin)(
    'break-glass',
    'manage emergency access, which lets chosen people sign in when the identity provider is down',
    'break-glass',
    'break-glass --add ann ben',
  )
    .option('--add <usernames...>', 'give these people emergency access')
    .option(
      '--remove <usernames...>',
      'remove emergency access from these people, and end their emergency sessions',
    )
    .action(
      administrate<Options>(async ({ client, session }, _, { add = [], remove = [] }) => {
        const calls = BreakGlassClient.of(client);
        for (const username of remove) await calls.set(username, false);
        for (const username of add) await calls.set(username, true);
        const { people } = await calls.list();
        const rows = people.map((one) => [printable(one.username), readinessTexts[readinessOf(one)]]);
        session.output.print(rows.length > 0 ? table(rows) : 'No one has emergency access.', {
          people: people.map(({ username, hasPasskey, passkeyTested, eligible }) => ({
            username,
            has_passkey: hasPasskey,
            passkey_tested: passkeyTested,
            eligible,
          })),
        });
      }),
    );
}
