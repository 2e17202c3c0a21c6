import type { QuietHours, WeeklyHours } from '../../../model/quiet-hours.js';
import type { Caller, Time } from '../../../chat/context/types.js';

/** What somebody changes. What is missing stays as it is. */
export type QuietChange = {
  /** IANA name. */
  readonly timeZone?: string | undefined;
  readonly hours?: readonly WeeklyHours[] | undefined;
  /** Asks for quiet from now on. */
  readonly until?: Time | undefined;
  /** Ends the quiet hours that have begun. */
  readonly end?: boolean | undefined;
  /** Usernames. */
  readonly addPeople?: readonly string[] | undefined;
  readonly removePeople?: readonly string[] | undefined;
  readonly addWords?: readonly string[] | undefined;
  readonly removeWords?: readonly string[] | undefined;
  readonly mentions?: boolean | undefined;
  /** Urgent messages come through. */
  readonly urgent?: boolean | undefined;
  /** `hours` undefined: the person's own hours apply again. */
  readonly conversations?:
    | readonly { readonly conversationId: string; readonly hours: readonly WeeklyHours[] | undefined }[]
    | undefined;
};

/** Quiet hours of people. The decision whether a message is silent is `quietEffect` in src/model/quiet-hours.ts. */
export interface Quiet {
  get(caller: Caller): Promise<QuietHours>;
  /**
   * Throws UPGRADE_UNFINISHED, ACCOUNT_NOT_FOUND, an error about a username or a conversation id, or one of
   * quiet-reasons.ts.
   */
  update(caller: Caller, change: QuietChange): Promise<QuietHours>;
}
