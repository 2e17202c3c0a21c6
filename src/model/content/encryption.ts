// A conversation's ID says whether it is encrypted. So no setting can turn encryption off, no server can claim that it is
// off, and neither side needs a read to find out (docs/development/design/encryption.md).

const prefixes = { channel: 'ge2ee-c-', direct: 'ge2ee-d-' };

/** Whether this is the ID of an end-to-end encrypted conversation. Such a conversation is always a group. */
export function isEncrypted(conversationId: string | undefined): boolean {
  return conversationId?.startsWith('ge2ee-') ?? false;
}

/** An encrypted direct conversation is a group whose two members are equal and can't be changed. */
export function isEncryptedDirect(conversationId: string | undefined): boolean {
  return conversationId?.startsWith(prefixes.direct) ?? false;
}

/** `hash`: SHA-256 of the roster's first statement, in base64url. The result has the form of any other group's ID. */
export function encryptedIdOf(kind: keyof typeof prefixes, hash: string): string {
  // The last character of 16 bytes in base64url has only two bits.
  return `${prefixes[kind]}${hash.slice(0, 14)}A`;
}

/** What servers put in place of an encrypted text, for notifications and for clients that can't decrypt it. */
export const encryptedPlaceholder = '🔒 Encrypted message';

/** The name under which servers store every encrypted file. */
export const encryptedFileName = 'encrypted';

/** The inbox that all of a person's devices share. */
export const historyInbox = 'history';

export const encryptionLimits = {
  /** Enough for the longest text. 100 such messages still fit into one response. */
  ciphertextBytes: 28 * 1_024,
  members: 100,
  /** Checked when people are added, so that a member's new device never stops a conversation. */
  devicesInConversation: 100,
  devicesPerPerson: 20,
  /** A file is encrypted and decrypted in memory. */
  fileBytes: 100_000_000,
  /** Of one identity's key backup. That is about 200,000 keys, and each device starts one a week in each conversation. */
  backupBytes: 200_000_000,
  /** A person's list of trusted keys has this many parts, which hold about 3,000 people together. */
  trustParts: 16,
  /** For how long an identity is kept after a reset without its keys, and how many are kept at once. */
  replacedDays: 30,
  replacedIdentities: 10,
};

/** A readable message in an encrypted conversation. */
export type ReadableState =
  /** It comes from an approved device of the person who is shown as its sender. */
  | 'confirmed'
  /**
   * Its key doesn't prove who wrote it, as is normal for its time: it is from before this device was approved, before the
   * user joined, or before the sender replaced their keys.
   */
  | 'historical'
  /** Its key doesn't prove who wrote it either, although it is recent enough that it should. */
  | 'unconfirmed'
  /** No member has added the sender, their device isn't approved, or the user hasn't accepted their new identity yet. */
  | 'untrusted'
  /** Its sender was shown another signed member list than this device. */
  | 'diverged'
  /** This device has seen a later edit than the one that the server shows. */
  | 'outdated';

/** A message whose `text` is only a placeholder. */
export type UnreadableState =
  /** This device has no keys: encryption isn't set up, or the device isn't approved. */
  | 'locked'
  /** It is still being decrypted. */
  | 'pending'
  /** No key for it has arrived: the history wasn't shared yet, or the user has reset encryption since. */
  | 'missingKey'
  /** It is a copy of an earlier message. */
  | 'replayed'
  /** It is damaged, or its sender, thread or conversation was changed. */
  | 'invalid'
  /** Decryption failed on this device, for example because its storage can't be read. */
  | 'unavailable';

export type EncryptionState = ReadableState | UnreadableState;

export function isUnreadable(state: EncryptionState | undefined): state is UnreadableState {
  return (
    state !== undefined &&
    !['confirmed', 'historical', 'unconfirmed', 'untrusted', 'diverged', 'outdated'].includes(state)
  );
}

/** The largest values that the server stores for a client without reading them. */
export const maxOpaqueBytes = { key: 4 * 1_024, dehydrated: 16 * 1_024, document: 32 * 1_024 };
