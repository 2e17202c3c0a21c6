// The results of the library's `toBinary` and `fromBinary`, from code that is compiled for each message type. Whatever is
// rare or invalid is left to the library (docs/development/design/requests.md#the-cpu-cost-of-a-send).
import {
  create,
  fromBinary,
  toBinary,
  type BinaryReadOptions,
  type DescMessage,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import { asBuffer } from '../as-buffer.js';
import { decoderOf, encoderOf } from './compile-codec.js';
import { WireReader } from './wire-reader.js';
import { WireWriter } from './wire-writer.js';

const writer = new WireWriter();

export function encodeBinary<D extends DescMessage>(type: D, message: MessageInitShape<D>): Buffer {
  try {
    encoderOf(type)(writer, message);
    return writer.finish();
  } catch {
    writer.finish();
    return asBuffer(toBinary(type, create(type, message)));
  }
}

/** Fields of bytes share the memory of the input. */
export function decodeBinary<D extends DescMessage>(
  type: D,
  bytes: Uint8Array,
  options?: Pick<BinaryReadOptions, 'readUnknownFields'>,
): MessageShape<D> {
  try {
    return decoderOf(type)(new WireReader(asBuffer(bytes)), bytes.length, 0) as MessageShape<D>;
  } catch {
    return fromBinary(type, bytes, options);
  }
}
