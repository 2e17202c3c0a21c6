import { createHash } from 'node:crypto';
import type { EditBase } from '../../../model/edit-base.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import type { MessageRecord } from '../../tables/message-record.js';

/** A mark begins with this many characters of the edit id's hash; the rest comes from the text's hash. */
const idLength = 12;
const markLength = 18;

/**
 * Identifies an edit in a few characters, so that a repeated call is recognised: parts of the hashes of the
 * client's edit id and of the text.
 */
export function markOf(clientEditId: string, text: string): string {
  return `${hash(clientEditId).slice(0, idLength)}${hash(text)}`.slice(0, markLength);
}

/** The part of a text that a retry must repeat. Encrypting the same text again gives another ciphertext. */
export function comparedText(conversationId: string, text: string): string {
  return isEncrypted(conversationId) ? '' : text;
}

/** Whether two marks come from the same edit id. */
export function isSameEdit(one: string, other: string): boolean {
  return one.slice(0, idLength) === other.slice(0, idLength);
}

/** Whether `base` is the current version of a message. `marks`: of its edits, oldest first. */
export function isCurrentVersion(
  conversationId: string,
  base: EditBase,
  record: MessageRecord,
  marks: readonly string[],
): boolean {
  const { clientEditId, editTime = 0 } = base;
  if (clientEditId === undefined) return editTime === record.editTime;
  return marks.at(-1) === markOf(clientEditId, comparedText(conversationId, record.text ?? ''));
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('base64url');
}
