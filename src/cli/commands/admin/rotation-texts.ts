import type { SecretItem } from '../../../api/holdfast/internal/v1/secret_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import type { RotationRule, Secret } from '../../../features/secrets/secret.js';
import { amount } from '../../../platform/text/amount.js';
import { programName } from '../../../platform/text/program-name.js';

/** Names that a sentence lists. `--json` has all. */
const shownNames = 20;

type Item = Pick<SecretItem, 'id' | 'count' | 'names'>;
/** The features' declarations, which have their own texts. */
type Secrets = readonly Secret<never>[];

/** What `admin rotate-secrets` has done, and what people will notice. */
export function replacedText({ id, count }: Item, secrets: Secrets): string {
  const texts: Readonly<Record<string, string>> = {
    node_secrets: 'Replaced the secrets that nodes use to authenticate each other.',
    link_secret:
      'Replaced the secret that signs links. The Acknowledge button in earlier notifications and emails no longer works, so people must acknowledge those messages in the app.',
    backup_secret:
      'Replaced the backup secret. The next scheduled backup is a full one, so make sure there is enough space for it.',
    remembered_devices: `Cleared the remembered devices of ${amount(count, 'account')}. Two-factor authentication is required again at the next sign-in.`,
    authenticator_apps: `Reset the authenticator apps of ${amount(count, 'account')}. Tell people to sign in with a passkey or a recovery code, and to set up their app again. If someone has neither a passkey nor a recovery code, run: ${programName()} admin reset-second-factor NAME`,
    sessions: `Ended ${amount(count, 'session')}. Devices get no notifications or urgent messages until people sign in again, so you should immediately tell everyone who is on call.`,
  };
  return texts[id] ?? ruleOf(id, secrets)?.replace?.text(count) ?? printable(id);
}

/** What it has left, and what the operator must do about it. */
export function remainingText({ id, count, names }: Item, secrets: Secrets): string {
  const more = names.length > shownNames ? ` and ${names.length - shownNames} more` : '';
  const list = `${printable(names.slice(0, shownNames).join(', '))}${more}`;
  const program = programName();
  const texts: Readonly<Record<string, string>> = {
    unavailable_nodes: `These nodes are unavailable: ${list}. They will get the new secrets when they reconnect. If one of them was stolen, remove it with "${program} node remove" and run this command again.`,
    node_secrets: `The nodes still use their old secrets to authenticate each other. Check the cluster with "${program} status", then run this command again.`,
    authority_rotation: `The cluster is still rotating its certificate authority (CA). Until that finishes, a thief who can connect to a Raft port can read the new secrets. Run "${program} node rotate-authority" to wait for the rotation, then run this command again.`,
    authority_due: `The cluster's certificate authority (CA) still needs to be rotated. Until it is, a thief who can connect to a Raft port can read the new secrets. Run "${program} node rotate-authority", then run this command again.`,
    authority: `This command does not replace the cluster's certificate authority (CA). If a node's disk was stolen or copied and that node is still in the cluster, remove it with "${program} node remove", which also rotates the CA. Then run this command again.`,
    locked_out: `These people have no passkey or recovery code left: ${list}. Verify each person's identity, then run "${program} admin reset-second-factor NAME".`,
    authenticator_apps: `The authenticator apps of ${amount(count, 'account')} were not reset, so a thief can generate valid codes. To reset the apps, run this command with --reset-two-factor.`,
    passwords: `A thief can try to crack the password hashes of ${amount(count, 'account')}. Have people change their passwords and create new recovery codes. Start with the admins.`,
    bot_tokens: `Kept ${amount(count, 'bot token')}, so alerts still arrive. A stolen disk doesn't reveal tokens, because only their hashes are stored. Replace the tokens only if the machine was compromised while it was running.`,
    certificates: `Replace the keys and certificates in ${list}, and revoke the old ones. If the nodes use these certificates to authenticate each other, switch to a new certificate authority (CA), then run this command again.`,
    acme: `Read "After a key is stolen" in docs/admin/tls.md. Then run "${program} certs renew --new-account" to replace the ACME account and the public certificates.`,
    configuration: `These settings contain credentials: ${list}. Get new credentials from each provider, then update the configuration of every server.`,
    refresh_tokens:
      'Sign everyone out, then revoke their refresh tokens at your sign-in provider. If you revoke a token while its user is still signed in, Holdfast may suspend their account.',
  };
  return texts[id] ?? ruleOf(id, secrets)?.remaining?.text(count) ?? printable(id);
}

function ruleOf(id: string, secrets: Secrets): RotationRule<never> | undefined {
  return secrets.find((secret) => secret.id === id)?.rotation;
}
