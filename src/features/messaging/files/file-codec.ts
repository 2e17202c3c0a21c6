import { FilePreview, type FilePlace as ApiPlace } from '../../../api/holdfast/v1/file_pb.js';
import type { SentFiles } from '../../../chat/context/types.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { encodeFile } from '../../../rpc/codec/encode-files.js';
import type { FilePlace, PreviewPixels } from './files.js';

// Converts between the domain's types and the API's, for the routes and for HTTP.

export function encodeSentFiles(sent: SentFiles) {
  return { ...sent, files: sent.files.map(encodeFile) };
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
