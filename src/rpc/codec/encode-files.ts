import type { MessageInitShape } from '@bufbuild/protobuf';
import type { FileSchema } from '../../api/holdfast/v1/conversation_pb.js';
import type { FileInfo } from '../../chat/context/types.js';
import { legacyFileKind } from '../../model/content/legacy.js';
import { encodeFileKind } from '../../wire/content.js';

export function encodeFile({
  size,
  storedBytes,
  kind,
  ...file
}: FileInfo): MessageInitShape<typeof FileSchema> {
  return {
    ...file,
    size: BigInt(size),
    storedBytes: BigInt(storedBytes),
    // Without the empty kind, clients of 0.6.0 would go by the name.
    kind: kind ? encodeFileKind(kind) : legacyFileKind({ ...file, size }) && {},
  };
}
