import { Decrypter, Encrypter } from 'age-encryption';
import { encodingOf } from '../../platform/text/decode-text.js';
import { isAgeFile } from './age-file.js';
import { RepositoryError } from './repository-error.js';

const sshKey = /^(?:ssh-|ecdsa-|sk-|-----BEGIN [A-Z ]*PRIVATE KEY)/;
const unsupported = 'which is not supported. Use a key from age-keygen.';

/** Why nothing can be encrypted to this text; completes "the recipient …". Never repeats the text. */
export function recipientProblem(text: string): string | undefined {
  if (/AGE-(?:SECRET-KEY|PLUGIN)-/i.test(text))
    return 'is a private key, which must not be stored on a server. Use the public key, which age-keygen -y prints.';
  if (sshKey.test(text)) return `is an SSH key, ${unsupported}`;
  // Bech32 data has no '1'. The library can encrypt to some hardware keys, but a restore could not decrypt.
  if (/^age1(?!pq1)[a-z0-9-]{1,20}1[a-z0-9]{58,}$/.test(text)) return `needs an age plugin, ${unsupported}`;
  try {
    new Encrypter().addRecipient(text);
    return undefined;
  } catch {
    return text.startsWith('age1')
      ? 'is mistyped or incomplete. Copy it again from the output of age-keygen -y.'
      : 'is not an age public key. Public keys start with age1.';
  }
}

/** The private keys in a key file. Other lines only matter if it has none. Throws BAD_KEY. */
export function parseIdentities(bytes: Buffer): readonly string[] {
  if (isAgeFile(bytes)) throw badKey('is itself encrypted. Decrypt it first with age --decrypt.');
  // Keys are ASCII, so invalid bytes in comments do not matter.
  const lines = new TextDecoder(encodingOf(bytes))
    .decode(bytes)
    .split(/[\r\n]/)
    .map((line) => line.trim());
  const candidates = lines.flatMap((line) => /^AGE-SECRET-KEY-[^\s#]*/.exec(line.toUpperCase())?.[0] ?? []);
  const identities = candidates.filter(isIdentity);
  if (identities.length > 0) return identities;
  const has = (pattern: RegExp): boolean => lines.some((line) => pattern.test(line));
  if (candidates.length > 0) throw badKey('contains a mistyped or incomplete key');
  if (has(/^AGE-PLUGIN-/)) throw badKey(`needs an age plugin, ${unsupported}`);
  if (has(sshKey)) throw badKey(`contains an SSH key, ${unsupported}`);
  if (has(/\0/)) throw badKey('is not text, or is UTF-16 without a byte order mark. Save it as UTF-8.');
  const found = has(/^age1/) ? 'only a public key' : 'no key';
  throw badKey(`contains ${found}. It needs a private key, which is a line that starts with AGE-SECRET-KEY-`);
}

function isIdentity(text: string): boolean {
  try {
    new Decrypter().addIdentity(text);
    return true;
  } catch {
    // The library's message can quote the key.
    return false;
  }
}

function badKey(reason: string): RepositoryError {
  return new RepositoryError('BAD_KEY', `the key file ${reason}`);
}
