import { shownText } from '../../../chat/message-log/to-message.js';
import type { Store } from '../../../storage/kv/store.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Member, ServiceReport } from '../../../chat/context/types.js';
import type { GroupPeople } from '../../../chat/membership/group-people.js';
import { directMembers } from '../../../chat/message-log/member-lookup.js';
import { readMessages } from '../../../chat/message-log/message-log.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { moderationTables, type ServiceReportRecord } from './tables.js';

export type Reported = { readonly conversationId: string; readonly seq: number };

/** A reported message that still exists, with its conversation and reports. */
export type StoredReport = Reported & {
  readonly record: MessageRecord;
  readonly reports: ServiceReportRecord;
  readonly groupTitle: string | undefined;
  readonly sender: Member;
};

type Read = Pick<Store, 'read'>;

/** 'gone': the message or its conversation was deleted. 'dismissed': the message has no open reports. */
type Found = StoredReport | 'gone' | 'dismissed';

export function isThere(found: Found): found is StoredReport {
  return typeof found === 'object';
}

/** Returns one result for each message, in the same order. Takes at most 100. */
export async function readReported(
  store: Read,
  people: GroupPeople,
  reported: readonly Reported[],
): Promise<readonly Found[]> {
  const stretches = reported.map(({ conversationId: id, seq: from }) => ({ id, from }));
  const { messages, beside } = await readMessages(
    store,
    stretches,
    reported.map(
      ({ conversationId: id, seq }) =>
        [
          moderationTables.report.at(id, seq),
          (isGroupId(id) ? tables.group : tables.info).at(id),
          (isGroupId(id) ? tables.groupHead : tables.head).at(id),
        ] as const,
    ),
  );
  const found = reported.map(({ conversationId, seq }, i) => {
    const [row, about, head] = beside[i] ?? [];
    const record = messages[i]?.[0]?.record;
    if (!record || record.text === null || !about || !head) return 'gone';
    if (!row) return 'dismissed';
    const whole = { conversationId, seq, record, reports: row.record };
    if ('memberIds' in about.record) {
      const sender = directMembers(about.record)(record.sender);
      return { ...whole, groupTitle: undefined, sender };
    }
    if (head.record.closed || !('changes' in head.record)) return 'gone';
    return { ...whole, groupTitle: about.record.title, changes: head.record.changes };
  });
  await people.load(
    found.flatMap((one) => {
      if (typeof one === 'string' || 'sender' in one) return [];
      return [{ groupId: one.conversationId, number: one.record.sender, changes: one.changes }];
    }),
  );
  return Promise.all(
    found.map(async (one) => {
      if (typeof one === 'string' || 'sender' in one) return one;
      const { changes, ...message } = one;
      const number = message.record.sender;
      const sender = (await people.of(one.conversationId, [], [number], changes))(number);
      return { ...message, sender };
    }),
  );
}

/** The people who made the reports, by account id. Deleted accounts are missing. */
export async function readReporters(
  store: Read,
  reported: readonly StoredReport[],
): Promise<ReadonlyMap<string, Member>> {
  const ids = [...new Set(reported.flatMap(({ reports }) => reports.reporterIds))].filter(Boolean);
  const rows = await read(
    store,
    ids.map((accountId) => tables.profile.at(accountId)),
  );
  const members = ids.flatMap((accountId, i): Member[] => {
    const profile = rows[i]?.record;
    if (!profile || profile.state === 'deleting') return [];
    return [{ accountId, username: profile.username, deleted: false }];
  });
  return new Map(members.map((member) => [member.accountId, member]));
}

/** Builds the reports that administrators see. */
export async function showReported(
  store: Read,
  reported: readonly StoredReport[],
): Promise<readonly ServiceReport[]> {
  const reporters = await readReporters(store, reported);
  const senders = await read(
    store,
    reported.map(({ sender }) => tables.account.at(foldUsername(sender.username))),
  );
  return reported.map(({ conversationId, seq, record, reports, groupTitle, sender }, i) => {
    const account = senders[i]?.record;
    return {
      conversationId,
      seq,
      sender,
      groupTitle,
      text: shownText(conversationId, record.text ?? '').text,
      createTime: record.createTime,
      ...(record.editTime > 0 && { editTime: record.editTime }),
      ...(record.content?.type === 'urgent' && { urgent: true }),
      senderSilenced: account?.id === sender.accountId && account.silenced,
      reports: reports.reporterIds.map((id, at) => {
        const reporter = reporters.get(id);
        return {
          reporter: reporter ?? { accountId: '', username: '', deleted: true },
          // Hide the reason once the reporter's account is deleted.
          reason: reporter ? (reports.reasons[at] ?? '') : '',
          createTime: reports.times[at] ?? 0,
        };
      }),
    };
  });
}
