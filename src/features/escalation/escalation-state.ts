import type { Core } from '../../chat/chat-host.js';
import { isGroupId } from '../../chat/context/ids.js';
import { directMembers } from '../../chat/message-log/member-lookup.js';
import type { MemberLookup } from '../../chat/message-log/member-lookup.js';
import { urgentIn } from '../../chat/message-log/message-content.js';
import { read } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import type { HeadRecord, MessageRecord } from '../../chat/tables/tables.js';
import type { EscalationRecord } from '../../chat/tables/urgent-tables.js';
import { isOutdated } from '../../chat/urgent/is-outdated.js';
import type { UrgentTarget } from '../../model/content/urgent.js';

export type StateDependencies = Pick<Core, 'context' | 'people'>;

/** An escalation with its message and conversation, from one snapshot. */
export type EscalationState = UrgentTarget & {
  readonly row: EscalationRecord;
  readonly record: MessageRecord;
  readonly people: MemberLookup;
  readonly directHead?: HeadRecord;
  /** Numbers of the group's owners. */
  readonly owners: readonly number[];
  /** The group is archived, or the account of the sender or of the only recipient is deleted. */
  readonly isStopped: boolean;
  readonly isOutdated: boolean;
};

/** Undefined if the escalation has ended, or its whole conversation is being deleted. */
export async function loadEscalation(
  core: StateDependencies,
  { conversationId: id, seq }: UrgentTarget,
): Promise<EscalationState | undefined> {
  const { context } = core;
  const [open, message, ofGroup, ofDirect, rewind] = await read(context.store, [
    tables.escalation.at(id, seq),
    tables.message.at(id, seq),
    isGroupId(id) ? ([tables.group.at(id), tables.groupHead.at(id)] as const) : undefined,
    isGroupId(id) ? undefined : ([tables.info.at(id), tables.head.at(id)] as const),
    tables.rewind.at(),
  ]);
  if (!open || !message) return undefined;
  const [row, record] = [open.record, message.record];
  const common = {
    conversationId: id,
    seq,
    row,
    record,
    isOutdated: isOutdated(context, row, rewind?.record),
  };
  if (ofDirect) {
    const [info, head] = ofDirect;
    if (!info || !head || info.record.memberDeleted.every(Boolean)) return undefined;
    const directHead = head.record;
    return {
      ...common,
      people: directMembers(info.record),
      directHead,
      owners: [],
      isStopped: directHead.closed,
    };
  }
  const [group, head] = ofGroup ?? [];
  if (!group || !head || head.record.closed) return undefined;
  const people = await core.people.of(id, [record], [], head.record.changes);
  const { owners, readOnly } = group.record;
  return { ...common, people, owners, isStopped: readOnly || people(record.sender).deleted };
}

/** Undefined also if the message must notify nobody any more. */
export async function loadOpenEscalation(
  core: StateDependencies,
  target: UrgentTarget,
): Promise<EscalationState | undefined> {
  const state = await loadEscalation(core, target);
  return state && !state.isStopped && !state.isOutdated && urgentIn(state.record) ? state : undefined;
}
