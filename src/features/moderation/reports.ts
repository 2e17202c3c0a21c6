import type { Caller, Page, PageRequest, ReportedMessage } from '../../chat/context/types.js';

export type ReportRequest = {
  readonly conversationId: string;
  readonly seq: number;
  readonly reason: string;
};

/** Messages that somebody has reported, as the moderators of their group see them. */
export interface Reports {
  /**
   * Reports a message to the group's moderators and the service's administrators. A second report by the same
   * person changes nothing.
   */
  report(caller: Caller, request: ReportRequest): Promise<void>;
  /** For moderators. Newest message first. */
  list(
    caller: Caller,
    request: PageRequest & { readonly conversationId: string },
  ): Promise<Page<ReportedMessage>>;
  /** Closes all reports of a message. For moderators. Does nothing if there are none. */
  dismiss(caller: Caller, request: { readonly conversationId: string; readonly seq: number }): Promise<void>;
}
