import { urgentReasons } from './urgent-reasons.js';
import { botReasons } from './bot-reasons.js';
import { changeReasons } from './change-reasons.js';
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
  USERNAME_MISSING: ['INVALID_ARGUMENT', 'Give a username.'],
  USERNAME_TOO_LONG: ['INVALID_ARGUMENT', 'A username has at most 32 characters: choose a shorter one.'],
  USERNAME_INVALID: [
    'INVALID_ARGUMENT',
    "A username consists of letters a to z, digits, '.', '_' and '-': leave out everything else.",
  ],
  PASSWORD_MISSING: ['INVALID_ARGUMENT', 'Give a password.'],
  PASSWORD_TOO_SHORT: ['INVALID_ARGUMENT', 'This password is too short: choose one of 8 characters or more.'],
  PASSWORD_TOO_LONG: ['INVALID_ARGUMENT', 'A password has at most 1,024 bytes: choose a shorter one.'],
  DEVICE_NAME_TOO_LONG: [
    'INVALID_ARGUMENT',
    'A device name has at most 64 characters: choose a shorter one.',
  ],
  SESSION_ID_MISSING: ['INVALID_ARGUMENT', 'Give the id of a session, as ListSessions returns it.'],
  SESSION_ID_INVALID: ['INVALID_ARGUMENT', 'This is not a session id: use one that ListSessions returns.'],
  PATTERN_TOO_LONG: ['INVALID_ARGUMENT', 'A pattern has at most 128 characters: use a shorter one.'],
  PAGE_SIZE_NEGATIVE: ['INVALID_ARGUMENT', 'The page size is negative: give 0 for the default, or more.'],
  PAGE_TOKEN_INVALID: [
    'INVALID_ARGUMENT',
    'This page token is invalid: leave it out to start at the first page.',
  ],
  PAGE_TOKEN_MISMATCH: [
    'INVALID_ARGUMENT',
    'This page token belongs to another request: repeat the arguments of the request that returned it.',
  ],
  TARGET_MISSING: ['INVALID_ARGUMENT', 'Give a username or a conversation id.'],
  CONVERSATION_ID_MISSING: ['INVALID_ARGUMENT', 'Give a conversation id, as ListConversations returns it.'],
  TEXT_MISSING: ['INVALID_ARGUMENT', 'The text is empty: give at least one character.'],
  TEXT_TOO_LONG: ['INVALID_ARGUMENT', 'A text has at most 16 KiB in UTF-8: send it in parts.'],
  TEXT_INVALID: ['INVALID_ARGUMENT', 'The text is not valid Unicode: it has half of a surrogate pair.'],
  CLIENT_MESSAGE_ID_MISSING: [
    'INVALID_ARGUMENT',
    'Give a client_message_id. Use a new one for each message, and the same one to send a message again.',
  ],
  CLIENT_MESSAGE_ID_TOO_LONG: [
    'INVALID_ARGUMENT',
    'A client_message_id has at most 64 characters: use a shorter one.',
  ],
  CLIENT_MESSAGE_ID_INVALID: [
    'INVALID_ARGUMENT',
    'A client_message_id can only contain visible ASCII characters.',
  ],
  CLIENT_MESSAGE_ID_REUSED: [
    'ALREADY_EXISTS',
    'This client_message_id was already used for a different text in this conversation: use a new one.',
  ],
  KNOWN_SEQ_NOT_FOUND: [
    'INVALID_ARGUMENT',
    'known_seq is higher than the last message of the conversation: use a number that a server has returned.',
  ],
  SEQ_RANGE_AMBIGUOUS: ['INVALID_ARGUMENT', 'Give at most one of before_seq and after_seq.'],
  SEQS_MISSING: ['INVALID_ARGUMENT', 'Give the sequence number of at least one message.'],
  SEQS_TOO_MANY: [
    'INVALID_ARGUMENT',
    'Give at most 100 sequence numbers: split the others over further calls.',
  ],
  CURSORS_TOO_MANY: ['INVALID_ARGUMENT', 'Give at most 10,000 cursors, or a resume token instead.'],
  CURSORS_AMBIGUOUS: ['INVALID_ARGUMENT', 'Give cursors or a resume token, not both.'],
  RESUME_TOKEN_INVALID: ['INVALID_ARGUMENT', 'This resume token is invalid: subscribe with cursors instead.'],
  RESUME_TOKEN_MISMATCH: [
    'INVALID_ARGUMENT',
    'This resume token belongs to another account: subscribe with cursors instead.',
  ],
  REQUEST_MALFORMED: [
    'INVALID_ARGUMENT',
    'The request is not a valid message for this method: encode it as the API definition says.',
  ],
  REQUEST_TEXT_MALFORMED: ['INVALID_ARGUMENT', 'The request contains text that is not valid UTF-8.'],
  REQUEST_TOO_LARGE: [
    'RESOURCE_EXHAUSTED',
    'The request is larger than 1 MiB, or has too many items: send less at once.',
  ],
  REQUEST_COMPRESSION_UNKNOWN: [
    'UNIMPLEMENTED',
    'The server does not support the compression of this request: use gzip, deflate or none.',
  ],
  METHOD_UNKNOWN: ['UNIMPLEMENTED', 'This server has no such method.'],
  ACCOUNT_NOT_FOUND: ['NOT_FOUND', 'There is no account with this username: check the spelling.'],
  CONVERSATION_NOT_FOUND: [
    'NOT_FOUND',
    'You are not in this conversation, or not any more: choose one from your list.',
  ],
  MESSAGE_NOT_FOUND: ['NOT_FOUND', 'There is no message with this sequence number that you can see.'],
  NOT_THE_SENDER: ['PERMISSION_DENIED', 'Only the sender of a message can delete it for everyone.'],
  PASSWORD_WRONG: ['PERMISSION_DENIED', 'The password is wrong: nothing was changed.'],
  CREDENTIALS_WRONG: ['UNAUTHENTICATED', 'The username or the password is wrong.'],
  TOKEN_MISSING: ['UNAUTHENTICATED', 'Log in and send the token as `authorization: Bearer TOKEN`.'],
  TOKEN_MALFORMED: ['UNAUTHENTICATED', 'This is not a valid token: log in to get one.'],
  SESSION_ENDED: ['UNAUTHENTICATED', 'This session has ended: log in again.'],
  SESSION_EXPIRED: ['UNAUTHENTICATED', 'This session has expired: log in again.'],
  CONVERSATION_CLOSED: [
    'FAILED_PRECONDITION',
    'The other account was deleted, so this conversation takes no more messages.',
  ],
  PERSON_BLOCKED: ['FAILED_PRECONDITION', 'You have blocked this person: unblock them to send a message.'],
  BLOCKED_YOURSELF: ['FAILED_PRECONDITION', "This is your own username: give another person's."],
  KEYWORD_INVALID: ['INVALID_ARGUMENT', 'A keyword has 1 to 64 characters in one line: choose another one.'],
  KEYWORDS_TOO_MANY: ['FAILED_PRECONDITION', 'You can have at most 50 keywords: remove one first.'],
  BLOCKS_TOO_MANY: ['FAILED_PRECONDITION', 'You can block at most 1,000 people: unblock somebody first.'],
  LOGIN_DELAYED: [
    'RESOURCE_EXHAUSTED',
    'Too many wrong passwords for this account: wait before the next attempt. Each wrong password makes the wait longer.',
  ],
  LOGINS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many failed logins from this network: wait before the next attempt.',
  ],
  ACCOUNTS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'Too many accounts were created from this network: wait before the next one.',
  ],
  CALLS_TOO_MANY: ['RESOURCE_EXHAUSTED', 'This session makes too many calls: slow down.'],
  SENDS_TOO_MANY: ['RESOURCE_EXHAUSTED', 'This session sends too many messages: slow down.'],
  SEARCHES_TOO_MANY: ['RESOURCE_EXHAUSTED', 'The server is running too many searches: try again shortly.'],
  PASSWORD_QUEUE_FULL: [
    'RESOURCE_EXHAUSTED',
    'The server is checking too many passwords: try again shortly.',
  ],
  SERVER_OVERLOADED: ['RESOURCE_EXHAUSTED', 'The server is overloaded: try again shortly.'],
  SEND_QUEUE_FULL: [
    'RESOURCE_EXHAUSTED',
    'Too many messages are waiting in this conversation: try again shortly.',
  ],
  STREAMS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'This account or session has too many open subscriptions: close one first.',
  ],
  SUBSCRIPTIONS_TOO_MANY: [
    'RESOURCE_EXHAUSTED',
    'This server has too many open subscriptions: try again later, or use another server.',
  ],
  SUBSCRIBER_SLOW: [
    'RESOURCE_EXHAUSTED',
    'This subscription was closed because its events were not read: subscribe again with the last resume token.',
  ],
  STORE_FULL: [
    'RESOURCE_EXHAUSTED',
    'The server has no space left. Reading and deleting still work; ask its operator for more space.',
  ],
  STORE_UNAVAILABLE: [
    'UNAVAILABLE',
    'The server cannot reach its data now, perhaps because too many nodes are down: try again, or use another server.',
  ],
  OUTCOME_UNKNOWN: [
    'UNAVAILABLE',
    'The server does not know whether this was done: check, or send it again with the same client_message_id.',
  ],
  IMPORT_UNFINISHED: ['UNAVAILABLE', 'Data is being imported into this server: try again after the import.'],
  HISTORY_REWOUND: ['UNAVAILABLE', 'The service was restored to an earlier state: load your data again.'],
  SERVER_SUPERSEDED: [
    'UNAVAILABLE',
    'This server has an older history than this device has seen: ask its operator.',
  ],
  UPGRADE_UNFINISHED: [
    'FAILED_PRECONDITION',
    'A server of this service still runs an older version that does not support this: upgrade all servers first.',
  ],
  CONTENDED: ['UNAVAILABLE', 'Too many others are changing the same data: try again.'],
  WRONG_NODE: [
    'FAILED_PRECONDITION',
    'Another node answers at this address: check "peers" and the names in it.',
  ],
  SHUTTING_DOWN: ['UNAVAILABLE', 'The server is stopping: connect again, or to another server.'],
  INTERNAL: ['INTERNAL', 'The server failed; its log has the details.'],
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
