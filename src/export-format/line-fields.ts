import { z } from 'zod';
import { isGroupId, isId } from '../chat/context/ids.js';
import { importedIdPattern } from '../chat/tables/imported-id.js';
import { encryptionLimits, isEncrypted } from '../model/content/encryption.js';
import { clientIdPattern, maxTextBytes } from '../model/limits.js';

// Fields that several kinds of lines have.

export const id = z.string().refine(isId);
export const groupId = z.string().refine(isGroupId);
export const conversationId = z.string().refine((text) => isId(text) || isGroupId(text));
export const seq = z.int().min(1);
export const count = z.int().min(0);
export const seqs = z.array(seq).max(1_000);
/** In the format of Date.toISOString. */
export const time = z.string().refine((text) => {
  const milliseconds = Date.parse(text);
  return !Number.isNaN(milliseconds) && new Date(milliseconds).toISOString() === text;
});
/** Of a person, or since version 4 of a bot. */
export const username = z.string().regex(/^(?:[A-Za-z0-9._-]{1,32}|[A-Za-z0-9._-]{1,27}\[bot\])$/);
export const clientMessageId = z
  .string()
  .refine((given) => clientIdPattern.test(given) || importedIdPattern.test(given));
export const text = opaque(maxTextBytes);
/** A message's text or ciphertext. Its line also needs `hasFittingText`. */
export const storedText = opaque(encryptionLimits.ciphertextBytes).or(z.literal(''));
/** `until`: when the setting ends. null if it does not end. */
export const notifications = z.strictObject({
  level: z.enum(['all', 'mentions', 'none']),
  until: time.nullable(),
});

/** Any text of 1 to `maxBytes` bytes. */
export function opaque(maxBytes: number): z.ZodString {
  return z
    .string()
    .min(1)
    .refine((given) => Buffer.byteLength(given) <= maxBytes && given.isWellFormed());
}

/** Only a ciphertext can be longer than a text. */
export const hasFittingText = z.refine<{ readonly conversation_id: string; readonly text: string | null }>(
  (line) => isEncrypted(line.conversation_id) || Buffer.byteLength(line.text ?? '') <= maxTextBytes,
  { path: ['text'] },
);

export function ascends(numbers: readonly number[]): boolean {
  return numbers.every((number, i) => i === 0 || number > (numbers[i - 1] ?? 0));
}

/** Since version 5: where a conversation is in an account's list, and since when. Missing: among the others. */
export const section = z.strictObject({ name: z.enum(['pinned', 'archive']), time });
