const alphabet = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const generator = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const checksumLength = 6;

/** Bytes of the key for each kind that needs no plugin. */
const keyBytes: ReadonlyMap<string, number> = new Map([
  ['age', 32],
  ['age1pq', 1_216],
]);

/**
 * Whether this is a public key of age with a correct Bech32 checksum (BIP 173). Every command reads the configuration, so
 * this does not load the library.
 */
export function isAgeRecipient(text: string): boolean {
  const prefix = text.slice(0, text.lastIndexOf('1'));
  const words = Array.from(text.slice(prefix.length + 1), (letter) => alphabet.indexOf(letter));
  const bytes = keyBytes.get(prefix);
  if (bytes === undefined || words.includes(-1)) return false;
  if (words.length !== Math.ceil((bytes * 8) / 5) + checksumLength) return false;
  const codes = [...Buffer.from(prefix)];
  let sum = 1;
  for (const word of [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31), ...words]) {
    const top = sum >> 25;
    sum = ((sum & 0x1ffffff) << 5) ^ word;
    for (const [bit, term] of generator.entries()) if ((top >> bit) & 1) sum ^= term;
  }
  return sum === 1;
}
