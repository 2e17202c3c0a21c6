import { create } from '@bufbuild/protobuf';
import { timestampMs } from '@bufbuild/protobuf/wkt';
import { Code } from '@connectrpc/connect';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import {
  MessageService,
  SearchMessagesRequestSchema,
  SearchMessagesResponseSchema,
  type SearchMessagesResponse,
} from '../../api/holdfast/v1/message_pb.js';
import { parseSearch, type SearchNode } from '../../model/search-query.js';
import { withLiteralDashes } from '../../model/search/literal-terms.js';
import { MessageMatcher, hasInvalidOr, rankedCount } from '../../model/search/message-matcher.js';
import { encodePlain } from '../../wire/encode-plain.js';
import { ClientError } from '../client-error.js';
import { decodeMessage } from '../codec/decode.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Message } from '../types.js';
import type { Device } from './device.js';
import { encryptionError } from './errors.js';
import type { MessageReader } from './message-reader.js';
import { shownContent } from './payload.js';

type Dependencies = { readonly device: Device; readonly reader: MessageReader };

type Search = {
  readonly conversationId: string;
  readonly matcher: MessageMatcher;
  readonly isWantedSender: (message: Message) => boolean;
};

type Found = { readonly stored: api.Message; readonly message: Message };

type Scan = {
  readonly found: readonly Found[];
  /** Set if the time ran out: the last message that was compared. */
  readonly cutAt?: number;
  /** Some messages were unreadable. */
  readonly undecrypted: boolean;
};

const defaultPageSize = 20;
const batchSize = 200;
/** Milliseconds after which a search returns what it has found. Decrypting a message takes 1 to 3 ms. */
const timeout = 10_000;

/**
 * `SearchMessages` for an encrypted conversation. The server is only asked for the messages, newest first, and never
 * sees the query. `in:` has no effect. After a timeout, the next page continues where the search stopped.
 */
export async function searchOnDevice(
  dependencies: Dependencies,
  fields: object,
  options: RequestOptions,
): Promise<SearchMessagesResponse> {
  const request = create(SearchMessagesRequestSchema, encodePlain(SearchMessagesRequestSchema, fields));
  const { conversationId, since, until, bestFirst, pageToken, wordForms } = request;
  const pieces = withLiteralDashes(parseSearch(request.query), true);
  if (hasInvalidOr(pieces))
    throw invalid('QUERY_OR_INVALID', 'OR only works between two words or two filters of the same type.');
  if (!/^\d{0,15}$/.test(pageToken))
    throw invalid('PAGE_TOKEN_INVALID', "This page token isn't valid. Start again from the first page.");
  const times = { since: since && timestampMs(since), until: until && timestampMs(until) };
  const matcher = new MessageMatcher(pieces, { ...times, wordForms });
  const isWantedSender = senderFilter(pieces, dependencies.device.accountId);
  const search = { conversationId, matcher, isWantedSender };
  const size = request.pageSize > 0 ? Math.min(request.pageSize, batchSize) : defaultPageSize;
  // A rank with `bestFirst`, and otherwise the number of a message.
  const position = Number(pageToken);
  const { found, cutAt, undecrypted } = bestFirst
    ? await scan(dependencies, search, { count: rankedCount, beforeSeq: 0 }, options)
    : await scan(dependencies, search, { count: size + 1, beforeSeq: position }, options);
  const rest = bestFirst ? ranked(found, matcher).slice(position) : found;
  const hits = rest.slice(0, size);
  const end = bestFirst ? position + size : hits.at(-1)?.message.seq;
  const next = rest.length > size ? end : bestFirst ? undefined : cutAt;
  return create(SearchMessagesResponseSchema, {
    hits: hits.map(({ stored, message }) => ({ message: stored, excerpt: [...matcher.excerptOf(message)] })),
    nextPageToken: String(next ?? ''),
    cut: cutAt !== undefined,
    undecrypted,
  });
}

/** Finds the latest `count` matches. `beforeSeq` 0: begins with the last message. */
async function scan(
  { device, reader }: Dependencies,
  { conversationId, matcher, isWantedSender }: Search,
  { count, beforeSeq }: { readonly count: number; readonly beforeSeq: number },
  options: RequestOptions,
): Promise<Scan> {
  const { clock } = device.failover.parts;
  const deadline = clock.now() + timeout;
  const target = { case: 'conversationId', value: conversationId } as const;
  const query = { target, pageSize: batchSize, beforeSeq: beforeSeq || undefined };
  const found: Found[] = [];
  let undecrypted = false;
  for (let pageToken = ''; ;) {
    const page = await device.call(MessageService.method.listMessages, { ...query, pageToken }, options);
    // A server could pass off a plain message as one of this conversation.
    for (const stored of page.messages) stored.conversationId = conversationId;
    const listed = page.messages.map((stored) => ({ stored, message: decodeMessage(stored) }));
    const candidates = listed.filter(
      ({ message }) =>
        !message.deleted && !message.event && matcher.covers(message.createTime) && isWantedSender(message),
    );
    const ciphertexts = candidates.map(({ stored }) => stored);
    const opened = await reader.open(ciphertexts, options);
    for (const { stored, message: envelope } of candidates) {
      const { state, payload } = opened.get(stored) ?? {};
      if (state === 'locked') throw encryptionError('ENCRYPTION_DEVICE_UNAPPROVED');
      if (!payload && state !== 'replayed') undecrypted = true;
      const message = payload && { ...envelope, ...shownContent(payload) };
      if (message && matcher.matches(message)) found.push({ stored, message });
      if (found.length === count) return { found, undecrypted };
    }
    const oldest = listed.at(-1)?.message;
    pageToken = page.nextPageToken;
    if (pageToken === '' || (oldest && oldest.createTime < matcher.since)) return { found, undecrypted };
    if (clock.now() >= deadline) return { found, undecrypted, cutAt: oldest?.seq ?? beforeSeq };
  }
}

/** Compares names, because looking one up would tell the server a word of the query. */
function senderFilter(pieces: readonly SearchNode[], ownId: string): (message: Message) => boolean {
  const namesIn = (isNegated: boolean): readonly string[] =>
    pieces.flatMap((one) =>
      one.type === 'from' && one.isNegated === isNegated ? one.value.toLowerCase() : [],
    );
  const [wanted, excluded] = [namesIn(false), namesIn(true)];
  return ({ sender, senderId }) => {
    const isSender = (name: string): boolean =>
      name === 'me' ? senderId === ownId : name === sender.toLowerCase();
    return (wanted.length === 0 || wanted.some(isSender)) && !excluded.some(isSender);
  };
}

function ranked(found: readonly Found[], matcher: MessageMatcher): readonly Found[] {
  const scored = found.map((one) => ({ one, score: matcher.scoreOf(one.message) }));
  return scored.sort((a, b) => b.score - a.score).map(({ one }) => one);
}

function invalid(reason: string, message: string): ClientError {
  return new ClientError(Code.InvalidArgument, reason, message);
}
