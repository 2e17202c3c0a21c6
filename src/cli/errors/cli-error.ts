/** The exit statuses of failed commands (docs/api/scripting.md). */
export const exitStatus = {
  refused: 1,
  usage: 2,
  unreachable: 3,
  notLoggedIn: 4,
  execFailed: 5,
  incomplete: 6,
  unacknowledged: 7,
  timedOut: 8,
  interrupted: 130,
} as const;

/** The exit statuses with their meanings, for `--help`. */
export const statusMeanings: readonly (readonly [number, string])[] = [
  [0, 'done'],
  [exitStatus.refused, 'refused; the reason is in parentheses'],
  [exitStatus.usage, 'invalid usage or configuration'],
  [exitStatus.unreachable, 'no server can be reached, or none can handle the request now'],
  [exitStatus.notLoggedIn, 'not logged in'],
  [exitStatus.execFailed, 'watch --stop-on-failure: the command of --exec failed'],
  [exitStatus.incomplete, 'backup, export: the file is written, but lacks uploaded files'],
  [exitStatus.unacknowledged, 'send --wait: the message has ended without acknowledgement'],
  [exitStatus.timedOut, 'send --wait: the time of --timeout has passed'],
  [exitStatus.interrupted, 'interrupted'],
];

const reasons: Readonly<Record<number, string>> = {
  [exitStatus.refused]: 'REFUSED',
  [exitStatus.usage]: 'USAGE',
  [exitStatus.unreachable]: 'UNREACHABLE',
  [exitStatus.notLoggedIn]: 'NOT_LOGGED_IN',
  [exitStatus.execFailed]: 'EXEC_FAILED',
  [exitStatus.incomplete]: 'INCOMPLETE',
  [exitStatus.unacknowledged]: 'UNACKNOWLEDGED',
  [exitStatus.timedOut]: 'TIMED_OUT',
  [exitStatus.interrupted]: 'INTERRUPTED',
};

export type CliErrorOptions = {
  readonly cause?: unknown;
  /** For programs: a reason of the server or the client; by default that of the exit status. */
  readonly reason?: string | undefined;
  /** A further line for people, for example with similar names. */
  readonly hint?: string | undefined;
  /** Further fields for programs. */
  readonly details?: object | undefined;
};

/** Ends the command with a message and an exit status. */
export class CliError extends Error {
  override readonly name = 'CliError';
  /** The message for people has it in parentheses. */
  readonly reason: string;
  readonly hint: string | undefined;
  readonly details: object | undefined;

  constructor(
    readonly status: number,
    message: string,
    { cause, reason, hint, details }: CliErrorOptions = {},
  ) {
    super(message, { cause });
    this.reason = reason ?? reasons[status] ?? 'REFUSED';
    this.hint = hint;
    this.details = details;
  }
}
