import { teamNotes } from '../../../client-node/team-notes.js';
import type { ChatClient } from '../../../client/chat-client.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { findGroup } from '../../../client/lookup/find-group.js';
import { TeamClient } from '../../../client/rpc/team-client.js';
import { isFound } from '../../../client/rules/conversation-names.js';
import {
  aliasesOfAll,
  bareName,
  mentionOfAll,
  mentionedIn,
  online,
} from '../../../client/rules/text-validation.js';
import type { Conversation, Message, OutboxTarget } from '../../../client/types.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { formatTarget } from '../../arguments/target.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';

/** Members up to which everybody can be mentioned without a question. */
const fewMembers = 10;
/** The maximum of names that are checked after sending. */
const checkedNames = 5;

/** Asks before a message notifies all members of a large group, or all who are online. Throws CliError. */
export async function confirmMentionOfAll(
  session: CliSession,
  client: ChatClient,
  { target, text, yes }: { readonly target: OutboxTarget; readonly text: string; readonly yes: boolean },
): Promise<void> {
  const names = mentionedIn(text);
  if (yes || target.username !== undefined || !(mentionOfAll(names) || names.includes(online))) return;
  const found = await find(client, target);
  const count = found?.group?.memberCount ?? 0;
  if (!found || count <= fewMembers) return;
  const members = await aliasMembers(client, found.id, names);
  const word = mentionOfAll(names.filter((one) => !members.includes(one)));
  const isAll = word !== undefined;
  if (!isAll && !names.includes(online)) return;
  const name = printable(formatTarget(target));
  await confirm(session, {
    question: isAll
      ? `This notifies all ${count} members of ${name}. Send it?`
      : `This notifies everyone who is online in ${name} (${count} members in total). Send it?`,
    effect: isAll
      ? `${word} notifies all ${count} members of ${name}`
      : `@here notifies everyone who is online in ${name} (${count} members in total)`,
    yes,
  });
}

/** Those of the names that are aliases of `@all`, but belong to a member. Empty if no server can tell now. */
async function aliasMembers(
  client: ChatClient,
  conversationId: string,
  names: readonly string[],
): Promise<readonly string[]> {
  const members: string[] = [];
  try {
    for (const pattern of names.filter((name) => aliasesOfAll.includes(name))) {
      const { items } = await client.groups.listMembers({ conversationId, pattern }, { patience: 0 });
      if (items.some(({ username }) => username.toLowerCase() === pattern)) members.push(pattern);
    }
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
  }
  return members;
}

/** Tells the sender which mentions in a message to a group have notified nobody. */
export async function tellUnmentioned(
  session: CliSession,
  client: ChatClient,
  { target, message, me }: { readonly target: OutboxTarget; readonly message: Message; readonly me: string },
): Promise<void> {
  if (session.options.json) return;
  for (const note of await teamNotes(TeamClient.of(client), message)) session.output.note(note);
  if (target.group === undefined) return;
  const { text, mentions = [], teams = [] } = message;
  const reached = [me, ...teams.map(({ name }) => name), ...mentions.map(({ username }) => username)].map(
    (name) => name.toLowerCase(),
  );
  const isReached = (name: string) => reached.some((one) => one === name || bareName(one) === name);
  const names = mentionedIn(text);
  const word = mentionOfAll(names.filter((name) => name === '' || !isReached(name)));
  if (word && !mentions.some(({ everyone }) => everyone)) {
    session.output.note(
      `${word} did not notify anyone. In large channels, only moderators and owners can use it.`,
    );
  }
  if (names.includes(online) && mentions.length === 0) {
    session.output.note(
      '@here did not notify anyone. Either no other member is online, or only moderators can use it in this channel.',
    );
  }
  // A name at the end of a sentence is there with its period and without.
  const missed = names.filter(
    (name) =>
      name !== '' &&
      name !== online &&
      !aliasesOfAll.includes(name) &&
      bareName(name) === name &&
      !isReached(name),
  );
  for (const name of missed.slice(0, checkedNames)) {
    // Looking the name up would show the server a word of an encrypted text.
    const note = isEncrypted(message.conversationId)
      ? nobodyNamed(name)
      : await explanation(session, client, target.group, name);
    session.output.note(note);
  }
}

async function explanation(
  session: CliSession,
  client: ChatClient,
  group: string,
  name: string,
): Promise<string> {
  try {
    const { username } = await client.getAccount(name, { patience: 0 });
    const add = session.output.commandLine(`channel add ${shellWord(group)} ${username}`);
    return `${username} is not in ${printable(group)} and was not notified. To add ${username}: ${add}`;
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    return nobodyNamed(name);
  }
}

function nobodyNamed(name: string): string {
  return `@${name} did not notify anyone, because no member has that username.`;
}

/** Undefined if no server can tell now. The message is kept then, and must not be lost because of a question. */
async function find(client: ChatClient, target: OutboxTarget): Promise<Conversation | undefined> {
  try {
    const options = { patience: 0 };
    return isFound(target)
      ? await client.getConversation(target, options)
      : await findGroup(client, target.group, options);
  } catch (error) {
    if (error instanceof ClientError) return undefined;
    throw error;
  }
}
