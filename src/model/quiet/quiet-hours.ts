import { isUnreadable } from '../content/encryption.js';
import { mentionedIn } from '../markup/mentions.js';
import { plainTextOf } from '../markup/plain-text.js';
import { quietEnd, type QuietPeriod, type QuietPeriods } from './quiet-end.js';
import type { Message, Time } from '../types.js';
import { foldWords, hasWord } from '../whole-words.js';

/** Hours that repeat every week, in the person's time zone. */
export type WeeklyHours = {
  /** Days on which they begin: 1 is Monday, 7 is Sunday. */
  readonly days: readonly number[];
  /** Minutes after midnight. */
  readonly start: number;
  /** The same. If it is not later than `start`, the hours end on the next day. */
  readonly end: number;
};

/** A conversation with its own hours. Without any, it is never quiet. */
export type ConversationHours = {
  readonly conversationId: string;
  readonly hours: readonly WeeklyHours[];
  readonly periods: readonly QuietPeriod[];
};

/**
 * When somebody wants to be told of nothing, and what comes through all the same. The servers find the periods, so that all
 * devices agree on them.
 */
export type QuietHours = {
  /** IANA name. Empty if there have never been weekly hours. */
  readonly timeZone: string;
  readonly hours: readonly WeeklyHours[];
  /** The person has asked for quiet until then. */
  readonly until?: Time;
  readonly periods: readonly QuietPeriod[];
  readonly people: readonly { readonly accountId: string; readonly username: string }[];
  readonly words: readonly string[];
  /** Messages with `@name` come through. */
  readonly mentions: boolean;
  /** Urgent messages come through. */
  readonly urgent?: boolean;
  /** Urgent messages that escalate to the person come through, even without `urgent`. Default: true. */
  readonly escalations?: boolean;
  readonly conversations: readonly ConversationHours[];
};

/** What decides whether a message notifies somebody. */
export type QuietRules = QuietPeriods &
  Pick<QuietHours, 'words' | 'mentions'> & { readonly people: readonly { readonly accountId: string }[] };

type Written = Pick<
  Message,
  | 'conversationId'
  | 'senderId'
  | 'title'
  | 'text'
  | 'withoutText'
  | 'forwardedFrom'
  | 'createTime'
  | 'editTime'
  | 'ciphertext'
  | 'encryption'
  | 'mentions'
  | 'teams'
>;

/** What quiet hours do with a message: it notifies nobody, or comes through. Undefined: it is not quiet. */
export type QuietEffect = 'silent' | 'through' | undefined;

/**
 * Decides whether a message notifies a person in quiet hours. What was written in quiet hours stays silent after them, so
 * that they do not end with everything at once.
 */
export function quietEffect(
  rules: QuietRules,
  message: Written,
  { username, now }: { readonly username: string; readonly now: Time },
): QuietEffect {
  const { conversationId, createTime, editTime = createTime } = message;
  const isQuiet = [now, editTime].some((time) => quietEnd(rules, time, conversationId) !== undefined);
  if (!isQuiet) return undefined;
  return comesThrough(rules, message, username) ? 'through' : 'silent';
}

function comesThrough({ people, words, mentions }: QuietRules, message: Written, username: string): boolean {
  const { senderId, title = '', withoutText, forwardedFrom } = message;
  if (people.some(({ accountId }) => accountId === senderId)) return true;
  // The text is only a placeholder.
  if (message.ciphertext !== undefined || isUnreadable(message.encryption))
    return mentions && isListed(message, username);
  const text = withoutText ? '' : message.text;
  // A forward mentions nobody.
  if (mentions && forwardedFrom === undefined && mentionedIn(text).includes(username.toLowerCase()))
    return true;
  if (words.length === 0) return false;
  // As it is typed and as it is shown: a listed word can contain formatting signs, or stand between them.
  const texts = [title, text, plainTextOf(text, Infinity)].map(foldWords);
  return words.map(foldWords).some((word) => texts.some((one) => hasWord(one, word)));
}

/** Whether the message lists the person as mentioned, and not as a member of a team. */
function isListed({ mentions = [], teams = [] }: Written, username: string): boolean {
  const own = mentions.find((one) => one.username.toLowerCase() === username.toLowerCase());
  return (
    own !== undefined && !own.everyone && !teams.some(({ accountIds }) => accountIds.includes(own.accountId))
  );
}
