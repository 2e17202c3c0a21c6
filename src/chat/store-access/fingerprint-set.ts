import { createHash } from 'node:crypto';
import { firstWhere } from '../../platform/sorted/first-where.js';

/** A set of millions of texts, with 8 bytes for each. It keeps 48 bits of a hash, so `has` is very rarely true in error. */
export class FingerprintSet {
  private constructor(private readonly sorted: Float64Array) {}

  static async of(texts: AsyncIterable<string>): Promise<FingerprintSet> {
    const fingerprints: number[] = [];
    for await (const text of texts) fingerprints.push(fingerprintOf(text));
    return new FingerprintSet(Float64Array.from(fingerprints).sort());
  }

  has(text: string): boolean {
    const { sorted } = this;
    const wanted = fingerprintOf(text);
    return sorted[firstWhere(sorted, (one) => one >= wanted)] === wanted;
  }
}

function fingerprintOf(text: string): number {
  return createHash('sha256').update(text).digest().readUIntBE(0, 6);
}
