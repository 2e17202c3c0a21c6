import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds `test-mail` to `admin`. */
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
}
