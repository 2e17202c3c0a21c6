import type { Message } from '../types.js';
import type { FileKind } from './file-kind.js';

/** The voice message or sticker of a message that has nothing else. */
export function soleKind({
  withoutText,
  files = [],
}: Pick<Message, 'withoutText' | 'files'>): FileKind | undefined {
  return withoutText && files.length === 1 ? files[0]?.kind : undefined;
}
