import type { FileKind } from '../../model/content/file-kind.js';
import { legacyKindOfName } from '../../model/content/legacy.js';
import type { NewFile } from './file-client.js';

/** The kind of a file in the outbox, which version 0.3 may have put there. Undefined for an ordinary file. */
export function waitingKind({ name, kind }: Pick<NewFile, 'name' | 'kind'>): FileKind | undefined {
  return kind === null ? undefined : (kind ?? legacyKindOfName(name));
}
