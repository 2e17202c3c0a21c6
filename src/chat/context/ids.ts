import { createHash } from 'node:crypto';
import { isEncrypted } from '../../model/content/encryption.js';
import { ChatError } from '../errors/chat-error.js';

/** Returns `count` random bytes that nobody can guess. A parameter, so that tests can repeat a run. */
export type RandomBytes = (count: number) => Uint8Array;

/** 128 random bits, so that ids never collide. */
export function newAccountId(random: RandomBytes): string {
  return Buffer.from(random(16)).toString('base64url');
}

/** The members of a direct conversation in their stored order. One member if both are the same. */
export function directMembers(first: string, second: string): string[] {
  if (first === second) return [first];
  return first < second ? [first, second] : [second, first];
}

/** Derived from the members, so that both can open the conversation at the same time. */
export function directConversationId(first: string, second: string): string {
  const hash = createHash('sha256').update(`direct\0${directMembers(first, second).join('\0')}`);
  return hash.digest().subarray(0, 16).toString('base64url');
}

/** Whether a text has the form of an account id or a direct conversation's id. */
export function isId(text: string): boolean {
  return /^[A-Za-z0-9_-]{22}$/.test(text);
}

/** Tells groups and direct conversations apart by the form of their ids. */
export function isGroupId(text: string): boolean {
  return /^g[A-Za-z0-9_-]{22}$/.test(text);
}

/** For features that need a message's text, or that add members without a signature. Throws ENCRYPTION_EXCLUDES. */
export function requireUnencrypted(conversationId: string): void {
  if (isEncrypted(conversationId)) throw new ChatError('ENCRYPTION_EXCLUDES');
}

export function newGroupId(random: RandomBytes): string {
  return `g${Buffer.from(random(16)).toString('base64url')}`;
}

/** Always the same for the same account and `clientGroupId`, so that a retry finds the first group. */
export function groupIdOf(accountId: string, clientGroupId: string): string {
  const hash = createHash('sha256').update(`group\0${accountId}\0${clientGroupId}`);
  return `g${hash.digest().subarray(0, 16).toString('base64url')}`;
}

/** The same for the same people, in any order. `generation`: how many such groups they have had before. */
export function unnamedGroupId(accountIds: readonly string[], generation: number): string {
  return groupIdOf([...accountIds].sort().join(' '), `unnamed\0${generation}`);
}

/** Always the same for the same account, `clientFileId` and reach, so that an upload can be continued. */
export function fileIdOf(accountId: string, clientFileId: string, reach?: 'all'): string {
  const hash = createHash('sha256').update(`file\0${accountId}\0${clientFileId}`);
  if (reach) hash.update(`\0${reach}`);
  return hash.digest().subarray(0, 16).toString('base64url');
}

/** Throws CONVERSATION_ID_MISSING, or CONVERSATION_NOT_FOUND for a text that can't be an id. */
export function checkConversationId(conversationId: string): void {
  if (conversationId === '') throw new ChatError('CONVERSATION_ID_MISSING');
  if (!isId(conversationId) && !isGroupId(conversationId)) throw new ChatError('CONVERSATION_NOT_FOUND');
}

/** Like `checkConversationId`, and throws NOT_A_GROUP for a direct conversation. */
export function checkGroupId(id: string): void {
  checkConversationId(id);
  if (!isGroupId(id)) throw new ChatError('NOT_A_GROUP');
}
