/** Reads Protobuf's wire format. Throws RangeError for malformed input, and for rare forms that the library has to judge. */
export class WireReader {
  at = 0;

  constructor(private readonly buffer: Buffer) {}

  uint32(): number {
    let value = 0;
    for (let shift = 0; shift <= 28; shift += 7) {
      const byte = this.byte();
      value |= (byte & 0x7f) << shift;
      if (byte < (shift === 28 ? 0x10 : 0x80)) return value >>> 0;
    }
    throw new RangeError('more than 32 bits');
  }

  int32(): number {
    return this.uint32() | 0;
  }

  bool(): boolean {
    return this.uint32() !== 0;
  }

  uint64(): bigint {
    let low = 0;
    for (let i = 0, factor = 1; i < 7; i += 1, factor *= 0x80) {
      const byte = this.byte();
      low += (byte & 0x7f) * factor;
      if (byte < 0x80) return BigInt(low);
    }
    const start = this.at;
    const high = this.uint32();
    if (this.at - start > 3 || high >= 2 ** 15) throw new RangeError('more than 64 bits');
    return (BigInt(high) << 49n) | BigInt(low);
  }

  int64(): bigint {
    return BigInt.asIntN(64, this.uint64());
  }

  double(): number {
    this.at += 8;
    return this.buffer.readDoubleLE(this.at - 8);
  }

  /** Shares the memory of the input. */
  bytes(): Uint8Array {
    const end = this.end();
    const bytes = this.buffer.subarray(this.at, end);
    this.at = end;
    return bytes;
  }

  string(): string {
    const end = this.end();
    const text = this.buffer.toString('utf8', this.at, end);
    this.at = end;
    if (text.includes('\ufffd') || text.startsWith('\ufeff')) throw new RangeError('doubtful UTF-8');
    return text;
  }

  /** Reads a length prefix, and returns where its value ends. */
  end(): number {
    const end = this.uint32() + this.at;
    if (end > this.buffer.length) throw new RangeError('truncated');
    return end;
  }

  private byte(): number {
    const byte = this.buffer[this.at++];
    if (byte === undefined) throw new RangeError('truncated');
    return byte;
  }
}
