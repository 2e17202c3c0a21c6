/** What a message is besides its text. */
export type Content = Poll | Call;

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
  /** The length of a completed call. */
  readonly seconds?: number;
};

/** Content as its author sends or edits it. */
export type ContentInput = PollInput | Call;

export type PollInput = Pick<Poll, 'type' | 'question' | 'single'> & {
  /** A new option has no id, or 0. */
  readonly options: readonly { readonly id?: number; readonly text: string }[];
};

export const pollLimits = { minOptions: 2, maxOptions: 10 };
