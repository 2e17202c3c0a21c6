import { createHash } from 'node:crypto';
import { parseReaction } from '../../../model/emoji.js';
import { maxFiles } from '../../../model/file-name.js';
import {
  importLimits,
  rowsOf,
  type ImportChanges,
  type ImportMessages,
  type ImportPlace,
  type ImportedAccount,
  type ImportedReaction,
} from '../../../model/imports.js';
import { maxNameLength, namePattern } from '../../../model/limits.js';
import { maxMentions } from '../../../model/markup/mentions.js';
import { directConversationId, groupIdOf, isId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { checkText } from '../../../chat/message-log/message-text.js';
import { importReasons } from './reasons.js';

const maxKey = 1_000;
/** People whom the messages of one call can name. */
const maxNamed = 5_000;

/** Throws IMPORT_INVALID unless the condition holds. */
export function requireValid(condition: boolean): asserts condition {
  if (!condition) throw new ChatError(importReasons.IMPORT_INVALID);
}

/** Stands for something of another chat without saying what it is called there. */
export function hashOfKey(source: string, key: string): string {
  requireValid(isName(source) && key !== '' && key.length <= maxKey);
  return createHash('sha256').update(`${source}\0${key}`).digest().subarray(0, 16).toString('base64url');
}

/** The id of the conversation. No call of a person makes a group with such an id. */
export function conversationOf({ source, key, pair }: ImportPlace): string {
  if (key !== '') return groupIdOf('import', hashOfKey(source, key));
  const [one, other = one] = pair;
  requireValid(isName(source) && one !== undefined && other !== undefined && pair.length <= 2);
  checkAccounts(pair);
  return directConversationId(one.accountId, other.accountId);
}

export function checkAccounts(accounts: readonly ImportedAccount[], most = maxNamed): void {
  requireValid(accounts.length <= most);
  requireValid(accounts.every(({ accountId, username }) => isId(accountId) && isName(username)));
  requireValid(new Set(accounts.map(({ accountId }) => accountId)).size === accounts.length);
}

/** Throws IMPORT_INVALID, IMPORT_TOO_LARGE, or an error about a text. */
export function checkMessages({ afterSeq, people, messages }: ImportMessages): void {
  checkAccounts(people);
  let [rows, bytes] = [0, 0];
  for (const [i, message] of messages.entries()) {
    const { id, author, text, threadSeq, reactions, fileIds, mentions, createTime, editTime } = message;
    requireValid(id.length === importLimits.idBytes && author < people.length && threadSeq <= afterSeq + i);
    requireValid(Number.isSafeInteger(createTime) && Number.isSafeInteger(editTime));
    requireValid(fileIds.length <= maxFiles && mentions.length <= maxMentions);
    requireValid(
      areDistinct(fileIds) && areDistinct(mentions) && mentions.every((one) => one < people.length),
    );
    if (text !== '') checkText(text);
    else if (fileIds.length === 0) requireValid(reactions.length === 0 && !message.pinned && threadSeq === 0);
    checkReactions(reactions, people.length);
    rows += rowsOf(message, threadSeq > 0);
    bytes += Buffer.byteLength(text);
  }
  requireValid(
    messages.length > 0 && messages.length <= importLimits.rows && bytes <= importLimits.textBytes,
  );
  // `rowsOf` is an upper bound, so the commit decides. This only limits the work before the commit.
  if (rows > 2 * importLimits.rows) throw new ChatError(importReasons.IMPORT_TOO_LARGE);
}

/** Throws IMPORT_INVALID, or an error about the text. */
export function checkChanges(request: ImportChanges): void {
  const { seq, people, reactions, text, editTime, file, validateOnly } = request;
  requireValid(!file || (people.length > 0 && text === '' && !validateOnly));
  checkAccounts(people, importLimits.reactions);
  checkReactions(reactions, people.length);
  requireValid(Number.isSafeInteger(seq) && Number.isSafeInteger(editTime));
  if (text !== '') checkText(text);
}

function checkReactions(reactions: readonly ImportedReaction[], people: number): void {
  if (reactions.length === 0) return;
  requireValid(reactions.length <= importLimits.emojis && areDistinct(reactions.map(({ emoji }) => emoji)));
  for (const { emoji, people: who } of reactions) {
    requireValid(parseReaction(emoji) === emoji && who.length > 0 && areDistinct(who));
    requireValid(who.every((one) => one < people));
  }
  requireValid(reactions.reduce((sum, one) => sum + one.people.length, 0) <= importLimits.reactions);
}

function areDistinct(all: readonly unknown[]): boolean {
  return all.length < 2 || new Set(all).size === all.length;
}

function isName(text: string): boolean {
  return text.length <= maxNameLength && namePattern.test(text);
}
