/** Records about groups. In these groups, members can read messages since they joined. */

export type Role = 'owner' | 'moderator' | 'member';

/** A message of a group, or an entry about an event such as a new member. */
export type SeenLine = {
  readonly group: string;
  readonly seq: number;
  readonly senderId: string;
  readonly clientMessageId: string;
  readonly text: string;
  readonly deleted: boolean;
  /** Account ids; '*': everybody. */
  readonly mentions: readonly string[];
  readonly event?: {
    readonly kind: 'created' | 'joined' | 'left' | 'added' | 'removed' | 'role' | 'other';
    /** Account ids of the members that the event is about. */
    readonly to: readonly string[];
    readonly role?: Role;
  };
};

/** A group as a member sees it. */
export type SeenGroup = {
  readonly id: string;
  readonly headSeq: number;
  readonly readSeq: number;
  readonly unread: number;
  readonly mentions: number;
  /** The server says that the two counts are estimates. */
  readonly estimated?: true;
  readonly members: number;
  readonly role: Role;
};

export type SeenMember = { readonly account: string; readonly role: Role };

/** Calls about a group. `username`: the member that is changed. */
export type GroupRequest =
  | { readonly op: 'createGroup'; readonly title: string; readonly usernames: readonly string[] }
  | { readonly op: 'joinGroup'; readonly group: string }
  | { readonly op: 'leaveGroup'; readonly group: string }
  | { readonly op: 'addMember'; readonly group: string; readonly username: string }
  | { readonly op: 'removeMember'; readonly group: string; readonly username: string }
  | { readonly op: 'setRole'; readonly group: string; readonly username: string; readonly role: Role }
  | { readonly op: 'getGroup'; readonly group: string }
  | { readonly op: 'listMembers'; readonly group: string }
  | {
      readonly op: 'sendToGroup';
      readonly group: string;
      readonly text: string;
      readonly clientMessageId: string;
    }
  /** One page: the first `size` readable messages after a number. */
  | { readonly op: 'readGroup'; readonly group: string; readonly after: number; readonly size: number }
  | { readonly op: 'markGroupRead'; readonly group: string; readonly seq: number }
  | { readonly op: 'deleteInGroup'; readonly group: string; readonly seq: number };

export type GroupResult = {
  readonly group?: SeenGroup;
  readonly line?: SeenLine;
  readonly lines?: readonly SeenLine[];
  readonly members?: readonly SeenMember[];
};

export type GroupStreamEvent =
  | { readonly kind: 'line'; readonly line: SeenLine }
  | { readonly kind: 'leftGroup'; readonly group: string };
