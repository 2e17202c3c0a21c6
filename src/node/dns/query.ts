import { DNSSEC_OK, decode, type DecodedPacket } from 'dns-packet';

export const headerBytes = 12;
/** Real queries have less than 600 bytes, even with padding. */
export const maxQueryBytes = 4_096;
/** Beside the question, real queries have at most an SOA record, EDNS and a signature. */
const maxRecords = 8;
const maxLabelBytes = 63;
const optType = 41;
/** A record's type, class, TTL and length of data. */
export const fixedBytes = 10;
const responseFlag = 0x80_00;
export const opcodeMask = 0x78_00;

export type Question = {
  /** As they were sent, because resolvers check that the response repeats their mix of upper and lower case. */
  readonly bytes: Buffer;
  /** One character for each byte, with A to Z in lower case. A label can contain any byte, even a dot. */
  readonly labels: readonly string[];
  /** Such as `AAAA`, or `UNKNOWN_65`. */
  readonly type: string;
  readonly class: string;
};

export type Edns = { readonly version: number; readonly size: number; readonly dnssecOk: boolean };

export type Query = {
  readonly id: number;
  readonly flags: number;
  readonly edns?: Edns | undefined;
} & (
  | { readonly question: Question; readonly error?: undefined }
  | { readonly question?: Question | undefined; readonly error: 'FORMERR' | 'NOTIMP' | 'BADVERS' }
);

/** Undefined for a packet that must not get a response. Never throws. */
export function readQuery(packet: Buffer): Query | undefined {
  if (packet.length < headerBytes) return undefined;
  const [id, flags] = [packet.readUInt16BE(0), packet.readUInt16BE(2)];
  // Two servers that responded to responses would never stop.
  if (flags & responseFlag) return undefined;
  const decoded = decodeWithinLimits(packet);
  const question = questionOf(packet, decoded ?? decodeQuestion(packet));
  const [opt, secondOpt] = decoded?.additionals?.filter((record) => record.type === 'OPT') ?? [];
  const edns = ednsOf(packet);
  const query = { id, flags, question, edns };
  if (edns && edns.version > 0) return { ...query, error: 'BADVERS' };
  if (flags & opcodeMask) return { ...query, error: 'NOTIMP' };
  if (!decoded || !question || secondOpt || (opt && opt.name !== '.')) return { ...query, error: 'FORMERR' };
  return { id, flags, question, edns };
}

function decodeWithinLimits(packet: Buffer): DecodedPacket | undefined {
  // The library allocates by the header's counts.
  const records = packet.readUInt16BE(6) + packet.readUInt16BE(8) + packet.readUInt16BE(10);
  if (packet.length > maxQueryBytes || packet.readUInt16BE(4) > 1 || records > maxRecords) return undefined;
  try {
    const decoded = decode(packet);
    // The library accepts a last record that is cut short.
    return decode.bytes > packet.length ? undefined : decoded;
  } catch {
    return undefined;
  }
}

/** Ignores the records, one of which is damaged. */
function decodeQuestion(packet: Buffer): DecodedPacket | undefined {
  return decodeWithinLimits(Buffer.from(packet.subarray(0, maxQueryBytes)).fill(0, 6, headerBytes));
}

/**
 * Also finds the OPT record of a packet that the library can't decode. Without one in the FORMERR, a resolver concludes that
 * the server doesn't support EDNS (RFC 6891, section 7).
 */
function ednsOf(packet: Buffer): Edns | undefined {
  const end = Math.min(packet.length, maxQueryBytes);
  let offset = headerBytes;
  for (let left = packet.readUInt16BE(4); left > 0 && offset < end; left -= 1)
    offset = endOfName(packet, offset) + 4;
  const before = packet.readUInt16BE(6) + packet.readUInt16BE(8);
  for (let index = 0; index < before + packet.readUInt16BE(10); index += 1) {
    offset = endOfName(packet, offset);
    if (offset + fixedBytes > end) break;
    if (index >= before && packet.readUInt16BE(offset) === optType) {
      const dnssecOk = (packet.readUInt16BE(offset + 6) & DNSSEC_OK) !== 0;
      return { version: packet.readUInt8(offset + 5), size: packet.readUInt16BE(offset + 2), dnssecOk };
    }
    offset += fixedBytes + packet.readUInt16BE(offset + 8);
  }
  return undefined;
}

function endOfName(packet: Buffer, start: number): number {
  let offset = start;
  for (let length = packet[offset]; length; length = packet[offset]) {
    if (length > maxLabelBytes) return offset + 2;
    offset += 1 + length;
  }
  return offset + 1;
}

/** The library joins labels with dots and reads them as UTF-8, which makes different names look the same. */
function questionOf(packet: Buffer, decoded: DecodedPacket | undefined): Question | undefined {
  const [question] = decoded?.questions ?? [];
  if (!question) return undefined;
  const labels: string[] = [];
  let offset = headerBytes;
  for (let length = packet[offset]; length; length = packet[offset]) {
    // A pointer in the first name could only lead into the header.
    if (length > maxLabelBytes) return undefined;
    const label = packet.toString('latin1', offset + 1, offset + 1 + length);
    labels.push(label.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase()));
    offset += 1 + length;
  }
  const bytes = packet.subarray(headerBytes, offset + 5);
  return { bytes, labels, type: question.type, class: question.class ?? 'IN' };
}
