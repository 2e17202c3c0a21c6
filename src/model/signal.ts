/** What a device tells the devices of a conversation's members. The servers store nothing of it. */
export type Signal = {
  readonly conversationId: string;
  /** The sender. */
  readonly accountId: string;
  readonly username: string;
  /** Only this member gets the signal; '': all members do. */
  readonly toAccountId: string;
  /** Only devices read it. */
  readonly content: string;
};
