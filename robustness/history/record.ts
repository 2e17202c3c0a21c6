import type { AdminRequest } from './admin-record.js';
import type { BusyRequest, BusyResult } from './busy-record.js';
import type { ChangeRequest, ChangeResult, ChangeStreamEvent } from './change-record.js';
import type { EncryptionRecord } from './encryption-record.js';
import type { FileRequest, FileResult } from './file-record.js';
import type { GroupRequest, GroupResult, GroupStreamEvent } from './group-record.js';
import type { PageRequest, PageResult } from './page-record.js';
import type { ScheduledRequest, ScheduledResult } from './scheduled-record.js';
import type { SearchRequest, SearchResult } from './search-record.js';
import type { ThreadRequest, ThreadResult } from './thread-record.js';
import type { TrafficRecord, Transport } from './transport-record.js';
import type { UrgentRequest, UrgentResult } from './urgent-record.js';

/** The records of a run, written as JSON lines. Times are those of `moment`. */
export type HistoryRecord =
  | CallRecord
  | ReturnRecord
  | EventRecord
  | FaultRecord
  | NoteRecord
  | TrafficRecord
  | EncryptionRecord;

/** The outcome of a call. `unknown`: it may have taken effect, or may still do so later. */
export type Outcome = 'ok' | 'refused' | 'unknown';

export type CallRecord = {
  readonly type: 'call';
  readonly id: string;
  /** Name of the client. Each client makes one call at a time, except in the busy and the urgent group. */
  readonly client: string;
  /** Index of the called node; -1 if the client library chooses it. */
  readonly node: number;
  /** For whoever reads the history. Absent from some calls, such as those with several attempts. */
  readonly transport?: Transport;
  readonly at: number;
  readonly call: Request;
};

export type ReturnRecord = {
  readonly type: 'return';
  readonly id: string;
  readonly at: number;
  readonly outcome: Outcome;
  /** The reason of the refusal (docs/api/errors.md). NOT_CONNECTED: the call was not sent. */
  readonly reason?: string;
  readonly result?: Result;
};

/** Received on the stream that a `subscribe` call opened. */
export type EventRecord = {
  readonly type: 'event';
  readonly id: string;
  readonly at: number;
  readonly event: StreamEvent;
  /** Whether the event had a resume token. */
  readonly token: boolean;
};

export type FaultRecord = {
  readonly type: 'fault';
  readonly id: string;
  readonly kind: string;
  readonly nodes: readonly number[];
  /** Whether the fault prevents these nodes from serving. */
  readonly stops: boolean;
  /** Only for partial faults: milliseconds within which the other nodes must work again. */
  readonly recovery?: number | undefined;
  /** Whether the fault was drawn as the kind `writer`. Default: false. */
  readonly ofWriter?: boolean;
  readonly at: number;
  /**
   * `begin`: before anything is done. `held`: the fault is in force. `heal`: before it is undone. `end`:
   * everything works again.
   */
  readonly phase: 'begin' | 'held' | 'heal' | 'end';
  /** Text that proves that the fault happened. */
  readonly evidence?: string;
  /** Only for faults of disks. Final in the phase `end`. */
  readonly repair?: Repair;
};

/** `needed` is undefined if the damage may be harmless. `done`: a node has joined again as a new member. */
export type Repair = { readonly needed: boolean | undefined; readonly done: boolean };

/** Marks the beginning of a part of the run, such as the final reads. */
export type NoteRecord = {
  readonly type: 'note';
  readonly at: number;
  readonly note: string;
  /** Milliseconds since 1970 at `at`. Only in rounds that keep a majority of the clocks right. */
  readonly trueTime?: number;
};

export type SeenMessage = {
  readonly conversation: string;
  readonly seq: number;
  readonly senderId: string;
  readonly clientMessageId: string;
  readonly text: string;
  readonly deleted: boolean;
  /** Milliseconds since 1970, as the server reports them. */
  readonly createTime: number;
};

export type SeenConversation = {
  readonly id: string;
  readonly headSeq: number;
  readonly readSeq: number;
  readonly unread: number;
  readonly closed: boolean;
  readonly last?: SeenMessage;
};

export type SeenAccount = { readonly id: string; readonly username: string };

/** `account`: the caller's account id. `session`: the name of the login that the call uses. */
type As = { readonly account: string; readonly session: string };

export type Request =
  | (GroupRequest & As)
  | (ChangeRequest & As)
  | (BusyRequest & As)
  | (FileRequest & As)
  | (AdminRequest & As)
  | (SearchRequest & As)
  | (ThreadRequest & As)
  | (ScheduledRequest & As)
  | (UrgentRequest & As)
  | (PageRequest & As)
  | { readonly op: 'createAccount'; readonly username: string; readonly password: string }
  | { readonly op: 'login'; readonly username: string; readonly password: string; readonly session: string }
  | ({ readonly op: 'logout' } & As)
  /** `ends`: the name of the login to end. */
  | ({ readonly op: 'revoke'; readonly ends: string } & As)
  | ({ readonly op: 'listSessions' } & As)
  | ({ readonly op: 'getAccount'; readonly username: string } & As)
  | ({ readonly op: 'listAccounts'; readonly pattern: string; readonly page: PagePosition } & As)
  | ({
      readonly op: 'changePassword';
      readonly username: string;
      readonly oldPassword: string;
      readonly newPassword: string;
    } & As)
  | ({ readonly op: 'deleteAccount'; readonly username: string; readonly password: string } & As)
  | ({
      readonly op: 'send';
      /** A username, or a conversation id with `#` before it. */
      readonly to: string;
      readonly text: string;
      readonly clientMessageId: string;
      readonly knownSeq?: number;
    } & As)
  | ({
      readonly op: 'listMessages';
      readonly to: string;
      readonly before?: number;
      readonly after?: number;
      readonly size: number;
      readonly page: PagePosition;
    } & As)
  | ({ readonly op: 'listUnread'; readonly size: number; readonly page: PagePosition } & As)
  | ({ readonly op: 'listConversations'; readonly size: number; readonly page: PagePosition } & As)
  | ({ readonly op: 'markRead'; readonly conversation: string; readonly seq: number } & As)
  | ({
      readonly op: 'deleteMessages';
      readonly conversation: string;
      readonly seqs: readonly number[];
      readonly forEveryone: boolean;
    } & As)
  | ({
      readonly op: 'subscribe';
      /** Groups streams that continue one another. */
      readonly chain: string;
      readonly from: 'now' | 'start' | 'token' | 'cursors';
      /**
       * Which events are recorded: those of groups, or of messages that change. `session`: none, only the end
       * of the stream. Absent: those of direct conversations.
       */
      readonly about?: 'groups' | 'changes' | 'session';
      readonly cursors?: Readonly<Record<string, number>>;
    } & As)
  | ({ readonly op: 'status' } & As);

export type OperationName = Request['op'];

/** The listing that a page belongs to, and the index of the page, from 0. */
export type PagePosition = { readonly listing: string; readonly number: number };

export type Result = GroupResult &
  ChangeResult &
  BusyResult &
  FileResult &
  ThreadResult &
  ScheduledResult &
  UrgentResult &
  PageResult &
  SearchResult & {
    readonly account?: SeenAccount;
    readonly accounts?: readonly SeenAccount[];
    readonly message?: SeenMessage;
    readonly messages?: readonly SeenMessage[];
    readonly conversations?: readonly SeenConversation[];
    readonly readSeq?: number;
    /** Number of listed sessions. */
    readonly sessions?: number;
    /** Whether there is another page. */
    readonly more?: boolean;
    readonly faultsTolerated?: number;
  };

export type StreamEvent =
  | GroupStreamEvent
  | ChangeStreamEvent
  | { readonly kind: 'message'; readonly message: SeenMessage }
  | {
      readonly kind: 'deleted';
      readonly conversation: string;
      readonly seqs: readonly number[];
      readonly forEveryone: boolean;
    }
  | { readonly kind: 'read'; readonly conversation: string; readonly readSeq: number }
  | { readonly kind: 'conversation'; readonly conversation: SeenConversation }
  | { readonly kind: 'accountDeleted'; readonly conversation: string; readonly account: string }
  | { readonly kind: 'resync'; readonly conversation: string }
  | { readonly kind: 'heartbeat' };
