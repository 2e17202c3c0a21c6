import { fallbackName } from '../../../model/content/fallback.js';
import { fitsKind, type Media } from '../../../model/content/file-kind.js';
import { legacyKindOfName } from '../../../model/content/legacy.js';
import { cleanFileName } from '../../../model/file-name.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { FileRecord } from '../../../chat/tables/file-tables.js';
import { isStoredKind } from '../../../chat/tables/stored-kind.js';
import type { NewFileRequest } from './files.js';
import { fileReasons } from './reasons.js';

/** What to store of a new file. Throws FILE_KIND_INVALID. */
export function nameAndKind(request: NewFileRequest): Pick<FileRecord, 'name' | 'kind'> {
  const { kind } = request;
  const name = cleanFileName(request.name);
  if (!kind || (kind.type === 'ordinary' && !legacyKindOfName(name))) return { name, kind: null };
  if (!isStoredKind(kind)) throw new ChatError(fileReasons.FILE_KIND_INVALID);
  const likelyType = `${kind.type === 'sticker' ? 'image' : 'audio'}/${name.slice(name.lastIndexOf('.') + 1)}`;
  return {
    name: kind.type === 'ordinary' ? name : fallbackName(kind, likelyType),
    kind,
  };
}

/** The name of a file once its content is known. Throws FILE_KIND_INVALID if the content does not fit its kind. */
export function finalName({ name, kind }: FileRecord, media: Media): string {
  if (!kind || kind.type === 'ordinary') return name;
  if (!fitsKind(kind, media)) throw new ChatError(fileReasons.FILE_KIND_INVALID);
  return fallbackName(kind, media.type);
}
