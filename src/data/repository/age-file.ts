import { Decrypter, Encrypter, type Stanza } from 'age-encryption';
import { slices } from './bytes.js';
import { RepositoryError } from './repository-error.js';

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

const binaryStart = 'age-encryption.org/';
const armorStart = '-----BEGIN AGE ENCRYPTED FILE-----';
/** The library keeps a header in memory, however long it is. */
const maxHeaderBytes = 4 * 1_024 * 1_024;

/** Needs the first 34 bytes. True for the binary and the armored form. */
export function isAgeFile(firstBytes: Uint8Array): boolean {
  const start = Buffer.from(firstBytes.subarray(0, armorStart.length)).toString('latin1');
  return start.startsWith(binaryStart) || start === armorStart;
}

/** The recipients must have passed `recipientProblem`. */
export async function* encryptStream(
  chunks: Chunks,
  recipients: readonly string[],
): AsyncGenerator<Uint8Array> {
  // The library would write a file that nobody can read.
  if (recipients.length === 0) throw new RepositoryError('BAD_KEY', 'a backup needs at least one recipient');
  const encrypter = new Encrypter();
  for (const recipient of recipients) encrypter.addRecipient(recipient);
  yield* await encrypter.encrypt(webStream(chunks));
}

/** Throws WRONG_KEY, NEWER, DAMAGED, or the errors of `chunks`. The file is only proven complete at its end. */
export async function* decryptStream(
  chunks: Chunks,
  identities: readonly string[],
): AsyncGenerator<Uint8Array> {
  yield* decryptWith(newDecrypter(identities), chunks);
}

/** Preparing the keys costs as much as decrypting a small file, so many files share one of these. */
export function newDecrypter(identities: readonly string[]): Decrypter {
  const decrypter = new Decrypter();
  for (const identity of identities) decrypter.addIdentity(identity);
  // The library tries identities in their order.
  decrypter.addIdentity({
    unwrapFileKey: (stanzas: Stanza[]) => {
      throw wrongKey(stanzas.map(({ args }) => args[0] ?? ''));
    },
  });
  return decrypter;
}

/** Like `decryptStream`. */
export async function* decryptWith(decrypter: Decrypter, chunks: Chunks): AsyncGenerator<Uint8Array> {
  let sourceError: unknown;
  let headerRoom = maxHeaderBytes;
  const source = (async function* (): AsyncGenerator<Uint8Array> {
    try {
      for await (const chunk of binaryForm(chunks)) {
        if (headerRoom < 0) return;
        headerRoom -= chunk.length;
        yield chunk;
      }
    } catch (error) {
      sourceError = error;
      throw error;
    }
  })();
  try {
    const plain = await decrypter.decrypt(webStream(source));
    headerRoom = Infinity;
    yield* plain;
  } catch (cause) {
    if (cause === sourceError || cause instanceof RepositoryError) throw cause;
    throw new RepositoryError('DAMAGED', 'the encrypted backup is damaged or truncated', { cause });
  } finally {
    // Not awaited: a read of a pipe may be pending.
    source.return(undefined).catch(() => undefined);
  }
}

function wrongKey(types: readonly string[]): RepositoryError {
  const isNative = types.includes('X25519') || types.includes('mlkem768x25519');
  const other = types.includes('scrypt') ? 'with a passphrase' : 'to an SSH or plugin key';
  return new RepositoryError(
    'WRONG_KEY',
    isNative
      ? 'wrong key: the backup was encrypted with a different key'
      : `the backup is encrypted ${other}, which is not supported. Decrypt it first with age --decrypt.`,
  );
}

/** Removes ASCII armor, which the library can only do in memory. */
async function* binaryForm(chunks: Chunks): AsyncGenerator<Uint8Array> {
  let form: 'unknown' | 'binary' | 'armor' = 'unknown';
  let rest = '';
  for await (const chunk of chunks) {
    if (form === 'binary') {
      yield* slices(chunk);
      continue;
    }
    rest += Buffer.from(chunk).toString('latin1');
    if (form === 'unknown') {
      if (rest.length < armorStart.length) continue;
      if (/^age-encryption\.org\/v[2-9]\n/.test(rest))
        throw new RepositoryError(
          'NEWER',
          'the backup uses a newer age format. Decrypt it first with age --decrypt.',
        );
      form = rest.startsWith(armorStart) ? 'armor' : 'binary';
      if (form === 'binary') {
        yield* slices(Buffer.from(rest, 'latin1'));
        continue;
      }
      rest = rest.slice(armorStart.length);
    }
    const [digits = '', end] = rest.replaceAll(/\s/g, '').split('-', 2);
    const whole = digits.length - (digits.length % 4);
    yield* slices(Buffer.from(digits.slice(0, whole), 'base64'));
    if (end !== undefined) return;
    rest = digits.slice(whole);
  }
}

function webStream(chunks: Chunks): ReadableStream<Uint8Array> {
  const iterator =
    Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  return new ReadableStream({
    pull: async (controller) => {
      const next = await iterator.next();
      if (next.done) controller.close();
      else controller.enqueue(next.value);
    },
    cancel: async () => {
      await iterator.return?.();
    },
  });
}
