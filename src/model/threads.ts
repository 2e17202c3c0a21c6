import type { Conversation, Message, ThreadCounts, Time } from './types.js';

/** A thread as one member sees it. Answers that the member may not read are left out of every field. */
export type Thread = {
  readonly conversationId: string;
  /** Number of its first message, the root. */
  readonly seq: number;
  readonly answerCount: number;
  /** Number and time of the last answer; 0: there is none. */
  readonly lastSeq: number;
  readonly lastTime: Time;
  /** Usernames of the authors of the last five answers, latest first, each once. */
  readonly lastSenders: readonly string[];
  readonly following: boolean;
  /** Answers up to this number are read. */
  readonly readSeq: number;
  /** 0 unless the member follows the thread. 100 means 100 or more. */
  readonly unreadCount: number;
  /** Number of unread answers that mention the member. */
  readonly mentionCount: number;
};

/** `root`: undefined if the member can't see it. */
export type ListedThread = {
  readonly thread: Thread;
  readonly root: Message | undefined;
  /** Only on request. Oldest first. */
  readonly latestReplies?: readonly Message[];
};

/** Undefined if the conversation has never had a thread. */
export function threadCountsOf({
  group,
  threadCounts,
}: Pick<Conversation, 'group' | 'threadCounts'>): ThreadCounts | undefined {
  return group?.threadCounts ?? threadCounts;
}

/** Whether clients with threads show a message in the conversation itself. */
export function isInConversation({
  threadSeq,
  alsoToGroup,
  deleted,
}: Pick<Message, 'threadSeq' | 'alsoToGroup' | 'deleted'>): boolean {
  return threadSeq === undefined || (alsoToGroup === true && !deleted);
}

/** In a group with topics, servers take a missing title from the beginning of the text. `words`: the text on one line. */
export function isTakenFrom(words: string, title: string): boolean {
  return title.endsWith('…') ? words.startsWith(title.slice(0, -1)) : title === words;
}
