import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { parseIdentities } from './age-keys.js';
import { localKeyFile } from './local-folder.js';
import { RepositoryError } from './repository-error.js';
import type { Target } from './target.js';

const maxBytes = 4_096;

/** Empty if the repository has no key of its own, or a damaged one. Throws TARGET. */
export async function readLocalKey(target: Target): Promise<readonly string[]> {
  const bytes = await target.get(localKeyFile, maxBytes);
  try {
    return bytes ? parseIdentities(bytes) : [];
  } catch (error) {
    if (error instanceof RepositoryError) return [];
    throw error;
  }
}

/** Creates the key unless there is a usable one, and returns its public key. Throws TARGET. */
export async function provideLocalKey(target: Target): Promise<string> {
  const [stored] = await readLocalKey(target);
  const identity = stored ?? (await generateX25519Identity());
  if (stored === undefined) await target.put(localKeyFile, Buffer.from(`${identity}\n`));
  return identityToRecipient(identity);
}
