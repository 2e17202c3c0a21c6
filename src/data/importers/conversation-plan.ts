import { nodesOfLine } from '../../model/markup/parse-markup.js';
import { shownText, type MarkupNode } from '../../model/markup/markup-node.js';
import type { ImportPlace, PersonOutcome } from '../../model/imports.js';
import { maxTitle, maxTopic } from '../../model/limits.js';
import type { ChannelPlan } from './channel-plan.js';
import { oneLine, shortened } from './names.js';
import type { FoundConversation } from './read-source.js';
import type { Names, Source } from './source/source.js';
import type { Refusal, Tally } from './tally.js';

/** The accounts of an export's people, by their keys. Without those that were deleted. */
export type Accounts = ReadonlyMap<string, PersonOutcome>;

/** What a conversation of the export becomes here. */
export type ConversationPlan = {
  readonly key: string;
  readonly tally: Tally;
  /** What the report calls it. */
  readonly label: string;
  /** Why nothing of it is imported. */
  readonly refusal: Refusal | undefined;
  /** Undefined for a group. */
  readonly direct: ImportPlace | undefined;
  /** For a direct conversation: the group that gets its history if the two have written to each other here already. */
  readonly group: ImportPlace;
  readonly title: string;
  readonly topic: string;
  readonly handle: string;
  readonly createTime: number;
  readonly archived: boolean;
  readonly open: boolean;
  /** Only its members could read it in the other chat. */
  readonly isPrivate: boolean;
  /** Its key is its name, which another channel can have had in an earlier export. */
  readonly isKnownByName: boolean;
  /** The last one becomes the owner. */
  readonly members: readonly (PersonOutcome & { readonly moderator: boolean })[];
  /** Becomes the owner of a public channel that has no members. */
  readonly keeper: PersonOutcome | undefined;
  readonly creator: PersonOutcome | undefined;
};

export type PlanDependencies = {
  readonly source: Source;
  readonly sourceName: string;
  readonly accounts: Accounts;
  readonly channels: ReadonlyMap<string, ChannelPlan>;
  /** The keys under which chats with renamed people are stored, by their keys in the export. */
  readonly storedKeys: ReadonlyMap<string, string>;
  readonly names: Names;
  /** Nobody can join the groups without an invitation. */
  readonly closed: boolean;
};

export function planConversation(found: FoundConversation, parts: PlanDependencies): ConversationPlan {
  const { key, channel, first } = found;
  const { source, sourceName, accounts } = parts;
  const tally = found.tally.copy();
  const keys = [...new Set(channel?.members)];
  const moderators = new Set(channel?.moderators);
  const living = keys.flatMap((one) => {
    const account = accounts.get(one);
    return account ? [{ ...account, moderator: moderators.has(one) && account.canOwn }] : [];
  });
  const present = [...new Map(living.map((one) => [one.accountId, one])).values()];
  const isChat = channel?.kind === 'chat';
  const isDirect = isChat && keys.length <= 2;
  if (!isDirect) {
    tally.counts.members.inFile = keys.length;
    tally.leave('members', 'account_deleted', keys.length - living.length);
    tally.leave('members', 'twice', living.length - present.length);
  }
  const creator = accounts.get(channel?.creator ?? '');
  const able = present.filter(({ canOwn }) => canOwn);
  const owner =
    able.find(({ accountId }) => accountId === creator?.accountId) ??
    able.find(({ moderator }) => moderator) ??
    able[0] ??
    present[0];
  // Whoever keeps a public channel sees nothing that was not open to all.
  const needsKeeper = channel?.kind === 'public' && !owner;
  const keeper = needsKeeper
    ? [creator, accounts.get(first?.author ?? ''), ...accounts.values()].find((one) => one?.canOwn)
    : undefined;
  const people = present.map(({ username }) => username).join(', ');
  const { handle = '', merge } = parts.channels.get(key) ?? {};
  const title = isChat ? people : (channel?.title ?? key);
  const topic = topicText(nodesOfLine(source.convert(channel?.topic ?? '', parts.names, key))).replace(
    /[^\P{Cc}\n\t]/gu,
    '',
  );
  const isOrphan = isDirect && living.length < keys.length;
  const createTime = Math.min(
    channel && channel.createTime > 0 ? channel.createTime : Infinity,
    first?.time ?? Infinity,
    Number.MAX_SAFE_INTEGER,
  );
  const unlisted = source.isFileComments?.(key) ? 'file_comments' : 'unlisted';
  const pair = present.map(({ accountId, username }) => ({ accountId, username }));
  return {
    key,
    tally,
    handle,
    keeper,
    createTime,
    label: handle === '' ? oneLine(title, maxTitle) || key : `#${handle}`,
    refusal: !channel ? unlisted : isOrphan ? 'closed' : (owner ?? keeper) ? undefined : 'nobody',
    direct: isDirect ? { source: sourceName, key: '', pair } : undefined,
    group: {
      source: sourceName,
      key: parts.storedKeys.get(key) ?? key,
      pair: [],
      ...(merge === 'now' && { mergeInto: handle }),
    },
    title: oneLine(isDirect ? `${title} (${source.program})` : title, maxTitle) || handle || 'Untitled',
    topic: shortened(channel?.archived ? `Archived. ${topic}`.trim() : topic, maxTopic),
    archived: channel?.archived ?? false,
    open: channel?.kind === 'public' && !parts.closed,
    isPrivate: channel?.kind !== 'public',
    isKnownByName: source.program === 'Mattermost' && !isChat,
    members: [...present.filter((one) => one !== owner), ...(owner ? [owner] : [])],
    creator: creator ?? owner ?? keeper,
  };
}

/** A topic is plain text, so the address of a link follows its label. */
function topicText(nodes: readonly MarkupNode[]): string {
  const texts = nodes.map((node) => {
    if (node.kind === 'labelled') return `${shownText(node.parts)} (${node.href})`;
    return node.kind === 'bold' || node.kind === 'italic' || node.kind === 'strike'
      ? topicText(node.parts)
      : shownText([node]);
  });
  return texts.join('');
}
