import { createHash } from 'node:crypto';
import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Access } from '../../../chat/membership/access.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { foldUsername, validateAnyName } from '../../../chat/people/username.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { membersNamed } from '../../../chat/urgent/recipients.js';
import {
  incidentLimits,
  updateIntervals,
  type AlertReference,
  type Incident,
  type IncidentChange,
  type IncidentMark,
} from '../../../model/incidents/incident.js';
import { clientIdPattern } from '../../../model/limits.js';
import { putActive, putLink } from './incident-index.js';
import type { IncidentJob } from './incident-job.js';
import type { IncidentReader } from './incident-reader.js';
import { incidentReasons } from './reasons.js';
import { incidentTables, type IncidentRecord } from './tables.js';

const { incident, change, mark, attached } = incidentTables;

/** `updateSeq`: a message to record as an update. */
export type ChangeRequest = IncidentChange & { readonly updateSeq?: number };

type Draft = { readonly tx: Transaction; readonly access: Access; readonly record: IncidentRecord };

/** Changes whose retry is recognized. */
const maxRequests = 100;

export function isInterval(seconds: number): boolean {
  return seconds === 0 || (seconds >= updateIntervals.min && seconds <= updateIntervals.max);
}

/** What members do with an incident. Each change is one commit to the channel's partition. */
export class IncidentChanges {
  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'usernames'>,
    private readonly reader: IncidentReader,
    private readonly job: IncidentJob,
  ) {}

  async change(caller: Caller, request: ChangeRequest): Promise<Incident> {
    const { conversationId: id, clientRequestId, updateIntervalSeconds = 0, updateSeq } = request;
    if (!clientIdPattern.test(clientRequestId)) throw new ChatError(incidentReasons.INCIDENT_INVALID);
    if (!isInterval(updateIntervalSeconds)) throw new ChatError(incidentReasons.INCIDENT_INTERVAL_INVALID);
    const hash = createHash('sha256').update(`${caller.accountId} ${clientRequestId}`);
    const name = hash.digest('base64url').slice(0, 16);
    await this.edit(caller, id, async (draft) => {
      if (draft.record.requests.includes(name)) return undefined;
      const updated = updateSeq ? await this.withUpdate(caller, draft, updateSeq) : draft.record;
      const record = await this.withState({ ...draft, record: updated }, request);
      const announcementId = request.announcementConversationId;
      if (announcementId) await this.core.accesses.requireGroup(caller, announcementId);
      return {
        ...record,
        intervalSeconds: request.updateIntervalSeconds ?? record.intervalSeconds,
        announcementId: announcementId ?? record.announcementId,
        requests: [...record.requests, name].slice(-maxRequests),
      };
    });
    await this.job.follow(id);
    return afterCommit(async () => this.reader.get(caller, id));
  }

  async attach(caller: Caller, id: string, alert: AlertReference, remove = false): Promise<void> {
    const { store, now } = this.core.context;
    checkConversationId(alert.conversationId);
    await this.edit(caller, id, async ({ tx, access, record }) => {
      // Before the row is read, so that nobody can probe for an alert that they can't read.
      const message = remove ? undefined : await this.reader.requireAlert(caller, alert);
      const place = attached.at(id, alert.conversationId, alert.seq);
      const [row, all] = await tx.read([place, attached.range(id)]);
      if (Boolean(row) === Boolean(message)) return undefined;
      if (!message) {
        tx.delete(place);
        tx.useReserve();
        return record;
      }
      if (all.length >= incidentLimits.alerts) throw new ChatError(incidentReasons.INCIDENT_ALERTS_TOO_MANY);
      await transact(store, (other) => putLink(other, alert, id, now()));
      const number = record.lastNumber + 1;
      tx.put(place, { time: message.createTime, by: access.self, number });
      return { ...record, lastNumber: number };
    });
  }

  async mark(caller: Caller, id: string, seq: number, kind: IncidentMark, remove = false): Promise<void> {
    await this.edit(caller, id, async (draft) => {
      if (!remove) return this.withMark(caller, draft, seq, kind);
      const { tx, record } = draft;
      const row = await tx.readRow(mark.at(id, seq));
      if (!row?.record[kind]) return undefined;
      const rest = { ...row.record, [kind]: false };
      const stays = rest.update || rest.timeline || rest.followUp;
      if (stays) tx.put(row, rest);
      else tx.delete(row);
      tx.useReserve();
      return { ...record, entryCount: record.entryCount - Number(!stays) };
    });
  }

  /** `work` returns the new record, or undefined if nothing changes. */
  private async edit(
    caller: Caller,
    id: string,
    work: (draft: Draft) => Promise<IncidentRecord | undefined>,
  ): Promise<void> {
    const { context, accesses, usernames } = this.core;
    assertNotSilenced(caller);
    const member = tables.member.at(id, await usernames.of(caller.accountId));
    await transact(context.store, async (tx) => {
      const { access, rows } = await accesses.read(caller, id, [incident.at(id), tables.group.at(id)]);
      const [row, group] = rows;
      if (!row || !group) throw new ChatError(incidentReasons.INCIDENT_NOT_FOUND);
      requireWritable(group.record);
      // Not the channel's head, which every message rewrites. A deletion of the channel removes the members first.
      tx.check(member, { revision: access.memberRevision });
      tx.check(group, group);
      tx.check(row, row);
      const before = row.record;
      const after = await work({ tx, access, record: before });
      if (!after) return;
      if (before.status !== 'resolved' && after.status === 'resolved') tx.useReserve();
      else if (after.entryCount > Math.max(before.entryCount, incidentLimits.entries))
        throw new ChatError(incidentReasons.INCIDENT_ENTRIES_TOO_MANY);
      tx.put(row, after);
    });
  }

  /** Undefined if the message has this mark already. */
  private async withMark(
    caller: Caller,
    { tx, access, record }: Draft,
    seq: number,
    kind: IncidentMark | 'update',
  ): Promise<IncidentRecord | undefined> {
    const { createTime: time } = await this.reader.requireMessage(caller, { conversationId: access.id, seq });
    const row = await tx.readRow(mark.at(access.id, seq));
    if (row?.record[kind]) return undefined;
    const unmarked = { time, by: access.self, update: false, timeline: false, followUp: false };
    tx.put(mark.at(access.id, seq), { ...(row?.record ?? unmarked), [kind]: true });
    return { ...record, entryCount: record.entryCount + Number(!row) };
  }

  private async withUpdate(caller: Caller, draft: Draft, seq: number): Promise<IncidentRecord> {
    const record = await this.withMark(caller, draft, seq, 'update');
    if (!record || seq < record.updateSeq) return record ?? draft.record;
    return { ...record, updateSeq: seq, updateTime: this.core.context.now() };
  }

  private async withState({ tx, access, record }: Draft, request: ChangeRequest): Promise<IncidentRecord> {
    const { store, now } = this.core.context;
    const { id } = access;
    const { severity = record.severity, status = record.status } = request;
    const lead = request.lead ? await this.leadNamed(id, request.lead) : record.lead;
    if (severity === record.severity && status === record.status && lead === record.lead) return record;
    const time = Math.max(now(), record.changeTime);
    const lastNumber = record.lastNumber + 1;
    tx.put(change.at(id, lastNumber), {
      time,
      by: access.self,
      severity: severity === record.severity ? '' : severity,
      status: status === record.status ? '' : status,
      lead: lead === record.lead ? 0 : lead,
    });
    const entryCount = record.entryCount + 1;
    const changed = { ...record, severity, status, lead, changeTime: time, lastNumber, entryCount };
    if ((status === 'resolved') === (record.status === 'resolved')) return changed;
    // Earlier updates describe the opposite state.
    const updateSeq = request.updateSeq ? record.updateSeq : 0;
    if (status === 'resolved')
      return { ...changed, updateSeq, resolveTime: time, resolveSeq: access.head.seq };
    await transact(store, async (other) => putActive(other, id, time));
    return { ...changed, updateSeq, resolveTime: 0, resolveSeq: 0, updateTime: time };
  }

  private async leadNamed(id: string, username: string): Promise<number> {
    validateAnyName(username);
    const [lead] = await membersNamed(this.core.context.store, id, [foldUsername(username)]);
    if (!lead) throw new ChatError(incidentReasons.INCIDENT_LEAD_INVALID);
    return lead.number;
  }
}
