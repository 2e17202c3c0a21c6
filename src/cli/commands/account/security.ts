import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { SecurityClient, type Security } from '../../../client/rpc/security-client.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

/** Adds the commands for second factors to `account`. */
export function addSecurityCommands(account: Command): void {
  account
    .command('security')
    .description('show your two-factor authentication settings')
    .option('--forget-devices', 'make remembered devices use two-factor authentication again')
    .addHelpText('after', examples('holdfast account security'))
    .action(
      act<{ readonly forgetDevices?: boolean }>(async (session, _, { forgetDevices }) => {
        const { client } = await session.loggedIn();
        const calls = SecurityClient.of(client);
        if (forgetDevices) await calls.forgetDevices();
        const security = await calls.get();
        session.output.print(table(rowsOf(security)), securityJson(security));
        if (security.requiredTime !== undefined && !isOn(security)) {
          const how = session.output.commandLine('account codes');
          session.output.note(
            `This workspace requires two-factor authentication starting ${localTime(security.requiredTime)}. To set it up: ${how}`,
          );
        }
      }),
    );

  account
    .command('codes')
    .description('set up two-factor authentication with an authenticator app')
    .option('--remove', 'remove the authenticator app')
    .addHelpText('after', examples('holdfast account codes', 'holdfast account codes --remove'))
    .action(
      act<{ readonly remove?: boolean }>(async (session, _, { remove }) => {
        const { client } = await session.loggedIn();
        const calls = SecurityClient.of(client);
        if (remove) {
          await calls.removeCodes();
          session.output.print('Removed the authenticator app.', { codes: false });
          return;
        }
        const { showCodeSetup, showRecoveryCodes } = await import('../../session/second-factor.js');
        const setup = await calls.startCodes('');
        showCodeSetup(session.output, setup);
        const codes = await session.passwords.readKnown('Code from the app: ', async (code) =>
          calls.confirmCodes({ setup: setup.setup, code }),
        );
        session.output.note("The authenticator app is set up. You'll need a code from it to sign in.");
        if (codes.length > 0) showRecoveryCodes(session.output, codes);
      }),
    );

  account
    .command('recovery-codes')
    .description('create ten new recovery codes; the old ones stop working')
    .addHelpText('after', examples('holdfast account recovery-codes > codes.txt'))
    .action(
      act(async (session) => {
        const { client } = await session.loggedIn();
        const { showRecoveryCodes } = await import('../../session/second-factor.js');
        showRecoveryCodes(session.output, await SecurityClient.of(client).renewRecoveryCodes());
      }),
    );
}

function isOn({ codesTime, passkeys }: Security): boolean {
  return codesTime !== undefined || passkeys.length > 0;
}

function rowsOf({ codesTime, passkeys, recoveryCodes }: Security): readonly (readonly string[])[] {
  return [
    ['authenticator app', codesTime === undefined ? 'off' : `on since ${localTime(codesTime)}`],
    ...passkeys.map(({ name, domain }) => ['passkey', `${printable(name)}, for ${printable(domain)}`]),
    ['recovery codes', `${recoveryCodes} left`],
  ];
}

function securityJson({ codesTime, passkeys, recoveryCodes, requiredTime }: Security) {
  return {
    codes: codesTime !== undefined,
    passkeys: passkeys.map(({ id, name, domain, createTime, useTime }) => {
      return { id, name, domain, create_time: iso(createTime), use_time: iso(useTime) };
    }),
    recovery_codes_left: recoveryCodes,
    required_from: requiredTime === undefined ? null : iso(requiredTime),
  };
}
