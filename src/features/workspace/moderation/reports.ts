import type { Core } from '../../../chat/chat-host.js';
import { isEncryptedDirect } from '../../../model/content/encryption.js';
import { maxReason } from '../../../model/limits.js';
import { checkConversationId, isGroupId, requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller, Page, PageRequest, ReportedMessage } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { accessIn, type Access, type GroupAccess } from '../../../chat/membership/access.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import type { MemberLookup } from '../../../chat/message-log/member-lookup.js';
import { readMessages, type StoredMessage } from '../../../chat/message-log/message-log.js';
import { toMessage } from '../../../chat/message-log/to-message.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { ReportRecord } from '../../../chat/tables/block-tables.js';
import { isReadable, type Readable } from '../../../chat/tables/readable-ranges.js';
import { tables } from '../../../chat/tables/tables.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { moderationReasons } from './reasons.js';
import type { Reported } from './reported-messages.js';
import type { ServiceReports } from './service-reports.js';

type Parts = Pick<Core, 'context' | 'writers' | 'accesses' | 'usernames' | 'people'> & {
  readonly serviceReports: ServiceReports;
};

type ReportRequest = Reported & { readonly reason: string };

/** Sends reports of messages to the service's administrators and to the moderators of the group. */
export class Reports {
  constructor(private readonly parts: Parts) {}

  /**
   * Tells the administrators first, so that an interrupted report has reached somebody. A retry reaches the
   * moderators too. A second report by the same person changes nothing.
   */
  async report(caller: Caller, { conversationId: id, seq, reason }: ReportRequest): Promise<void> {
    checkConversationId(id);
    validateReason(reason);
    // A reason often quotes the message.
    if (reason !== '') requireUnencrypted(id);
    // Refuse early, before anything is written.
    const { kind } = await this.requireReportable(caller, id, seq);
    // In an encrypted direct conversation, the reported person is one of the owners.
    const hasModerators = kind === 'group' && !isEncryptedDirect(id);
    try {
      await this.parts.serviceReports.add(caller.accountId, { conversationId: id, seq, reason });
    } catch (error) {
      // The group's moderators can still receive the report.
      const isFull = isRefusal(error, 'REPORTS_TOO_MANY');
      if (!isFull || !hasModerators) throw error;
    }
    if (hasModerators) {
      await afterCommit(async () => this.tellModerators(caller, { conversationId: id, seq, reason }));
    }
  }

  /** For moderators. Newest message first. */
  async list(
    caller: Caller,
    request: PageRequest & { readonly conversationId: string },
  ): Promise<Page<ReportedMessage>> {
    const { conversationId: id } = request;
    const { store } = this.parts.context;
    this.requireGroup(id);
    const pagination = new Pagination(['reports', caller.accountId, id], request, ['number']);
    const access = await this.parts.accesses.requireGroup(caller, id);
    authorize(access.member, 'moderate');
    const reported = (await readRow(store, tables.reported.at(id)))?.record.seqs ?? [];
    const before = pagination.position?.[0] ?? Infinity;
    const rest = reported.filter((seq) => seq < before && isReadable(access.member.readable, seq)).reverse();
    return pagination.page(
      rest,
      (seq) => [seq],
      async (seqs) => {
        const found = await this.read(caller, access, seqs);
        return seqs.map((seq) => found.find(({ message }) => message.seq === seq));
      },
    );
  }

  /** Closes all reports of a message. For moderators. Does nothing if there are none. */
  async dismiss(
    caller: Caller,
    { conversationId: id, seq }: { readonly conversationId: string; readonly seq: number },
  ): Promise<void> {
    this.requireGroup(id);
    const actor = await this.parts.usernames.writer(caller);
    await changeGroup(this.parts.writers.group(id), {
      names: [actor.folded],
      frees: true,
      apply: (draft) => {
        const { readable } = draft.actor(actor, 'moderate');
        if (isReadable(readable, seq)) draft.reports.end([seq]);
      },
    });
  }

  /** Throws CONVERSATION_NOT_FOUND, MESSAGE_NOT_FOUND, EVENT_NOT_REPORTABLE or OWN_MESSAGE_REPORTED. */
  private async requireReportable(caller: Caller, id: string, seq: number): Promise<Access> {
    const about = await this.parts.accesses.queries(caller.accountId, id);
    const { messages, beside } = await readMessages(this.parts.context.store, [{ id, from: seq }], about);
    const access = accessIn(caller.accountId, id, beside) ?? (await this.parts.accesses.require(caller, id));
    requireOthers(messages[0]?.[0], access.readable, access.self);
    return access;
  }

  private async tellModerators(
    caller: Caller,
    { conversationId: id, seq, reason }: ReportRequest,
  ): Promise<void> {
    const { store } = this.parts.context;
    const actor = await this.parts.usernames.writer(caller);
    let message: StoredMessage | undefined;
    let before: ReportRecord | undefined;
    await changeGroup(this.parts.writers.group(id), {
      names: [actor.folded],
      prepare: async () => {
        const { messages, beside } = await readMessages(
          store,
          [{ id, from: seq }],
          [tables.report.at(id, seq)],
        );
        message = messages[0]?.[0];
        before = beside[0]?.record;
      },
      apply: (draft) => {
        const { number, readable } = draft.actor(actor);
        requireOthers(message, readable, number);
        draft.reports.add(seq, { reporter: number, reason, time: draft.now }, before);
      },
    });
  }

  /** Reads messages and their reports in one snapshot with the caller's membership. */
  private async read(
    caller: Caller,
    { id }: GroupAccess,
    seqs: readonly number[],
  ): Promise<readonly ReportedMessage[]> {
    const { accountId } = caller;
    const about = await this.parts.accesses.queries(accountId, id);
    const { messages, beside } = await readMessages(
      this.parts.context.store,
      seqs.map((from) => ({ id, from })),
      [about, seqs.map((seq) => tables.report.at(id, seq))],
    );
    const [membership, reports] = beside;
    const access = accessIn(accountId, id, membership);
    if (access?.kind !== 'group') throw new ChatError('CONVERSATION_NOT_FOUND');
    authorize(access.member, 'moderate');
    const found = seqs.flatMap((_, i) => {
      const [message, row] = [messages[i]?.[0], reports[i]];
      // The report was dismissed or the message deleted in the meantime.
      if (!message || !row || message.record.text === null) return [];
      return [{ message, report: row.record }];
    });
    const people = await this.parts.people.of(
      id,
      found.map(({ message }) => message.record),
      found.flatMap(({ report }) => report.reporters),
      access.head.changes,
    );
    return found.map(({ message: { seq, record }, report }) => ({
      message: toMessage(id, seq, record, people),
      reports: reportsIn(report, people),
    }));
  }

  private requireGroup(id: string): void {
    checkConversationId(id);
    if (!isGroupId(id)) throw new ChatError(moderationReasons.REPORTS_IN_GROUPS_ONLY);
  }
}

function reportsIn(
  { reporters, reasons, times }: ReportRecord,
  people: MemberLookup,
): ReportedMessage['reports'] {
  return reporters.map((reporter, i) => ({
    reporter: people(reporter),
    reason: reasons[i] ?? '',
    createTime: times[i] ?? 0,
  }));
}

/** Throws an error unless the member can read the message and somebody else wrote it. */
function requireOthers(message: StoredMessage | undefined, readable: Readable, self: number): void {
  if (!message || message.record.text === null || !isReadable(readable, message.seq))
    throw new ChatError('MESSAGE_NOT_FOUND');
  if (message.record.event !== '') throw new ChatError(moderationReasons.EVENT_NOT_REPORTABLE);
  if (message.record.sender === self) throw new ChatError(moderationReasons.OWN_MESSAGE_REPORTED);
}

function validateReason(reason: string): void {
  if (reason.length > maxReason) throw new ChatError(moderationReasons.REPORT_REASON_TOO_LONG);
  // Allow line breaks and tabs, but no other control characters.
  if (!reason.isWellFormed() || /[^\P{Cc}\n\t]/u.test(reason))
    throw new ChatError(moderationReasons.REPORT_REASON_INVALID);
}
