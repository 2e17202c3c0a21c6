import { Argument, type Command } from 'commander';
import { administrate, commandsOf } from '../../session/admin-session.js';

/** Adds `encryption` to `admin`. */
export function addEncryptionPolicyCommand(admin: Command): void {
  commandsOf(admin)(
    'encryption',
    'show whether end-to-end encryption is allowed, or allow or forbid it',
    'encryption',
    'encryption allow',
  )
    .addArgument(new Argument('[policy]', 'the new setting').choices(['allow', 'forbid']))
    .action(
      administrate(async ({ admin: calls, client, session }, [policy]) => {
        const { EncryptionClient } = await import('../../../client/encryption/encryption-client.js');
        if (policy !== undefined) await EncryptionClient.of(client).allow(policy === 'allow');
        const allowed = await calls.allowsEncryption();
        const line = allowed
          ? "End-to-end encryption is allowed. Admins, exports and legal holds can't read encrypted conversations."
          : 'End-to-end encryption is forbidden. Existing encrypted conversations keep working.';
        session.output.print(line, { allowed });
      }),
    );
}
