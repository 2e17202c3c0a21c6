import { createHash } from 'node:crypto';

const maxClientMessageId = 64;

/** The same ids as for a message that is sent at once. */
export function isScheduledId(id: string): boolean {
  return id.length <= maxClientMessageId && /^[\x21-\x7e]+$/.test(id);
}

/** The id of the sent message. A hash has another prefix, so that it never equals the result for a short id. */
export function clientMessageIdOf(id: string): string {
  const plain = `scheduled-${id}`;
  return plain.length <= maxClientMessageId
    ? plain
    : `scheduled:${createHash('sha256').update(id).digest('base64url')}`;
}
