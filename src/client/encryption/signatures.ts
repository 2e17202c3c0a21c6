import { ed25519 } from '@noble/curves/ed25519.js';
import { base64nopad } from '@scure/base';
import type { Device } from './device.js';
import { encryptionError } from './errors.js';
import { parseForeign, userName } from './matrix-names.js';
import type { Secrets } from './secrets.js';

export type Signed = { readonly statement: string; readonly signature: string };

export type SignedKey = {
  readonly keys?: object;
  readonly signatures?: Readonly<Record<string, object | undefined>>;
};

type Purpose = 'roster' | 'trust';

/** Signs with the user's master key. Throws unless the library has that of this identity. */
export async function sign(
  device: Device,
  identityId: string,
  purpose: Purpose,
  statement: string,
): Promise<Signed> {
  const json = (await (await device.reader()).sign(signedText(purpose, statement))).asJSON();
  const all = JSON.parse(json) as Record<string, Record<string, string>>;
  const signature = all[userName(device.accountId)]?.[`ed25519:${identityId}`];
  if (signature === undefined) throw encryptionError('ENCRYPTION_DEVICE_UNAPPROVED');
  return { statement, signature };
}

export function isSigned({ statement, signature }: Signed, purpose: Purpose, key: string): boolean {
  return isValid(signedText(purpose, statement), signature, key);
}

/** The master key of another person that the user has verified, if `json` from `PutSignature` proves one. */
export function verifiedKeyIn(json: string, accountId: string, secrets: Secrets): string | undefined {
  const { keys, signatures }: SignedKey = parseForeign(json) ?? {};
  const key: unknown = Object.values(keys ?? {})[0];
  if (typeof key !== 'string') return undefined;
  // The canonical JSON that the library signs.
  const text = JSON.stringify({
    keys: { [`ed25519:${key}`]: key },
    usage: ['master'],
    user_id: userName(accountId),
  });
  const signer = base64nopad.encode(ed25519.getPublicKey(base64nopad.decode(secrets.userSigningKey)));
  const all = Object.values(signatures ?? {}).flatMap((own): unknown[] => Object.values(own ?? {}));
  return all.some((one) => typeof one === 'string' && isValid(text, one, signer)) ? key : undefined;
}

/** The prefix keeps it apart from the JSON that the library signs with the same key. */
function signedText(purpose: Purpose, statement: string): string {
  return `holdfast ${purpose} 1\n${statement}`;
}

function isValid(text: string, signature: string, key: string): boolean {
  try {
    const message = new TextEncoder().encode(text);
    return ed25519.verify(base64nopad.decode(signature), message, base64nopad.decode(key), { zip215: false });
  } catch {
    return false;
  }
}
