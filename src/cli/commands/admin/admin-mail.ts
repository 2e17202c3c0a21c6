import { Argument, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { PasswordResetClient } from '../../../client/mail/password-reset-client.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds `test-mail` and `password-reset` to `admin`. */
export function addMailCommand(admin: Command): void {
  commandsOf(admin)(
    'test-mail',
    'send a test email through the configured mail server',
    'test-mail me@example.org',
  )
    .argument('<address>', "the recipient's email address")
    .action(
      administrate(async ({ admin: calls, session }, [address = '']) => {
        const { sent, answer } = await calls.sendTestMail(address);
        if (!sent) {
          const message = `The mail server did not accept the email: ${printable(answer)}`;
          throw new CliError(exitStatus.refused, message, { details: { answer } });
        }
        session.output.print(`Sent. The mail server says: ${printable(answer)}`, { sent: address, answer });
      }),
    );

  commandsOf(admin)(
    'password-reset',
    'show or change whether people can reset their own password by email',
    'password-reset',
    'password-reset off',
  )
    .addArgument(new Argument('[state]', 'whether people can request a reset link').choices(['on', 'off']))
    .action(
      administrate(async ({ client, session }, [state]) => {
        const resets = PasswordResetClient.of(client);
        if (state) await resets.set(state === 'on');
        const { enabled, available } = await resets.get();
        const text = available
          ? 'People can reset their own password by email.'
          : enabled
            ? 'Password reset by email is on, but it needs a mail server (docs/admin/notifications.md#email).'
            : 'Password reset by email is off. People must ask an admin for a reset link.';
        session.output.print(text, { enabled, available });
      }),
    );
}
