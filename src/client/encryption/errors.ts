import { Code } from '@connectrpc/connect';
import { ClientError, hasReason } from '../client-error.js';

const sentences = {
  ENCRYPTION_NOT_SET_UP: "You haven't set up encryption yet.",
  ENCRYPTION_ALREADY_SET_UP:
    "You've already set up encryption. Approve this device from another one, or enter your recovery key.",
  ENCRYPTION_DEVICE_UNAPPROVED:
    "This device doesn't have your encryption keys. Approve it from another device, or enter your recovery key.",
  ENCRYPTION_KEYS_MISSING:
    "This person hasn't set up encryption yet. Ask them to set it up, and then try again.",
  ENCRYPTION_ACCOUNT_DISABLED:
    "This person's account is disabled, so they can't be added. Continue without them, or ask an admin to enable it.",
  ENCRYPTION_CONFIRMATION_NEEDED:
    "Nothing was sent, because this person's encryption keys changed, their account is disabled, or no member added them. Review the conversation's members first.",
  ENCRYPTION_IDENTITY_CHANGED:
    "This person's encryption keys have changed. Check with them outside Holdfast that they made this change, and then accept their new keys.",
  ENCRYPTION_IDENTITY_RETIRED:
    'These keys were replaced earlier, and a restored backup has brought them back. Reset your encryption to get new keys.',
  ENCRYPTION_EXCLUDES: "This isn't available in end-to-end encrypted conversations.",
  ENCRYPTION_MISMATCH:
    "The server's response doesn't match the encryption keys on this device, so nothing was shared. Contact the server operator.",
  ENCRYPTION_UNREADABLE: "This message or file can't be decrypted on this device.",
  ENCRYPTION_FILE_TOO_LARGE: 'Encrypted files can be up to 100 MB. Send a smaller file.',
  RECOVERY_KEY_WRONG: "That isn't your current recovery key. Check it for typos.",
  RECOVERY_KEY_REPLACED:
    'That recovery key is from before a reset. This device can read your earlier messages now. To keep them and get new keys, reset encryption on this device.',
  APPROVAL_CANCELED: 'The approval was canceled, or the emoji did not match. No keys were shared.',
  APPROVAL_TIMED_OUT:
    "The other device didn't respond in time. Check the date and time on both devices, and start again on the new device.",
};

export type EncryptionReason = keyof typeof sentences;

/** `about`: the usernames that the error concerns. */
export function encryptionError(reason: EncryptionReason, about = ''): ClientError {
  const message = about === '' ? sentences[reason] : `${about}: ${sentences[reason]}`;
  return new ClientError(Code.FailedPrecondition, reason, message);
}

/** ENCRYPTION_IDENTITY_CHANGED. It has `wasVerified` if the user had verified the person. */
export function identityChanged(person?: {
  readonly username: string;
  readonly verified?: boolean;
}): ClientError {
  if (!person?.verified) return encryptionError('ENCRYPTION_IDENTITY_CHANGED', person?.username);
  const message = `${person.username}: You had verified this person, but their encryption keys have changed. Someone may have taken over their account. Check with them outside Holdfast, and verify them again.`;
  const error = new ClientError(Code.FailedPrecondition, 'ENCRYPTION_IDENTITY_CHANGED', message);
  return Object.assign(error, { wasVerified: true });
}

export function nameChanged(username: string): ClientError {
  const message = `${username}: Your devices know this account by another name, so nothing was accepted. Verify this person by comparing safety numbers.`;
  return new ClientError(Code.FailedPrecondition, 'ENCRYPTION_MISMATCH', message);
}

export function trustInvalid(): ClientError {
  const message =
    "Part of the server's list of keys that you trust is damaged or forged, so this device ignored it. Contact the server operator, and verify people again before you send them secrets.";
  return new ClientError(Code.FailedPrecondition, 'ENCRYPTION_MISMATCH', message);
}

/** Like a server's ENCRYPTION_OUTDATED. */
export function outdated(): ClientError {
  return new ClientError(
    Code.FailedPrecondition,
    'ENCRYPTION_OUTDATED',
    'The members or their keys changed.',
  );
}

const attempts = 8;

/** Runs `work` again while members or keys change under it. After that, the error tells an outbox to retry later. */
export async function untilCurrent<T>(work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await work();
    } catch (cause) {
      if (!hasReason(cause, 'ENCRYPTION_OUTDATED')) throw cause;
      if (attempt === attempts)
        throw new ClientError(Code.Unavailable, 'CONTENDED', cause.message, { cause });
    }
  }
}
