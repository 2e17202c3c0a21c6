import type { Core } from '../../../chat/chat-host.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { directMembers, type MemberLookup } from '../../../chat/message-log/member-lookup.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables, type HeadRecord } from '../../../chat/tables/tables.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import type { EscalationRecord } from '../../../chat/tables/urgent-tables.js';
import { isOutdated } from '../../../chat/urgent/is-outdated.js';
import { isEncryptedDirect } from '../../../model/content/encryption.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import type { Rewind } from '../../../model/rewind.js';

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

/** The same for a message that may have ended. */
export type UrgentSnapshot = Omit<EscalationState, 'row' | 'isOutdated'> & {
  readonly row: EscalationRecord | undefined;
  readonly rewind: Rewind | undefined;
};

/** Undefined if the escalation has ended, or its whole conversation is being deleted. */
export async function loadEscalation(
  core: StateDependencies,
  target: UrgentTarget,
): Promise<EscalationState | undefined> {
  const state = await loadUrgent(core, target, 'open');
  return (
    state?.row && { ...state, row: state.row, isOutdated: isOutdated(core.context, state.row, state.rewind) }
  );
}

/** Undefined if the message waits for no reopening, or its whole conversation is being deleted. */
export async function loadReopening(
  core: StateDependencies,
  target: UrgentTarget,
): Promise<UrgentSnapshot | undefined> {
  return loadUrgent(core, target, 'waiting');
}

async function loadUrgent(
  core: StateDependencies,
  { conversationId: id, seq }: UrgentTarget,
  wanted: 'open' | 'waiting',
): Promise<UrgentSnapshot | undefined> {
  const [open, message, ofGroup, ofDirect, rewind] = await read(core.context.store, [
    tables.escalation.at(id, seq),
    tables.message.at(id, seq),
    isGroupId(id) ? ([tables.group.at(id), tables.groupHead.at(id)] as const) : undefined,
    isGroupId(id) ? undefined : ([tables.info.at(id), tables.head.at(id)] as const),
    tables.rewind.at(),
  ]);
  if (!message) return undefined;
  const { record } = message;
  if (wanted === 'open' ? !open : urgentIn(record)?.reopenTime === undefined) return undefined;
  const common = { conversationId: id, seq, row: open?.record, record, rewind: rewind?.record };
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
  const { readOnly } = group.record;
  const owners = isEncryptedDirect(id) ? [] : group.record.owners;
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
