import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId, isGroupId } from '../../../chat/context/ids.js';
import { reaches } from '../../../chat/context/reach.js';
import type { Caller, Message, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { decodeGroupAccess, hasPreview, previewFor } from '../../../chat/membership/access.js';
import { isJoinable } from '../../../chat/membership/group-permissions.js';
import { mayBrowse } from '../../../chat/people/restrictions.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import type { GroupRecord } from '../../../chat/tables/group-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { membersNumbered } from '../../../chat/urgent/recipients.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import type { AlertReference, Incident } from '../../../model/incidents/incident.js';
import { incidentReasons } from './reasons.js';
import { incidentTables, type IncidentRecord } from './tables.js';

/** An incident that a person may know of. */
export type Visible = {
  readonly id: string;
  readonly record: IncidentRecord;
  readonly group: GroupRecord;
  readonly joined: boolean;
};

/** Channels whose rows share one snapshot. */
const together = 100;

/** Unresolved, and not archived. Nobody can resolve an archived incident, so it must not wait for that. */
export function isOngoing({ record, group }: Pick<Visible, 'record' | 'group'>): boolean {
  return record.status !== 'resolved' && !group.readOnly;
}

/** Undefined if nobody is reminded. */
export function updateDueTime(record: IncidentRecord, group: GroupRecord): Time | undefined {
  if (!isOngoing({ record, group }) || record.intervalSeconds === 0) return undefined;
  return record.updateTime + record.intervalSeconds * 1_000;
}

/** Decides who may know of an incident (G11), and builds what they see. */
export class IncidentReader {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses' | 'usernames' | 'views'>) {}

  async get(caller: Caller, id: string): Promise<Incident> {
    const incident = await this.find(caller, id);
    if (!incident) throw new ChatError(incidentReasons.INCIDENT_NOT_FOUND);
    return incident;
  }

  /** Undefined for an ordinary conversation. */
  async find(caller: Caller, id: string): Promise<Incident | undefined> {
    checkConversationId(id);
    const [found] = isGroupId(id) ? await this.visible(caller, [id]) : [];
    if (found) return this.show(caller, found);
    await this.core.accesses.require(caller, id, previewFor(caller));
    return undefined;
  }

  /** Those that the caller is in, can join or can preview, in the same order. `alert`: only if it is attached. */
  async visible(caller: Caller, all: readonly string[], alert?: AlertReference): Promise<Visible[]> {
    const { accountId } = caller;
    const ids = all.filter((id) => reaches(caller, id));
    const folded = await this.core.usernames.of(accountId);
    const found: Visible[] = [];
    for (let at = 0; at < ids.length; at += together) {
      const queries = ids
        .slice(at, at + together)
        .map(
          (id) =>
            [
              incidentTables.incident.at(id),
              tables.group.at(id),
              tables.groupHead.at(id),
              tables.member.at(id, folded),
              alert && incidentTables.attached.at(id, alert.conversationId, alert.seq),
            ] as const,
        );
      for (const [incident, group, head, member, attached] of await read(this.core.context.store, queries)) {
        if (!incident || !group || !head || head.record.closed || (alert && !attached)) continue;
        const [id] = incident.parts;
        const joined = decodeGroupAccess(accountId, id, member, head) !== undefined;
        const isBanned = member?.record.accountId === accountId && member.record.state === 'banned';
        const isOpen = isJoinable(group.record) || hasPreview(group.record, head.record);
        if (joined || (isOpen && mayBrowse(caller) && !isBanned))
          found.push({ id, record: incident.record, group: group.record, joined });
      }
    }
    return found;
  }

  async show(caller: Caller, { id, record, group, joined }: Visible): Promise<Incident> {
    const { context, accesses } = this.core;
    const { announcementId, status } = record;
    const isAnnounced = announcementId !== '' && reaches(caller, announcementId);
    const [[lead], latestUpdate, announcement] = await Promise.all([
      membersNumbered(context.store, id, [record.lead]),
      unlessUnreadable(this.latestUpdate(caller, id, record)),
      isAnnounced ? accesses.find(caller.accountId, announcementId) : undefined,
    ]);
    const dueTime = updateDueTime(record, group);
    const isPublic = group.join === 'open';
    return {
      conversationId: id,
      title: group.title,
      handle: isPublic ? group.handle : '',
      visibility: isEncrypted(id) ? 'encrypted' : isPublic ? 'public' : 'private',
      severity: record.severity,
      status,
      lead: lead?.username ?? '',
      declareTime: record.declareTime,
      ...(status === 'resolved' && { resolveTime: record.resolveTime }),
      ...(record.pageTime > 0 && { firstPageTime: record.pageTime }),
      ...(record.answerTime > 0 && { firstAnswerTime: record.answerTime }),
      ...(latestUpdate && { latestUpdate }),
      updateIntervalSeconds: record.intervalSeconds,
      ...(dueTime !== undefined && { updateDueTime: dueTime }),
      announcementConversationId: announcement?.access ? announcementId : '',
      joined,
      archived: group.readOnly,
    };
  }

  /** Leaves out those that are deleted, or that the caller may not read. */
  async messages(caller: Caller, id: string, seqs: readonly number[]): Promise<readonly Message[]> {
    if (seqs.length === 0 || !reaches(caller, id)) return [];
    const found = await this.core.views.read(caller.accountId, id, seqs, previewFor(caller));
    return (found ?? []).filter(({ deleted }) => !deleted);
  }

  /** Throws CONVERSATION_NOT_FOUND, MESSAGE_NOT_FOUND, MESSAGE_DELETED or EVENT_NOT_CHANGEABLE. */
  async requireMessage(caller: Caller, { conversationId: id, seq }: AlertReference): Promise<Message> {
    checkConversationId(id);
    const found = reaches(caller, id)
      ? await this.core.views.read(caller.accountId, id, [seq], previewFor(caller))
      : undefined;
    if (!found) throw new ChatError('CONVERSATION_NOT_FOUND');
    const [message] = found;
    if (!message) throw new ChatError('MESSAGE_NOT_FOUND');
    if (message.deleted) throw new ChatError('MESSAGE_DELETED');
    if (message.event) throw new ChatError('EVENT_NOT_CHANGEABLE');
    return message;
  }

  /** Like `requireMessage`, and also throws NOT_URGENT. */
  async requireAlert(caller: Caller, alert: AlertReference): Promise<Message> {
    const message = await this.requireMessage(caller, alert);
    if (message.content?.type !== 'urgent') throw new ChatError('NOT_URGENT');
    return message;
  }

  private async latestUpdate(
    caller: Caller,
    id: string,
    { updateSeq: seq, status }: IncidentRecord,
  ): Promise<Message | undefined> {
    if (seq === 0) return undefined;
    const [latest] = await this.messages(caller, id, [seq]);
    if (latest || status === 'resolved') return latest;
    const marks = await readRows(this.core.context.store, incidentTables.mark.between([id, 0], [id, seq]));
    const earlier = marks.flatMap(({ parts, record }) => (record.update ? parts[1] : []));
    return (await this.messages(caller, id, earlier)).at(-1);
  }
}
