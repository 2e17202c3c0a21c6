import { Argument } from 'commander';
import type { Command } from 'commander';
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
      administrate(async ({ client, session }, [policy]) => {
        const { EncryptionClient } = await import('../../../client/encryption/encryption-client.js');
        const calls = EncryptionClient.of(client);
        if (policy !== undefined) await calls.allow(policy === 'allow');
        const allowed = policy === undefined ? (await calls.overview()).isAllowed : policy === 'allow';
        const line = allowed
          ? "End-to-end encryption is allowed. Admins, exports and legal holds can't read encrypted conversations."
          : 'End-to-end encryption is forbidden. Existing encrypted conversations keep working.';
        session.output.print(line, { allowed });
      }),
    );
}
