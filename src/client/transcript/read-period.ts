import type { UrgentTimeline } from '../../model/content/urgent-timeline.js';
import type { UrgentDetails } from '../../model/content/urgent.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { peopleInMessage } from '../people.js';
import { UrgentClient } from '../rpc/urgent-client.js';
import { asDeleted } from '../rules/message-changes.js';
import type { Conversation, Message, MessageVersion, Target } from '../types.js';
import { messagesIn, type Period } from './period.js';
import { patience, withinRate } from './within-rate.js';

/** A message with what only further requests tell. */
export type DetailedMessage = {
  readonly message: Message;
  /** Oldest first, without the current text. */
  readonly earlierTexts: readonly MessageVersion[];
  readonly urgency?: UrgentDetails & { readonly timeline: readonly UrgentTimeline[] };
};

export type PeriodContent = {
  readonly conversation: Conversation;
  /** Oldest first. */
  readonly messages: readonly DetailedMessage[];
  /** The first messages of threads that began before the period and continue in it, by number. */
  readonly olderRoots: ReadonlyMap<number, DetailedMessage>;
  /** By username. */
  readonly displayNames: ReadonlyMap<string, string>;
};

/** Number of profiles in one request. */
const together = 200;

/** The usernames of those who took part in a channel's call. Empty for other messages. */
export function callersIn({ content }: Message): readonly string[] {
  return content?.type === 'call' ? (content.participants ?? []) : [];
}

/** All that the caller may read of a period. Marks nothing as read. Throws ClientError, or the signal's reason. */
export async function readPeriod(
  client: ChatClient,
  request: Period & { readonly target: Target; readonly reader: string },
  signal: AbortSignal,
): Promise<PeriodContent> {
  const options = { signal, patience };
  const read = <T>(call: () => Promise<T>) => withinRate(call, client.clock, signal);
  const conversation = await read(() => client.getConversation(request.target, { signal }));
  const { id: conversationId, headSeq } = conversation;
  const { generation } = client.rewinds;
  const get = async (seq: number) =>
    (await read(() => client.changes.get({ conversationId, seqs: [seq] }, options)))[0];

  async function urgencyOf(seq: number) {
    const [urgent, name] = [UrgentClient.of(client), { conversationId, seq }];
    const details = await read(() => urgent.get(name, options));
    const timeline: UrgentTimeline[] = [];
    for (let token = ''; ;) {
      const pageToken = token;
      const page = await read(() => urgent.listTimeline(name, pageToken, options));
      timeline.push(page);
      token = page.nextPageToken;
      if (token === '') return { ...details, timeline };
    }
  }

  async function detailed(message: Message): Promise<DetailedMessage> {
    const { seq, editTime, deleted, content, text } = message;
    try {
      const isEdited = editTime !== undefined && !deleted;
      const versions = isEdited
        ? await read(() => client.changes.listVersions({ conversationId, seq }, options))
        : [];
      // An edit can arrive after the message was read.
      const earlierTexts = versions.slice(0, versions.map((one) => one.text).lastIndexOf(text));
      return { message, earlierTexts, ...(content?.type === 'urgent' && { urgency: await urgencyOf(seq) }) };
    } catch (error) {
      if (!(error instanceof ClientError && error.final)) throw error;
      const now = await get(seq);
      if (now && !now.deleted) throw error;
      return { message: asDeleted(message), earlierTexts: [] };
    }
  }

  const list: Parameters<typeof messagesIn>[0] = (page) =>
    read(() => client.listMessages({ target: { conversationId }, ...page }, options));
  const messages: DetailedMessage[] = [];
  for await (const message of messagesIn(list, headSeq, request)) messages.push(await detailed(message));
  const olderRoots = new Map<number, DetailedMessage>();
  for (const seq of new Set(messages.flatMap(({ message }) => message.threadSeq ?? []))) {
    const root = seq < (messages[0]?.message.seq ?? 0) ? await get(seq) : undefined;
    if (root) olderRoots.set(seq, await detailed(root));
  }
  const all = [...messages, ...olderRoots.values()];
  const named = all.flatMap(({ message, urgency }) => [
    ...peopleInMessage(message),
    ...[...(message.mentions ?? []), ...(urgency?.recipients ?? [])].map(({ accountId }) => accountId),
  ]);
  const ids = [...new Set([...named, ...conversation.members.map(({ accountId }) => accountId)])].filter(
    Boolean,
  );
  const displayNames = new Map<string, string>();
  for (let at = 0; at < ids.length; at += together)
    for (const profile of await read(() => client.people.getProfiles(ids.slice(at, at + together), options)))
      displayNames.set(profile.username, profile.displayName || profile.username);
  // These are known only by their usernames, unless they have also written something.
  for (const username of new Set([request.reader, ...all.flatMap(({ message }) => callersIn(message))])) {
    if (displayNames.has(username)) continue;
    try {
      const { displayName = username } = await read(() => client.getAccount(username, options));
      displayNames.set(username, displayName);
    } catch (error) {
      // The username will do for an account that the reader can't look up.
      if (!(error instanceof ClientError && error.final)) throw error;
    }
  }
  signal.throwIfAborted();
  // The messages would mix two histories.
  if (client.rewinds.generation !== generation) throw ClientError.ofConnection('HISTORY_REWOUND');
  return { conversation, messages, olderRoots, displayNames };
}
