import { legacyContent, legacyFileKind } from '../../model/content/legacy.js';
import type { FileInfo, Message } from '../types.js';

/** Parses cached JSON. The messages that version 0.3 has cached get their content, and their files a kind. */
export function parseCached(json: string): unknown {
  return JSON.parse(json, (key, value: unknown) => {
    if (key === 'lastMessage') return typedMessage(value as Message);
    const isList = Array.isArray(value) && ['messages', 'quoted', 'pins'].includes(key);
    return isList ? (value as Message[]).map(typedMessage) : value;
  });
}

function typedMessage(message: Message): Message {
  const { files, content = legacyContent(message) } = message;
  return { ...message, ...(content && { content }), ...(files && { files: files.map(typedFile) }) };
}

function typedFile(file: FileInfo): FileInfo {
  const { kind = legacyFileKind(file) } = file;
  return kind ? { ...file, kind } : file;
}
