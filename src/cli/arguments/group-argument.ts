import { encryptedPrefix } from '../../client-node/encrypted-names.js';
import type { ChatClient } from '../../client/chat-client.js';
import { findGroup } from '../../client/lookup/find-group.js';
import { groupNameOf } from '../../client/rules/conversation-names.js';
import type { Conversation, Group } from '../../client/types.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { findTarget } from './target.js';

export const groupHelp = "a channel such as '#ops', or id:ID";

/** A group of the user, as an argument names it. Throws ClientError, for example GROUP_NOT_FOUND, or CliError. */
export async function groupFrom(
  client: ChatClient,
  argument: string,
): Promise<Conversation & { readonly group: Group }> {
  const conversation = ['id:', encryptedPrefix].some((prefix) => argument.startsWith(prefix))
    ? await client.getConversation(await findTarget(client, argument))
    : await findGroup(client, argument);
  const { group } = conversation;
  if (group) return { ...conversation, group };
  const message = 'This is a direct message, not a channel. (NOT_A_GROUP)';
  throw new CliError(exitStatus.refused, message, { reason: 'NOT_A_GROUP' });
}

/** The name of a group, as an argument can give it. */
export function nameOf(group: Conversation): string {
  return groupNameOf(group) ?? group.title;
}
