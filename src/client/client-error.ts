import type { Rewind } from '../model/rewind.js';
import { decodeRewind } from '../wire/generation.js';
import { Code, ConnectError } from '@connectrpc/connect';
import { ErrorInfoSchema, RetryInfoSchema } from '../api/google/rpc/error_details_pb.js';
import { errorText } from '../model/i18n/error-messages.js';

/** Reasons that the client itself reports, in addition to the server's (docs/api/errors.md). */
export type ClientReason =
  /** No server could be reached: nothing was done. */
  | 'UNREACHABLE'
  /** The connection broke, or no answer came in time. The call may have taken effect. */
  | 'CONNECTION_LOST'
  /** Client and server do not agree on TLS, or the certificate is not trusted. Nothing was done. */
  | 'TLS_FAILED'
  /** Something other than a Holdfast server has responded that it does not know the call, such as a proxy. */
  | 'UNIMPLEMENTED'
  /** Several of the user's groups have this title. */
  | 'GROUP_AMBIGUOUS'
  /** A file on this device can't be read or written, for the reason in the message. */
  | 'FILE_UNUSABLE'
  /** The request names a message by a number from before a rewind. Nothing was done. */
  | 'MESSAGE_REWOUND'
  /** The storage of the outbox cannot be written. The outbox tries again later. */
  | 'OUTBOX_FAILED'
  /** A later step of an operation on an incident has failed. The error is a `PartlyDone`. */
  | 'INCIDENT_PARTLY_DONE'
  /** None of the responders could be paged. */
  | 'INCIDENT_NOT_PAGED'
  /** An announcement lacks its own text, or is for the incident's own channel. Nothing was done. */
  | 'INCIDENT_ANNOUNCEMENT_INVALID'
  /** In end-to-end encrypted conversations. encryption/errors.ts has their sentences. */
  | 'ENCRYPTION_NOT_SET_UP'
  | 'ENCRYPTION_ALREADY_SET_UP'
  | 'ENCRYPTION_CONFIRMATION_NEEDED'
  | 'ENCRYPTION_IDENTITY_CHANGED'
  | 'ENCRYPTION_IDENTITY_RETIRED'
  | 'ENCRYPTION_ACCOUNT_DISABLED'
  | 'ENCRYPTION_MISMATCH'
  | 'ENCRYPTION_UNREADABLE'
  | 'ENCRYPTION_FILE_TOO_LARGE'
  | 'RECOVERY_KEY_WRONG'
  | 'RECOVERY_KEY_REPLACED'
  | 'APPROVAL_CANCELED'
  | 'APPROVAL_TIMED_OUT';

const sentences = {
  UNREACHABLE: "Can't connect to the server.",
  CONNECTION_LOST:
    'The connection was lost before the server responded. The request may still have succeeded.',
  HISTORY_REWOUND: 'The workspace was restored to an earlier state. Reload to see the current data.',
  SERVER_SUPERSEDED:
    "This server's data is out of date. Your device has already seen newer data. Contact the server operator.",
};

/** Reasons that concern one server. Another one may succeed. */
const serverTrouble = new Set([
  'UNREACHABLE',
  'TLS_FAILED',
  'CONNECTION_LOST',
  'STORE_UNAVAILABLE',
  'OUTCOME_UNKNOWN',
  'SHUTTING_DOWN',
  'SERVER_SUPERSEDED',
]);

const undone = new Set([
  'UNREACHABLE',
  'TLS_FAILED',
  'STORE_UNAVAILABLE',
  'SHUTTING_DOWN',
  'HISTORY_REWOUND',
  'SERVER_SUPERSEDED',
  'CONTENDED',
  'IMPORT_UNFINISHED',
  'FILES_UNAVAILABLE',
  'SEARCH_UNAVAILABLE',
]);

/** Temporary problems that usually outlast the attempts of one call. */
const passing = new Set(['INTERNAL', 'STORE_FULL', 'UNIMPLEMENTED', 'OUTBOX_FAILED']);

/** Why a call failed. */
export class ClientError extends Error {
  override readonly name = 'ClientError';

  constructor(
    readonly code: Code,
    /** The server's stable reason, or a `ClientReason`. */
    readonly reason: string,
    message: string,
    options: {
      /** Milliseconds after which trying again makes sense. */
      readonly retryDelay?: number | undefined;
      readonly rewind?: Rewind | undefined;
      readonly cause?: unknown;
    } = {},
  ) {
    super(errorText(reason, message), { cause: options.cause });
    this.retryDelay = options.retryDelay;
    this.rewind = options.rewind;
  }

  readonly retryDelay: number | undefined;
  /** With a server's HISTORY_REWOUND. */
  readonly rewind: Rewind | undefined;

  static from(cause: unknown): ClientError {
    for (let at = cause, depth = 0; at instanceof Error && depth < 5; at = at.cause, depth += 1) {
      if (at instanceof ClientError) return at;
    }
    const error = ConnectError.from(cause);
    const info = error.findDetails(ErrorInfoSchema).find(({ domain }) => domain === 'holdfast');
    if (info) {
      const [retry] = error.findDetails(RetryInfoSchema);
      const delay = retry?.retryDelay;
      const retryDelay = delay && Number(delay.seconds) * 1_000 + delay.nanos / 1_000_000;
      return new ClientError(error.code, info.reason, error.rawMessage, {
        retryDelay,
        rewind: decodeRewind(info.metadata),
        cause,
      });
    }
    // There is no answer, or it is not from a Holdfast server but from a proxy, for example.
    if (wasNotSent(error)) return ClientError.ofConnection('UNREACHABLE', cause);
    if (error.code !== Code.Unimplemented) return ClientError.ofConnection('CONNECTION_LOST', cause);
    return new ClientError(error.code, 'UNIMPLEMENTED', "This server doesn't support this request.", {
      cause,
    });
  }

  /** No answer came in time, or a connection is given up. */
  static lost(): ClientError {
    return ClientError.ofConnection('CONNECTION_LOST', undefined);
  }

  static messageRewound(): ClientError {
    const message =
      'The workspace was restored to an earlier state, so the message you selected may no longer exist. Check the conversation.';
    return new ClientError(Code.FailedPrecondition, 'MESSAGE_REWOUND', message);
  }

  static idReused(): ClientError {
    const message = 'This ID was already used for a different message in this conversation. Use a new ID.';
    return new ClientError(Code.AlreadyExists, 'CLIENT_MESSAGE_ID_REUSED', message);
  }

  static ofConnection(reason: keyof typeof sentences, cause?: unknown): ClientError {
    return new ClientError(Code.Unavailable, reason, sentences[reason], { cause });
  }

  /** The server cannot serve now, or cannot be reached. Another one may succeed. */
  get serverFailed(): boolean {
    return serverTrouble.has(this.reason);
  }

  /** The request needs a file or old messages that cannot be read or stored now. Other requests may work. */
  get lacksFiles(): boolean {
    return this.reason === 'FILES_UNAVAILABLE';
  }

  /** The server has done nothing and asks the client to try again later. */
  get busy(): boolean {
    return this.code === Code.ResourceExhausted && this.retryDelay !== undefined;
  }

  /** Nothing has been done, so any call can be repeated. */
  get nothingDone(): boolean {
    return this.busy || undone.has(this.reason);
  }

  /** An idempotent call can be repeated. */
  get worthRepeating(): boolean {
    return this.nothingDone || this.serverFailed;
  }

  /** The token is no longer valid. */
  get sessionOver(): boolean {
    return this.code === Code.Unauthenticated && this.reason !== 'CREDENTIALS_WRONG';
  }

  /** Trying again cannot help. False if the outcome is unknown. */
  get final(): boolean {
    if (this.worthRepeating || this.sessionOver) return false;
    // The status also covers reasons that only newer servers know.
    return this.code !== Code.Unavailable && !passing.has(this.reason);
  }
}

/** Whether the call failed while connecting: the address was not found, or nothing listens there. */
function wasNotSent(error: unknown): boolean {
  for (let at: unknown = error, depth = 0; at instanceof Error && depth < 5; at = at.cause, depth += 1) {
    const { syscall } = at as { syscall?: unknown };
    if (syscall === 'connect' || syscall === 'getaddrinfo') return true;
    if (at instanceof AggregateError && at.errors.length > 0 && at.errors.every(wasNotSent)) return true;
  }
  return false;
}

export function hasReason(error: unknown, ...reasons: readonly string[]): error is ClientError {
  return error instanceof ClientError && reasons.includes(error.reason);
}
