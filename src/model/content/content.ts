/** What a message is besides its text. */
export type Content = Poll | Call | Urgent | Buttons;

export type Poll = {
  readonly type: 'poll';
  readonly question: string;
  readonly options: readonly PollOption[];
  /** Each person can choose only one option. */
  readonly single: boolean;
  readonly closed: boolean;
};

export type PollOption = {
  /** Stays through edits, and is never used for another option of the poll. */
  readonly id: number;
  readonly text: string;
  /** Always 0 in lists of conversations and of unread messages. */
  readonly votes: number;
  /** The reader has chosen it. */
  readonly own: boolean;
};

export type PollTally = { readonly optionId: number; readonly votes: number };

export type Call = {
  readonly type: 'call';
  readonly video: boolean;
  /** Missing while the call goes on, and if its end was not recorded. */
  readonly outcome?: 'completed' | 'missed' | 'declined';
  /** The length of a completed call. For a channel call without an outcome, the length that was last recorded. */
  readonly seconds?: number;
  /** Of a channel call: usernames, in the order of joining. Ignored in requests. */
  readonly participants?: readonly string[];
};

/** 'any': the first acknowledgement ends it. 'each': all who were addressed at first must acknowledge it. */
export type UrgentMode = 'any' | 'each';

/** 'expired': all steps and repeats have passed. An acknowledged or expired message can open again, or be resolved. */
export type UrgentState = 'open' | 'acknowledged' | 'resolved' | 'cancelled' | 'expired';

/** The summary of an urgent message, the same for all readers. The message's text is the sender's own. */
export type Urgent = {
  readonly type: 'urgent';
  readonly mode: UrgentMode;
  readonly state: UrgentState;
  readonly addressedCount: number;
  readonly acknowledgedCount: number;
  /** A username. Missing if nobody has ended it, or the account is deleted. */
  readonly endedBy?: string;
  /** Milliseconds since 1970. */
  readonly endTime?: number;
  /** The first acknowledgement, once `endedBy` and `endTime` no longer describe it. See `firstAcknowledgement`. */
  readonly acknowledgedBy?: string;
  readonly acknowledgeTime?: number;
  /** The state is 'acknowledged', because `endedBy` has snoozed the message until `reopenTime`. */
  readonly snoozed?: true;
  /** When an acknowledged message pages again, unless it is resolved first. */
  readonly reopenTime?: number;
  /** When it last opened again. Missing if it never has. */
  readonly openTime?: number;
  readonly stepsBegun: number;
  /** No step and no owner of the channel could be notified. Missing again once somebody is notified or acknowledges. */
  readonly reachedNobody?: true;
  /** Increases with every change of the summary. */
  readonly version: number;
};

export type UrgentInput = Pick<Urgent, 'type' | 'mode'> & {
  /**
   * Names of people and teams, without `@`. Default: those mentioned, else the other person of a direct conversation,
   * else the first step of the group's policy, else all members.
   */
  readonly to?: readonly string[];
};

/** Below a bot's own text. An edit without content keeps them, and one with an empty list removes them. */
export type Buttons = { readonly type: 'buttons'; readonly buttons: readonly Button[] };

export type Button = {
  /** Unique within its row. */
  readonly id: string;
  readonly label: string;
  /** Given to the bot with a press. All readers can see it. */
  readonly value?: string;
  readonly style?: 'primary' | 'danger';
  /** An HTTP or HTTPS address that a press also opens. */
  readonly url?: string;
  /** Neighbours with the same one are shown in one row. */
  readonly rowId?: string;
  /** The question that clients ask before a press, in plain text. Either part can be empty. */
  readonly confirm?: { readonly title: string; readonly text: string };
};

/** Content as its author sends or edits it. */
export type ContentInput = PollInput | Call | UrgentInput | Buttons;

export type PollInput = Pick<Poll, 'type' | 'question' | 'single'> & {
  /** A new option has no id, or 0. */
  readonly options: readonly { readonly id?: number; readonly text: string }[];
};

export const pollLimits = { minOptions: 2, maxOptions: 10 };
