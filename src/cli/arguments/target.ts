import type { ChatClient } from '../../client/chat-client.js';
import { printable } from '../../client/display-text/printable.js';
import { findGroup } from '../../client/lookup/find-group.js';
import { isFound, targetOfConversation } from '../../client/rules/conversation-names.js';
import type { Message, OutboxTarget, Target } from '../../client/types.js';
import { shellWord } from '../../platform/text/shell-word.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { withoutAt } from './typed-people.js';

export const whoHelp = "a username, a channel such as '#ops' or 'Night shift', or id:ID";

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

/** Parses the same, and finds the id of a group. Throws ClientError, for example GROUP_NOT_FOUND. */
export async function findTarget(client: ChatClient, who: string): Promise<Target> {
  const target = parseTarget(who);
  return isFound(target) ? target : targetOfConversation(await findGroup(client, target.group));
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
