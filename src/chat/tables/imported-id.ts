import type { MessageRecord } from './message-record.js';

/** Clients can't send an id with a space, so nobody can pass a message off as an imported one. */
const prefix = 'i ';

export const importedIdPattern = /^i [A-Za-z0-9_-]{11}$/;

/** The client message id of an imported message. A later import recognises the message by it. */
export function importedId(id: Uint8Array): string {
  return prefix + Buffer.from(id.buffer, id.byteOffset, id.length).toString('base64url');
}

export function idBytesOf({ clientMessageId }: Pick<MessageRecord, 'clientMessageId'>): Buffer {
  return Buffer.from(clientMessageId.slice(prefix.length), 'base64url');
}

/** Whether the message is from another chat. It notifies nobody, and is never unread. */
export function isImported({ clientMessageId }: Pick<MessageRecord, 'clientMessageId'>): boolean {
  return clientMessageId.startsWith(prefix);
}
