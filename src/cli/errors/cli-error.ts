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
  [0, 'success'],
  [exitStatus.refused, 'the request was rejected; the reason is shown in parentheses'],
  [exitStatus.usage, 'invalid usage or configuration'],
  [exitStatus.unreachable, 'no server is reachable, or none can handle the request right now'],
  [exitStatus.notLoggedIn, 'not signed in'],
  [exitStatus.execFailed, 'watch --stop-on-failure: the --exec command failed'],
  [exitStatus.incomplete, "backup, export: uploads are missing; imports: something doesn't match"],
  [exitStatus.unacknowledged, 'send --wait: the urgent message ended without an acknowledgment'],
  [exitStatus.timedOut, 'send --wait: --timeout expired'],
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
