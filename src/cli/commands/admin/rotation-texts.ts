import type { SecretItem } from '../../../api/holdfast/internal/v1/secret_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import { programName } from '../../../platform/text/program-name.js';

/** Names that a sentence lists. `--json` has all. */
const shownNames = 20;

type Item = Pick<SecretItem, 'id' | 'count' | 'names'>;

/** What `admin rotate-secrets` has done, and what people will notice. */
export function replacedText({ id, count }: Item): string {
  const texts: Readonly<Record<string, string>> = {
    node_secrets: 'Replaced the secrets for requests between nodes.',
    link_secret:
      'Replaced the secret that signs links. Acknowledge buttons in notifications and emails already sent no longer work, so people must acknowledge those messages in the app.',
    backup_secret:
      'Replaced the secret used for backup fingerprints. The next scheduled backup is a full one, so make sure there is enough space for it.',
    push_key: 'Replaced the push key. Browsers subscribe again when people sign in.',
    refresh_token_key: 'Replaced the key that encrypts refresh tokens from sign-in providers.',
    unsubscribe_links: `Replaced the unsubscribe links for ${amount(count, 'email address', 'email addresses')}. Links in earlier emails no longer work.`,
    channel_invitations: `Revoked ${amount(count, 'channel invite link')}. Members can create new ones.`,
    remembered_devices: `Forgot the remembered devices of ${amount(count, 'account')}. The next sign-in asks for two-factor authentication.`,
    authenticator_apps: `Reset the authenticator apps of ${amount(count, 'account')}. Tell people to sign in with a passkey or a recovery code, and to set up their app again. For anyone who has lost both: ${programName()} admin reset-second-factor NAME`,
    sessions: `Ended ${amount(count, 'session')}. No one gets notifications or urgent messages on a device until they sign in on it again. Tell the people on call now.`,
  };
  return texts[id] ?? printable(id);
}

/** What it has left, and what the operator must do about it. */
export function remainingText({ id, count, names }: Item): string {
  const more = names.length > shownNames ? ` and ${names.length - shownNames} more` : '';
  const list = `${printable(names.slice(0, shownNames).join(', '))}${more}`;
  const program = programName();
  const texts: Readonly<Record<string, string>> = {
    older_nodes: `Upgrade ${list} now, then run this command again. Until it restarts, a node on 0.4.0 or older accepts anything signed with the old link secret, including sign-ins, and other nodes refuse its links.`,
    unavailable_nodes: `These nodes are unavailable: ${list}. A node gets the new secrets when it returns, so if one was stolen, remove it with ${program} node remove and run this command again.`,
    node_secrets: `The secrets for requests between nodes are not replaced yet. Check ${program} status, and run this command again.`,
    authority_rotation: `The cluster is still rotating its certificate authority (CA). Until that ends, a thief who reaches a Raft port can read the new secrets. Wait for it with ${program} node rotate-authority, then run this command again.`,
    authority_due: `A rotation of the cluster's certificate authority (CA) is due but has not begun, so a thief who reaches a Raft port can read the new secrets. Run ${program} node rotate-authority, then this command again.`,
    authority: `No rotation of the cluster's certificate authority (CA) is due or under way. If a node whose disk was stolen or copied is still a member, remove it with ${program} node remove, which rotates the CA, and run this command again.`,
    locked_out: `These people have no passkey or recovery code left: ${list}. Verify each person's identity, then run ${program} admin reset-second-factor NAME.`,
    authenticator_apps: `The authenticator apps of ${amount(count, 'account')} keep their secrets, so a thief can compute their codes. To reset them, run this command with --reset-two-factor.`,
    passwords: `A thief can try to crack the password hashes of ${amount(count, 'account')}. Have people change their passwords and create new recovery codes, admins first.`,
    push_key: `The push key is unchanged, so a thief can send fake notifications to ${amount(count, 'device')}. To replace it, run this command with --end-sessions while all nodes run the current version.`,
    hooks: `The signing secrets of ${amount(count, 'outgoing webhook')} are unchanged, because receivers would reject new ones. Have channel owners recreate the webhooks and update the receivers. ${program} admin bots lists them.`,
    bot_tokens: `Bots keep their ${amount(count, 'token')}, so alerts still arrive. The disk only holds their hashes, so replace them only if the machine was compromised while it was running.`,
    certificates: `Replace the keys and certificates in ${list}, and revoke the old ones. If nodes trust each other through them, use a new certificate authority, then run this command again.`,
    acme: `Replace the ACME account and the public certificates with ${program} certs renew --new-account. First read "After a key is stolen" in docs/admin/tls.md.`,
    configuration: `Change the credentials in ${list} at each provider, then in the configuration of every server.`,
    refresh_tokens:
      "Revoke people's refresh tokens at your sign-in provider. Do that after everyone is signed out, because a rejected token in an open session can suspend the account.",
  };
  return texts[id] ?? printable(id);
}

function amount(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
