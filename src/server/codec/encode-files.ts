import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { FileSchema } from '../../api/holdfast/v1/conversation_pb.js';
import { FilePreview } from '../../api/holdfast/v1/file_pb.js';
import type { FilePlace as ApiPlace, SentFilesSchema } from '../../api/holdfast/v1/file_pb.js';
import type { FileInfo, SentFiles } from '../../chat/context/types.js';
import type { FilePlace, PreviewPixels } from '../../features/files/files.js';
import { legacyFileKind } from '../../model/content/legacy.js';
import { encodeFileKind } from '../../wire/content.js';
import { decodeSeq } from './decode.js';

// Converts files between the domain's types and the API's.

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
    // Without the empty kind, clients would go by the name, as they must with nodes of 0.3.
    kind: kind ? encodeFileKind(kind) : legacyFileKind({ ...file, size }) && {},
  };
}

export function encodeSentFiles(sent: SentFiles): MessageInitShape<typeof SentFilesSchema> {
  const { seq, sender, createTime, files } = sent;
  return { seq: BigInt(seq), sender, createTime: timestampFromMs(createTime), files: files.map(encodeFile) };
}

export function decodePlace(place: ApiPlace | undefined): FilePlace {
  const { fileId = '', conversationId = '', seq = 0n, accountId = '' } = place ?? {};
  return placeOf(fileId, { conversationId, seq: decodeSeq(seq), accountId });
}

/** `seq` 0, and empty texts: missing. */
export function placeOf(
  fileId: string,
  { conversationId, seq, accountId }: { conversationId: string; seq: number; accountId: string },
): FilePlace {
  if (accountId !== '') return { fileId, accountId };
  if (conversationId === '') return { fileId };
  return seq === 0 ? { fileId, groupId: conversationId } : { fileId, message: { conversationId, seq } };
}

/** Undefined for the file itself. */
export function decodePreview(preview: FilePreview): PreviewPixels | undefined {
  if (preview === FilePreview.SMALL) return 320;
  return preview === FilePreview.LARGE ? 1_280 : undefined;
}
