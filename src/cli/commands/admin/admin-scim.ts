import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { ScimClient, type ScimOverview } from '../../../client/rpc/scim-client.js';
import { programName } from '../../../platform/text/program-name.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { localTime, table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

type TokenOptions = { readonly replace?: boolean; readonly revoke?: boolean };

/** Adds `scim`, `scim-token` and `scim-match` to `admin`. */
export function addScimCommands(admin: Command): void {
  const add = commandsOf(admin);
  add('scim', 'show whether SCIM provisioning works', 'scim').action(
    administrate(async ({ client, session }) => {
      const status = await ScimClient.of(client).status();
      const iso = (time: number) => (time === 0 ? null : new Date(time).toISOString());
      const { url, users, groups, error, spared, troubles } = status;
      session.output.print(describe(status), {
        url,
        users,
        groups,
        token_time: iso(status.tokenTime),
        request_time: iso(status.requestTime),
        error_time: iso(status.errorTime),
        error,
        spared,
        troubles,
      });
    }),
  );

  add(
    'scim-token',
    'create the token with which an identity provider provisions people and teams',
    'scim-token',
    'scim-token --replace',
  )
    .option('--replace', 'create a new token, which stops the current one from working')
    .option('--revoke', 'stop provisioning, and keep all accounts and teams')
    .action(
      administrate<TokenOptions>(async ({ client, session: { output } }, _, { replace, revoke }) => {
        if (replace && revoke) throw new CliError(exitStatus.usage, 'Use --replace or --revoke, not both.');
        const scim = ScimClient.of(client);
        if (revoke) {
          const revoked = await scim.revokeToken();
          output.print(revoked ? 'Revoked the SCIM token.' : 'There is no SCIM token.', { revoked });
          return;
        }
        if (!replace && (await scim.status()).tokenTime > 0)
          throw new CliError(
            exitStatus.refused,
            'There is already a SCIM token. To replace it, add --replace. Provisioning then stops until your identity provider has the new token.',
          );
        const { token, url } = await scim.createToken();
        output.note(
          `Give your identity provider the base URL ${printable(url)} and this token. It won't be shown again.`,
        );
        output.print(token, { token, url });
      }),
    );

  add(
    'scim-match',
    "choose the account for a person's userName at the identity provider: an existing one, or a free username",
    'scim-match ann.lee@example.org ann',
  )
    .argument('<user-name>', 'the userName at the identity provider')
    .argument('<username>', 'the username in Holdfast')
    .action(
      administrate(async ({ client, session }, [userName = '', username = '']) => {
        const existing = await ScimClient.of(client).match(userName, username);
        const account = `${existing ? 'the existing' : 'a new'} account ${printable(username)}`;
        session.output.print(`${printable(userName)} will get ${account} when the provider tries again.`, {
          existing,
        });
      }),
    );
}

function describe({
  url,
  tokenTime,
  requestTime,
  errorTime,
  error,
  users,
  groups,
  spared,
}: ScimOverview): string {
  const rows = [
    ['Base URL', url],
    [
      'Token',
      tokenTime > 0 ? `created ${localTime(tokenTime)}` : `none. Run: ${programName()} admin scim-token`,
    ],
    ['People', String(users)],
    ['Groups', String(groups)],
    ['Last request', requestTime > 0 ? localTime(requestTime) : 'never'],
    ['Last error', errorTime > 0 ? `${localTime(errorTime)}  ${error}` : 'none'],
    ...(spared.length > 0 ? [['Not deactivated', `${spared.join(', ')} (see docs/admin/scim.md)`]] : []),
  ];
  return table(rows.map((row) => row.map((cell) => printable(cell))));
}
