import { fileKindJson } from './content-json.js';
import type { WaitingFile } from '../../client/outbox/outbox-files.js';
import type { FileInfo, SentFiles } from '../../client/types.js';
import { iso } from './iso-time.js';

export function fileJson({ id, name, type, size, width, height, hasPreview, kind }: FileInfo) {
  return {
    id,
    name,
    type,
    size,
    width,
    height,
    has_preview: hasPreview,
    ...(kind && { kind: fileKindJson(kind) }),
  };
}

export function waitingFileJson({ name, size }: WaitingFile) {
  return { name, size };
}

export function sentFilesJson(conversationId: string, { seq, sender, createTime, files }: SentFiles) {
  return {
    conversation_id: conversationId,
    seq,
    sender,
    create_time: iso(createTime),
    files: files.map(fileJson),
  };
}
