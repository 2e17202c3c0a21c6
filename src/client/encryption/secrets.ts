import { base32crockford, base64, base64urlnopad } from '@scure/base';

/** All of an account's private keys. Every approved device has them. */
export type Secrets = {
  /** The public master key. */
  readonly identityId: string;
  readonly masterKey: string;
  readonly selfSigningKey: string;
  readonly userSigningKey: string;
  /** By identity. Earlier ones still open the older part of the key backup. */
  readonly backupKeys: Readonly<Record<string, string>>;
  readonly dehydrationKey: string;
  /** Those of earlier identities, whose dehydrated devices servers may have kept. */
  readonly earlierDehydrationKeys?: Readonly<Record<string, string>>;
  /** Shows servers that a request comes from an approved device. */
  readonly keyProof: string;
};

const keyBytes = 32;
const nonceBytes = 12;

/** Adds the keys with which `other` reads earlier messages. */
export function withEarlierKeys(secrets: Secrets, other: Secrets | undefined): Secrets {
  if (!other) return secrets;
  const { [secrets.identityId]: _, ...earlierDehydrationKeys } = {
    ...dehydrationKeysIn(other),
    ...secrets.earlierDehydrationKeys,
  };
  return { ...secrets, backupKeys: { ...other.backupKeys, ...secrets.backupKeys }, earlierDehydrationKeys };
}

/** By identity. */
export function dehydrationKeysIn(secrets: Secrets): Readonly<Record<string, string>> {
  return { ...secrets.earlierDehydrationKeys, [secrets.identityId]: secrets.dehydrationKey };
}

export function randomKey(): string {
  return base64.encode(crypto.getRandomValues(new Uint8Array(keyBytes)));
}

export async function sha256(text: string): Promise<string> {
  return base64urlnopad.encode(
    new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))),
  );
}

/** Encrypts the secrets with AES-256-GCM under a new, random recovery key. Servers see passwords, so none is involved. */
export async function sealSecrets(
  secrets: Secrets,
  accountId: string,
): Promise<{ readonly recoveryKey: string; readonly sealed: string }> {
  const key = crypto.getRandomValues(new Uint8Array(keyBytes));
  const iv = crypto.getRandomValues(new Uint8Array(nonceBytes));
  const plain = new TextEncoder().encode(JSON.stringify(secrets));
  const data = await crypto.subtle.encrypt(algorithm(iv, accountId), await imported(key), plain);
  return {
    recoveryKey: base32crockford.encode(key).replaceAll(/.{4}(?=.)/g, '$& '),
    sealed: base64.encode(Uint8Array.from([...iv, ...new Uint8Array(data)])),
  };
}

/** Ignores case, spaces and hyphens in the key, and reads O as 0, and I or L as 1. Undefined: the key is wrong. */
export async function openSecrets(
  sealed: string,
  recoveryKey: string,
  accountId: string,
): Promise<Secrets | undefined> {
  try {
    const key = Uint8Array.from(base32crockford.decode(recoveryKey.replaceAll(/[\s\p{Pd}]/gu, '')));
    const bytes = Uint8Array.from(base64.decode(sealed));
    const [iv, data] = [bytes.slice(0, nonceBytes), bytes.slice(nonceBytes)];
    const plain = await crypto.subtle.decrypt(algorithm(iv, accountId), await imported(key), data);
    return JSON.parse(new TextDecoder().decode(plain)) as Secrets;
  } catch {
    return undefined;
  }
}

/**
 * Twelve groups of five digits that are the same for both people. Each half is taken from one person's public key, so
 * forging it would mean finding a key with 99 given bits.
 */
export function safetyNumber(oneKey: string, otherKey: string): string {
  const halves = [oneKey, otherKey].map((key) => {
    const bytes = base64.decode(`${key}=`);
    return Array.from({ length: 6 }, (_, i) => {
      const value = bytes.slice(5 * i, 5 * i + 5).reduce((sum, byte) => sum * 256 + byte, 0);
      return String(value % 100_000).padStart(5, '0');
    }).join(' ');
  });
  return halves.sort().join(' ');
}

type Bytes = Uint8Array<ArrayBuffer>;

function algorithm(iv: Bytes, accountId: string): { name: string; iv: Bytes; additionalData: Bytes } {
  return {
    name: 'AES-GCM',
    iv,
    additionalData: Uint8Array.from(new TextEncoder().encode(`holdfast secrets 1 ${accountId}`)),
  };
}

async function imported(key: Bytes): ReturnType<typeof crypto.subtle.importKey> {
  return crypto.subtle.importKey('raw', key, 'AES-GCM', false, ['encrypt', 'decrypt']);
}
