// Estimates the heap that a request takes when parsed, from its bytes and without building anything. The constants come from
// the worst shapes that were measured (docs/development/design/connections.md#memory-for-parsed-requests).
import { ScalarType, type DescField, type DescMessage } from '@bufbuild/protobuf';
import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import { ChatError } from '../chat/errors/chat-error.js';
import type { RequestSize } from './limits/parsed-requests.js';
import { maxRequestBytes, maxRequestObjects } from './parse-request.js';

const costs = { request: 8_192, byte: 4, value: 100, object: 360 };
/** Fields and list items in Protobuf. The largest valid request has a twentieth of it. */
const maxBinaryValues = 1_000_000;

/** `%` and `\` can each encode a brace, in a form or in JSON that a string contains. */
const characterCosts = Uint16Array.from({ length: 256 }, (_, code) => {
  const character = String.fromCharCode(code);
  return (
    costs.byte + ('{%\\'.includes(character) ? costs.object : '[,&'.includes(character) ? costs.value : 0)
  );
});

/** For JSON and forms, in UTF-8 or UTF-16. Strings count as structure too, because some are parsed again. */
export function textSize(body: Uint8Array): RequestSize {
  let cost = costs.request;
  // oxlint-disable-next-line typescript/prefer-for-of -- An iterator is several times slower.
  for (let at = 0; at < body.length; at += 1) cost += characterCosts[body[at] ?? 0] ?? 0;
  return { bytes: body.length, cost };
}

/** For Protobuf. Throws REQUEST_TOO_LARGE or REQUEST_MALFORMED. */
export function binarySize(type: DescMessage, body: Uint8Array): RequestSize {
  if (body.length > maxRequestBytes) throw new ChatError('REQUEST_TOO_LARGE');
  const counter = new FieldCounter(new BinaryReader(body));
  try {
    counter.message(type, body.length);
  } catch (cause) {
    throw new ChatError('REQUEST_MALFORMED', { cause });
  }
  const { values, objects } = counter;
  if (values > maxBinaryValues || objects > maxRequestObjects) throw new ChatError('REQUEST_TOO_LARGE');
  const cost = costs.request + body.length * costs.byte + values * costs.value + objects * costs.object;
  return { bytes: body.length, cost };
}

/** Throws for wrong wire types and lengths. The library's decoder accepts some, and would find fields that weren't counted. */
class FieldCounter {
  values = 0;
  objects = 0;

  constructor(private readonly reader: BinaryReader) {}

  message(type: DescMessage, end: number): void {
    const { reader } = this;
    while (this.isBefore(end)) {
      const [number, wireType] = reader.tag();
      const field = type.fields.find((one) => one.number === number);
      if (!field) reader.skip(wireType, number);
      else if (field.fieldKind === 'map') this.entry(field, this.endOf(wireType));
      else if (
        field.fieldKind === 'list' &&
        wireType === WireType.LengthDelimited &&
        wireType !== wireTypeOf(field)
      ) {
        const listEnd = this.endOf(wireType);
        while (this.isBefore(listEnd)) this.value(field, wireTypeOf(field));
      } else this.value(field, wireType);
    }
  }

  private entry(field: DescField & { readonly fieldKind: 'map' }, end: number): void {
    this.values += 1;
    while (this.isBefore(end)) {
      const [number, wireType] = this.reader.tag();
      if (number > 2) throw new RangeError('an unknown field in a map');
      this.value(number === 1 ? { scalar: field.mapKey } : field, wireType);
    }
  }

  private value(type: ValueType, wireType: WireType): void {
    if (wireType !== wireTypeOf(type)) throw new RangeError('a wrong wire type');
    this.values += 1;
    if (type.message) {
      this.objects += 1;
      this.message(type.message, this.endOf(wireType));
    } else this.reader.skip(wireType);
  }

  private endOf(wireType: WireType): number {
    if (wireType !== WireType.LengthDelimited) throw new RangeError('a wrong wire type');
    return this.reader.uint32() + this.reader.pos;
  }

  private isBefore(end: number): boolean {
    if (this.reader.pos > end) throw new RangeError('a wrong length');
    return this.reader.pos < end;
  }
}

/** An enum has neither. */
type ValueType = { readonly message?: DescMessage | undefined; readonly scalar?: ScalarType | undefined };

const wireTypes: Partial<Record<ScalarType, WireType>> = {
  [ScalarType.STRING]: WireType.LengthDelimited,
  [ScalarType.BYTES]: WireType.LengthDelimited,
  [ScalarType.DOUBLE]: WireType.Bit64,
  [ScalarType.FIXED64]: WireType.Bit64,
  [ScalarType.SFIXED64]: WireType.Bit64,
  [ScalarType.FLOAT]: WireType.Bit32,
  [ScalarType.FIXED32]: WireType.Bit32,
  [ScalarType.SFIXED32]: WireType.Bit32,
};

function wireTypeOf({ message, scalar = ScalarType.INT32 }: ValueType): WireType {
  return message ? WireType.LengthDelimited : (wireTypes[scalar] ?? WireType.Varint);
}
