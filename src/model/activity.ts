import type { Message } from './types.js';

/** 'reply': it quotes the person's message. 'thread': it is in a thread that the person follows. */
export type ActivityKind = 'mention' | 'reply' | 'thread' | 'keyword';

/** A message in a group that concerns a person. */
export type ActivityItem = {
  readonly kind: ActivityKind;
  /** Without reactions, votes and the pin. */
  readonly message: Message;
  readonly unread: boolean;
  /** One of the person's keywords that the message contains; empty: none. */
  readonly keyword: string;
  /** The message is urgent, and the send or a step has addressed the person. That counts as a mention. */
  readonly alerted: boolean;
};

export type ActivityPage = {
  /** Newest first. */
  readonly items: readonly ActivityItem[];
  readonly nextPageToken: string;
  /** Keyword hits may be missing, because the search index has not answered in full. */
  readonly incomplete: boolean;
};

/** Keywords are removed first. Case and accents make no difference. */
export type KeywordChange = { readonly add?: readonly string[]; readonly remove?: readonly string[] };
