import { findEncryptedDirect } from '../../client-node/encrypted-direct.js';
import { EncryptedNames, encryptedPrefix } from '../../client-node/encrypted-names.js';
import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import { findGroup } from '../../client/lookup/find-group.js';
import { groupNameOf, isFound, targetOfConversation } from '../../client/rules/conversation-names.js';
import type { RequestOptions } from '../../client/transport/failover.js';
import type { Conversation, Message, OutboxTarget, Target } from '../../client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../model/content/encryption.js';
import { shellWord } from '../../platform/text/shell-word.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { withoutAt } from './typed-people.js';

export const whoHelp = "a username, a channel such as '#ops' or 'Night shift', or id:ID";

/** For `--encrypted`, which `act` turns into the prefix of the command's first argument. */
export const encryptedHelp =
  'use the encrypted direct message with a person, and refuse any unencrypted channel';

/** Adds the prefix with which `findTarget` returns only an encrypted conversation. */
export function demandEncrypted(who: string): string {
  return who.startsWith(encryptedPrefix) ? who : encryptedPrefix + who;
}

/** For commands that may have lost a group's name, because shells take an unquoted # for the start of a comment. */
export const quotesHint = "Put channel names in quotes: '#ops'";

/**
 * Parses a username, a group's name, or `id:` followed by the id of a conversation. The name of a group starts with '#',
 * unless it has a space, which no username has.
 */
export function parseTarget(who: string): OutboxTarget {
  if (who.startsWith('id:')) return { conversationId: who.slice(3) };
  if (who.startsWith('#')) return { group: who };
  return /\S\s+\S/.test(who) ? { group: `#${who}` } : { username: withoutAt(who) };
}

/** The name of a conversation in a list, as a person can copy it into a shell. */
export function shownName(name: string): string {
  return shellWord(printable(name));
}

/** The reverse of `parseTarget`. */
export function formatTarget({ username, group, conversationId }: OutboxTarget): string {
  return username ?? group ?? `id:${conversationId ?? ''}`;
}

/**
 * Parses the same, also after `encrypted:`, and finds the id of a group. Throws ClientError, for example GROUP_NOT_FOUND, or
 * CliError.
 */
export async function findTarget(
  client: ChatClient,
  who: string,
  { toSend = false, ...options }: RequestOptions & { readonly toSend?: boolean } = {},
): Promise<Target> {
  const name = withoutPrefix(who);
  const target = parseTarget(name);
  if (name !== who && target.username !== undefined)
    return { conversationId: await findEncryptedDirect(client, target.username, { toSend, ...options }) };
  const found = isFound(target)
    ? target
    : targetOfConversation(await findGroup(client, target.group, options));
  if (name === who || isEncrypted(found.conversationId)) return found;
  const message = `${name} is not end-to-end encrypted. (NOT_ENCRYPTED)`;
  throw new CliError(exitStatus.refused, message, { reason: 'NOT_ENCRYPTED' });
}

/**
 * The target of a new outbox entry. The outbox looks up ordinary names when it reaches a server. An encrypted conversation
 * gets its ID now, so that the text can't go anywhere else later.
 */
export async function outboxTarget(client: ChatClient, who: string): Promise<OutboxTarget> {
  const name = withoutPrefix(who);
  const target = parseTarget(name);
  const { group, username = '' } = target;
  if (name === who && group === undefined) return target;
  const conversationId = await EncryptedNames.of(client)?.idOf(group ?? encryptedPrefix + username);
  if (conversationId === undefined) return name === who ? target : findTarget(client, who, { toSend: true });
  try {
    return await findTarget(client, who, { toSend: true });
  } catch (error) {
    if (!(error instanceof ClientError) || error.final) throw error;
    return { conversationId, ...(group !== undefined && { group }) };
  }
}

function withoutPrefix(who: string): string {
  return who.startsWith(encryptedPrefix) ? who.slice(encryptedPrefix.length) : who;
}

/** The name of a channel or an encrypted direct conversation as commands take it; undefined for others. */
export function typedNameOf(client: ChatClient, conversation: Conversation): string | undefined {
  if (!isEncryptedDirect(conversation.id)) return groupNameOf(conversation);
  const peer = EncryptedNames.of(client)?.peerIn(conversation);
  return peer === undefined ? `id:${conversation.id}` : encryptedPrefix + peer;
}

/** The last message of a conversation. Throws CliError when there is none. */
export async function lastMessageOf(client: ChatClient, who: string): Promise<Message> {
  const { items } = await client.listMessages({ target: await findTarget(client, who), pageSize: 1 });
  const [message] = items;
  if (!message) throw new CliError(exitStatus.refused, `Your conversation with ${who} has no messages yet.`);
  return message;
}

/** The id of the conversation, which must have a message. */
export async function conversationOf(client: ChatClient, who: string): Promise<string> {
  const { conversationId } = await findTarget(client, who);
  return conversationId ?? (await lastMessageOf(client, who)).conversationId;
}
