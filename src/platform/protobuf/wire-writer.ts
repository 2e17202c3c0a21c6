/** Larger buffers are not kept for the next message. */
const keptBytes = 256 * 1_024;
const maxSafe = BigInt(Number.MAX_SAFE_INTEGER);

/** Writes Protobuf's wire format into one reused buffer. Throws RangeError for a value that its type cannot hold. */
export class WireWriter {
  private buffer = Buffer.allocUnsafeSlow(keptBytes);
  private at = 0;

  /** Returns a copy of what was written, and starts over. */
  finish(): Buffer {
    const bytes = Buffer.allocUnsafe(this.at);
    this.buffer.copy(bytes, 0, 0, this.at);
    this.at = 0;
    if (this.buffer.length > keptBytes) this.buffer = Buffer.allocUnsafeSlow(keptBytes);
    return bytes;
  }

  /** `value`: a safe integer from 0. */
  varint(value: number): void {
    this.reserve(8);
    let rest = value;
    for (; rest > 0x7f; rest = Math.floor(rest / 0x80)) this.buffer[this.at++] = (rest & 0x7f) | 0x80;
    this.buffer[this.at++] = rest;
  }

  bool(value: boolean): void {
    this.varint(value ? 1 : 0);
  }

  uint32(value: number): void {
    if (value >>> 0 !== value) throw new RangeError(`invalid uint32: ${value}`);
    this.varint(value);
  }

  int32(value: number): void {
    if ((value | 0) !== value) throw new RangeError(`invalid int32: ${value}`);
    if (value < 0) this.int64(BigInt(value));
    else this.varint(value);
  }

  uint64(value: bigint): void {
    if (BigInt.asUintN(64, value) !== value) throw new RangeError(`invalid uint64: ${value}`);
    this.reserve(2);
    let rest = value;
    for (; rest > maxSafe; rest >>= 7n) this.buffer[this.at++] = Number(rest & 0x7fn) | 0x80;
    this.varint(Number(rest));
  }

  int64(value: bigint): void {
    if (BigInt.asIntN(64, value) !== value) throw new RangeError(`invalid int64: ${value}`);
    this.uint64(BigInt.asUintN(64, value));
  }

  double(value: number): void {
    this.reserve(8);
    this.at = this.buffer.writeDoubleLE(value, this.at);
  }

  bytes(value: Uint8Array): void {
    this.varint(value.length);
    this.reserve(value.length);
    this.buffer.set(value, this.at);
    this.at += value.length;
  }

  string(value: string): void {
    const start = this.begin();
    this.reserve(3 * value.length);
    this.at += this.buffer.write(value, this.at);
    this.end(start);
  }

  /** Begins a value with a length prefix. Pass the result to `end`. */
  begin(): number {
    this.reserve(1);
    return (this.at += 1);
  }

  end(start: number): void {
    const length = this.at - start;
    let extra = 0;
    for (let rest = length; rest > 0x7f; rest >>>= 7) extra += 1;
    this.reserve(8);
    if (extra > 0) this.buffer.copyWithin(start + extra, start, this.at);
    this.at = start - 1;
    this.varint(length);
    this.at += length;
  }

  private reserve(bytes: number): void {
    if (this.at + bytes <= this.buffer.length) return;
    const larger = Buffer.allocUnsafeSlow(Math.max(2 * this.buffer.length, this.at + bytes + 1_024));
    this.buffer.copy(larger);
    this.buffer = larger;
  }
}
