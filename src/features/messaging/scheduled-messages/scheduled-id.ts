import { createHash } from 'node:crypto';

const maxClientMessageId = 64;

/** The same ids as for a message that is sent at once. */
export function isScheduledId(id: string): boolean {
  return id.length <= maxClientMessageId && /^[\x21-\x7e]+$/.test(id);
}

/** Whether the id needs schema 6 and export version 6. Programs with schema 5 cannot cancel or import it. */
export function isExtendedId(id: string): boolean {
  return isScheduledId(id) && !/^[\w-]{1,32}$/.test(id);
}

/** The id of the sent message. A hash has another prefix, so that it never equals the result for a short id. */
export function clientMessageIdOf(id: string): string {
  const plain = `scheduled-${id}`;
  return plain.length <= maxClientMessageId
    ? plain
    : `scheduled:${createHash('sha256').update(id).digest('base64url')}`;
}
