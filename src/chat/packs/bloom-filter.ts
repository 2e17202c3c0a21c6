// A Bloom filter with about one false positive in a hundred. Its hashing is a part of the stored format.
const bitsPerName = 10;
const probes = 5;
const maxBytes = 4_096;

export function buildFilter(names: ReadonlySet<string>): Uint8Array {
  const filter = Buffer.alloc(Math.min(maxBytes, Math.ceil((names.size * bitsPerName) / 8)));
  for (const name of names)
    for (const bit of bitsOf(name, filter)) filter[bit >> 3] = (filter[bit >> 3] ?? 0) | (1 << (bit & 7));
  return filter;
}

export function mayContain(filter: Uint8Array, name: string): boolean {
  return filter.length > 0 && bitsOf(name, filter).every((bit) => (filter[bit >> 3] ?? 0) & (1 << (bit & 7)));
}

/** FNV-1a, mixed again for each probe. */
function bitsOf(name: string, filter: Uint8Array): number[] {
  let hash = 0x811c9dc5;
  for (let i = 0; i < name.length; i += 1) hash = Math.imul(hash ^ name.charCodeAt(i), 0x01000193);
  const bits: number[] = [];
  while (bits.length < probes) {
    hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
    bits.push((hash >>> 8) % (8 * filter.length));
  }
  return bits;
}
