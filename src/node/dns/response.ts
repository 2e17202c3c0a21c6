import {
  AUTHORITATIVE_ANSWER,
  CHECKING_DISABLED,
  DNSSEC_OK,
  RECURSION_DESIRED,
  TRUNCATED_RESPONSE,
  encode,
  type Answer,
} from 'dns-packet';
import { fixedBytes, headerBytes, opcodeMask, type Query } from './query.js';

export const rcodes = {
  NOERROR: 0,
  FORMERR: 1,
  SERVFAIL: 2,
  NXDOMAIN: 3,
  NOTIMP: 4,
  REFUSED: 5,
  BADVERS: 16,
};
export type Rcode = keyof typeof rcodes;
export type Transport = 'udp' | 'tcp';

export type Response = {
  readonly rcode: Rcode;
  readonly answers?: readonly Answer[];
  readonly authorities?: readonly Answer[];
  /** The addresses of name servers, one list for each name and type. Lists that don't fit are left out. */
  readonly glue?: readonly (readonly Answer[])[];
  /** Tells the client to ask again over TCP. */
  readonly truncated?: boolean;
};

const plainUdpBytes = 512;
/** Fits into the smallest IPv6 packet, so that responses are never fragmented. */
export const maxUdpBytes = 1_232;
const maxTcpBytes = 65_535;
const pointerFlag = 0xc0_00;
const maxPointer = 0x3f_ff;

/** The packet for a response. If the records don't fit, it has none, and is marked as truncated. */
export function writeResponse(query: Query, response: Response, transport: Transport): Buffer {
  const { rcode, answers = [], authorities = [], glue = [], truncated = false } = response;
  const opt = optRecord(query, rcode);
  const room = sizeLimit(query, transport) - opt.length;
  const body = new Body(query);
  if (!body.add([...answers, ...authorities], room))
    return writeResponse(query, { rcode, truncated: true }, transport);
  const added = glue.filter((records) => body.add(records, room)).flat();

  const flags =
    (query.flags & (opcodeMask | RECURSION_DESIRED | CHECKING_DISABLED)) |
    (rcode === 'NOERROR' || rcode === 'NXDOMAIN' ? AUTHORITATIVE_ANSWER : 0) |
    (truncated ? TRUNCATED_RESPONSE : 0) |
    (rcodes[rcode] & 0xf);
  const header = encode({ type: 'response', id: query.id, flags });
  const counts = [
    query.question ? 1 : 0,
    answers.length,
    authorities.length,
    added.length + (query.edns ? 1 : 0),
  ];
  for (const [index, count] of counts.entries()) header.writeUInt16BE(count, 4 + 2 * index);
  return Buffer.concat([header, ...body.parts, opt]);
}

function sizeLimit({ edns }: Query, transport: Transport): number {
  if (transport === 'tcp') return maxTcpBytes;
  return Math.min(maxUdpBytes, Math.max(plainUdpBytes, edns?.size ?? 0));
}

/** Unknown options and flags are not repeated (RFC 6891). */
function optRecord({ edns }: Query, rcode: Rcode): Buffer {
  if (!edns) return Buffer.alloc(0);
  return encodeRecord({
    type: 'OPT',
    name: '.',
    udpPayloadSize: maxUdpBytes,
    extendedRcode: rcodes[rcode] >> 4,
    ednsVersion: 0,
    flags: edns.dnssecOk ? DNSSEC_OK : 0,
    flag_do: edns.dnssecOk,
    options: [],
  });
}

function encodeRecord(record: Answer): Buffer {
  return encode({ answers: [record] }).subarray(headerBytes);
}

/** The question and the records. The library doesn't compress names, so this replaces each record's name with a pointer. */
class Body {
  readonly parts: Buffer[] = [];
  private end = headerBytes;
  /** Where each name is in the packet. */
  private readonly offsets = new Map<string, number>();

  constructor({ question }: Query) {
    if (!question) return;
    let offset = headerBytes;
    for (const [index, label] of question.labels.entries()) {
      const suffix = question.labels.slice(index);
      if (!suffix.some((part) => part.includes('.'))) this.offsets.set(suffix.join('.'), offset);
      offset += 1 + label.length;
    }
    this.parts.push(question.bytes);
    this.end += question.bytes.length;
  }

  /** Adds all of the records, or none if the packet would be longer than `room`. */
  add(records: readonly Answer[], room: number): boolean {
    let { end } = this;
    const parts = records.map((record) => {
      const part = this.compressed(record);
      const data = end + 2 + fixedBytes;
      if (record.type === 'NS' && data <= maxPointer) this.offsets.set(record.data, data);
      end += part.length;
      return part;
    });
    if (end > room) return false;
    this.parts.push(...parts);
    this.end = end;
    return true;
  }

  private compressed(record: Answer): Buffer {
    const offset = this.offsets.get(record.name);
    if (offset === undefined) return encodeRecord(record);
    const pointer = Buffer.alloc(2);
    pointer.writeUInt16BE(pointerFlag | offset);
    return Buffer.concat([pointer, encodeRecord({ ...record, name: '.' }).subarray(1)]);
  }
}
