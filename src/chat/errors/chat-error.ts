import { urgentReasons } from './urgent-reasons.js';
import { botReasons } from './bot-reasons.js';
import { changeReasons } from './change-reasons.js';
import { encryptionReasons } from './encryption-reasons.js';
import { exchangeReasons } from './exchange-reasons.js';
import { fileReasons } from './file-reasons.js';
import { groupReasons } from './group-reasons.js';
import { interactionReasons } from './interaction-reasons.js';
import { profileReasons } from './profile-reasons.js';
import { scheduledReasons } from './scheduled-reasons.js';
import { secondFactorReasons } from './second-factor-reasons.js';
import { serviceReasons } from './service-reasons.js';
import { signInReasons } from './sign-in-reasons.js';
import { teamReasons } from './team-reasons.js';
import { threadReasons } from './thread-reasons.js';

/** The gRPC status codes that a refusal can have, by name. */
export type StatusCode =
  | 'CANCELLED'
  | 'DEADLINE_EXCEEDED'
  | 'INVALID_ARGUMENT'
  | 'NOT_FOUND'
  | 'ALREADY_EXISTS'
  | 'PERMISSION_DENIED'
  | 'UNAUTHENTICATED'
  | 'FAILED_PRECONDITION'
  | 'RESOURCE_EXHAUSTED'
  | 'UNAVAILABLE'
  | 'UNIMPLEMENTED'
  | 'INTERNAL';

/**
 * Every reason for a refusal (guarantee G10), with its status and a message that says what to do. The names
 * are part of the API: programs compare them, so a name never changes its meaning. docs/api/errors.md lists them,
 * and a test compares the two.
 */
export const reasons = {
  USERNAME_MISSING: ['INVALID_ARGUMENT', 'Enter a username.'],
  USERNAME_TOO_LONG: ['INVALID_ARGUMENT', 'This username is too long. Use 32 characters or fewer.'],
  USERNAME_INVALID: [
    'INVALID_ARGUMENT',
    "This username isn't valid. Use only letters a to z, numbers, periods, underscores and hyphens.",
  ],
  PASSWORD_MISSING: ['INVALID_ARGUMENT', 'Enter a password.'],
  PASSWORD_TOO_SHORT: ['INVALID_ARGUMENT', 'This password is too short. Use at least 8 characters.'],
  PASSWORD_TOO_LONG: ['INVALID_ARGUMENT', 'This password is too long. Use 1,024 bytes or fewer.'],
  DEVICE_NAME_TOO_LONG: ['INVALID_ARGUMENT', 'This device name is too long. Use 64 characters or fewer.'],
  SESSION_ID_MISSING: ['INVALID_ARGUMENT', 'The session ID is missing. Use an ID from ListSessions.'],
  SESSION_ID_INVALID: ['INVALID_ARGUMENT', "This session ID isn't valid. Use an ID from ListSessions."],
  PATTERN_TOO_LONG: ['INVALID_ARGUMENT', 'This pattern is too long. Use 128 characters or fewer.'],
  PAGE_SIZE_NEGATIVE: [
    'INVALID_ARGUMENT',
    "The page size can't be negative. Use a positive number, or 0 for the default.",
  ],
  PAGE_TOKEN_INVALID: [
    'INVALID_ARGUMENT',
    "This page token isn't valid. Omit it to start from the first page.",
  ],
  PAGE_TOKEN_MISMATCH: [
    'INVALID_ARGUMENT',
    'This page token belongs to a different request. Use the same arguments as the request that returned it.',
  ],
  TARGET_MISSING: ['INVALID_ARGUMENT', 'Specify a username or a conversation ID.'],
  CONVERSATION_ID_MISSING: [
    'INVALID_ARGUMENT',
    'The conversation ID is missing. Use an ID from ListConversations.',
  ],
  TEXT_MISSING: ['INVALID_ARGUMENT', 'The message is empty. Enter some text.'],
  TEXT_TOO_LONG: [
    'INVALID_ARGUMENT',
    'This message is longer than the limit of 16 KiB. Split it into shorter messages.',
  ],
  TEXT_INVALID: [
    'INVALID_ARGUMENT',
    'The text contains a broken Unicode character (an unpaired surrogate). Remove it and try again.',
  ],
  CLIENT_MESSAGE_ID_MISSING: [
    'INVALID_ARGUMENT',
    'client_message_id is required. Use a new ID for each message, and the same ID when you retry.',
  ],
  CLIENT_MESSAGE_ID_TOO_LONG: [
    'INVALID_ARGUMENT',
    'client_message_id is too long. Use 64 characters or fewer.',
  ],
  CLIENT_MESSAGE_ID_INVALID: [
    'INVALID_ARGUMENT',
    "client_message_id isn't valid. Use only visible ASCII characters.",
  ],
  CLIENT_MESSAGE_ID_REUSED: [
    'ALREADY_EXISTS',
    'This client_message_id was already used for a different message in this conversation. Use a new ID.',
  ],
  KNOWN_SEQ_NOT_FOUND: [
    'INVALID_ARGUMENT',
    'known_seq is past the last message in the conversation. Use a sequence number that the server returned.',
  ],
  SEQ_RANGE_AMBIGUOUS: ['INVALID_ARGUMENT', 'Specify before_seq or after_seq, not both.'],
  SEQS_MISSING: ['INVALID_ARGUMENT', 'Specify the sequence number of at least one message.'],
  SEQS_TOO_MANY: [
    'INVALID_ARGUMENT',
    'A request can include up to 100 sequence numbers. Split them across several requests.',
  ],
  CURSORS_TOO_MANY: [
    'INVALID_ARGUMENT',
    'A request can include up to 10,000 cursors. Use a resume token instead.',
  ],
  CURSORS_AMBIGUOUS: ['INVALID_ARGUMENT', 'Specify cursors or a resume token, not both.'],
  RESUME_TOKEN_INVALID: [
    'INVALID_ARGUMENT',
    "This resume token isn't valid. Subscribe with cursors instead.",
  ],
  RESUME_TOKEN_MISMATCH: [
    'INVALID_ARGUMENT',
    'This resume token belongs to another account. Subscribe with cursors instead.',
  ],
  REQUEST_MALFORMED: [
    'INVALID_ARGUMENT',
    "The request isn't valid for this method. Check it against the API definition.",
  ],
  REQUEST_TEXT_MALFORMED: [
    'INVALID_ARGUMENT',
    "The request contains text that isn't valid UTF-8. Check its encoding.",
  ],
  REQUEST_TOO_LARGE: [
    'RESOURCE_EXHAUSTED',
    'The request is larger than 1 MiB or has too many items. Split it into smaller requests.',
  ],
  REQUEST_COMPRESSION_UNKNOWN: [
    'UNIMPLEMENTED',
    "The server doesn't support this compression format. Use gzip, deflate or no compression.",
  ],
  METHOD_UNKNOWN: ['UNIMPLEMENTED', "This server doesn't support this method."],
  ACCOUNT_NOT_FOUND: ['NOT_FOUND', 'There is no account with this username. Check the spelling.'],
  CONVERSATION_NOT_FOUND: [
    'NOT_FOUND',
    "You're not in this conversation, or you no longer have access to it. Choose one from your list.",
  ],
  MESSAGE_NOT_FOUND: ['NOT_FOUND', "This message doesn't exist, or you don't have access to it."],
  NOT_THE_SENDER: ['PERMISSION_DENIED', 'Only the sender can delete this message for everyone.'],
  PASSWORD_WRONG: ['PERMISSION_DENIED', 'Incorrect password. Nothing was changed.'],
  CREDENTIALS_WRONG: ['UNAUTHENTICATED', 'Incorrect username or password.'],
  TOKEN_MISSING: [
    'UNAUTHENTICATED',
    'The request has no token. Sign in, then send the token as `authorization: Bearer TOKEN`.',
  ],
  TOKEN_MALFORMED: ['UNAUTHENTICATED', "This token isn't valid. Sign in to get a new one."],
  SESSION_ENDED: ['UNAUTHENTICATED', 'Your session has ended. Sign in again.'],
  SESSION_EXPIRED: ['UNAUTHENTICATED', 'Your session has expired. Sign in again.'],
  CONVERSATION_CLOSED: [
    'FAILED_PRECONDITION',
    "You can't send messages here because the other person's account was deleted.",
  ],
  PERSON_BLOCKED: ['FAILED_PRECONDITION', 'You blocked this person. Unblock them to send a message.'],
  BLOCKED_YOURSELF: ['FAILED_PRECONDITION', "You can't block yourself. Choose someone else."],
  KEYWORD_INVALID: [
    'INVALID_ARGUMENT',
    "This keyword isn't valid. Use 1 to 64 characters, without line breaks.",
  ],
  KEYWORDS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have up to 50 keywords. Remove one first.'],
  BLOCKS_TOO_MANY: ['FAILED_PRECONDITION', 'You can block up to 1,000 people. Unblock someone first.'],
  LOGIN_DELAYED: [
    'RESOURCE_EXHAUSTED',
    'Too many incorrect passwords for this account. Wait before trying again. The wait gets longer after each incorrect password.',
  ],
  LOGINS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many failed sign-in attempts from this network. Wait before trying again.',
  ],
  ACCOUNTS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many accounts were created from this network. Wait before creating another.',
  ],
  CALLS_TOO_MANY: ['RESOURCE_EXHAUSTED', "You're making too many requests. Wait a moment."],
  SENDS_TOO_MANY: ['RESOURCE_EXHAUSTED', "You're sending messages too quickly. Wait a moment."],
  SEARCHES_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'The server is busy with other searches. Wait a moment and try again.',
  ],
  PASSWORD_QUEUE_FULL: [
    'RESOURCE_EXHAUSTED',
    'The server is busy checking other passwords. Wait a moment and try again.',
  ],
  SERVER_OVERLOADED: ['RESOURCE_EXHAUSTED', 'The server is overloaded. Wait a moment and try again.'],
  SEND_QUEUE_FULL: [
    'RESOURCE_EXHAUSTED',
    'Too many messages are being sent in this conversation. Wait a moment and try again.',
  ],
  STREAMS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'This account or session has too many open subscriptions. Close one first.',
  ],
  SUBSCRIPTIONS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'This server has too many open subscriptions. Try again later, or use another server.',
  ],
  SUBSCRIBER_SLOW: [
    'RESOURCE_EXHAUSTED',
    "The subscription was closed because the client wasn't reading its events. Subscribe again with the last resume token.",
  ],
  STORE_FULL: [
    'RESOURCE_EXHAUSTED',
    "The server is out of storage and can't save this. You can still read and delete. Ask the server operator to add space.",
  ],
  STORE_UNAVAILABLE: [
    'UNAVAILABLE',
    "The server can't access its data right now, possibly because too many nodes are down. Try again, or use another server.",
  ],
  OUTCOME_UNKNOWN: [
    'UNAVAILABLE',
    "The server couldn't confirm that this request succeeded. Check the result before you try again.",
  ],
  IMPORT_UNFINISHED: [
    'UNAVAILABLE',
    'This server is importing data. Try again when the import has finished.',
  ],
  HISTORY_REWOUND: [
    'UNAVAILABLE',
    'The workspace was restored to an earlier state. Reload to see the current data.',
  ],
  SERVER_SUPERSEDED: [
    'UNAVAILABLE',
    "This server's data is out of date. Your device has already seen newer data. Contact the server operator.",
  ],
  UPGRADE_UNFINISHED: [
    'FAILED_PRECONDITION',
    "This isn't available until the upgrade is finished. A server runs an older version, or the upgrade is on hold.",
  ],
  CONTENDED: ['UNAVAILABLE', 'Too many people are changing the same data at once. Try again.'],
  WRONG_NODE: [
    'FAILED_PRECONDITION',
    'A different node responded at this address. Check the names and addresses in "peers".',
  ],
  SHUTTING_DOWN: ['UNAVAILABLE', 'The server is shutting down. Reconnect, or use another server.'],
  INTERNAL: ['INTERNAL', 'Something went wrong on the server. The details are in the server log.'],
  ...groupReasons,
  ...threadReasons,
  ...teamReasons,
  ...urgentReasons,
  ...interactionReasons,
  ...profileReasons,
  ...changeReasons,
  ...fileReasons,
  ...serviceReasons,
  ...signInReasons,
  ...secondFactorReasons,
  ...botReasons,
  ...scheduledReasons,
  ...exchangeReasons,
  ...encryptionReasons,
} as const satisfies Record<string, readonly [StatusCode, string]>;

export type Reason = keyof typeof reasons;

/** A reason that only a feature has. */
export type FeatureReason<Name extends string = string> = {
  readonly name: Name;
  readonly code: StatusCode;
  readonly sentence: string;
};

const byName = new Map<string, FeatureReason>();

/** The reasons of the core and of the features that are loaded, for names that were stored or sent. */
export const knownReasons: ReadonlyMap<string, FeatureReason> = byName;

/** The same as `reasons`, for a feature. Throws if a name is taken. */
export function defineReasons<Name extends string>(
  given: Record<Name, readonly [StatusCode, string]>,
): { readonly [N in Name]: FeatureReason<N> } {
  const entries = Object.entries<readonly [StatusCode, string]>(given).map(([name, [code, sentence]]) => {
    if (byName.has(name)) throw new TypeError(`two reasons have the name ${name}`);
    byName.set(name, { name, code, sentence });
    return [name, byName.get(name)];
  });
  return Object.fromEntries(entries) as { [N in Name]: FeatureReason<N> };
}

defineReasons(reasons);

/** A refusal: the only kind of error that the core and the features throw on purpose. */
export class ChatError extends Error {
  override readonly name = 'ChatError';
  readonly reason: string;
  readonly code: StatusCode;
  /** Milliseconds to wait before a retry; undefined: no recommendation. */
  readonly retryDelay: number | undefined;
  /** Details for programs, which get them in `ErrorInfo`. */
  readonly metadata: Record<string, string> | undefined;

  constructor(
    reason: Reason | FeatureReason,
    /**
     * `about`: put before the message; tells which of several inputs the error concerns, such as a username.
     */
    options: { cause?: unknown; retryDelay?: number; about?: string; metadata?: Record<string, string> } = {},
  ) {
    const [code, sentence] = typeof reason === 'string' ? reasons[reason] : [reason.code, reason.sentence];
    const { about } = options;
    const message = about === undefined ? sentence : `${about}: ${sentence}`;
    super(message, 'cause' in options ? { cause: options.cause } : undefined);
    this.reason = nameOf(reason);
    this.code = code;
    this.retryDelay = options.retryDelay;
    this.metadata = options.metadata;
  }
}

/** Whether the error is a refusal for one of these reasons. */
export function isRefusal(
  error: unknown,
  ...wanted: readonly (Reason | FeatureReason)[]
): error is ChatError {
  return error instanceof ChatError && wanted.some((reason) => nameOf(reason) === error.reason);
}

function nameOf(reason: Reason | FeatureReason): string {
  return typeof reason === 'string' ? reason : reason.name;
}
