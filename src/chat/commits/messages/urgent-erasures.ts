import type { Key, Write } from '../../../storage/kv/store.js';
import { unresolvedSince } from '../../tables/alert-tables.js';
import type { StoredUrgent } from '../../tables/stored-content.js';
import { tables } from '../../tables/tables.js';

/** Deletes a message's recipients, acknowledgements and timeline. */
export function urgentErasures(id: string, seq: number): readonly Write[] {
  return [
    { type: 'deleteRange', ...tables.urgentRecipients.range(id, seq) },
    { type: 'deleteRange', ...tables.acknowledgement.range(id, seq) },
    { type: 'deleteRange', ...tables.timelineEntry.range(id, seq) },
  ];
}

/** The rows that make a message page or list it as an alert. No legal hold keeps them. */
export function alertKeys(id: string, seq: number, createTime: number, urgent: StoredUrgent): readonly Key[] {
  const since = unresolvedSince(urgent);
  return [
    (urgent.reopenTime === undefined ? tables.escalation : tables.reopening).key(id, seq),
    tables.alert.key(id, seq),
    tables.firing.key(id, seq),
    tables.alertHistory.key(id, createTime, seq),
    ...(since === undefined ? [] : [tables.unresolved.key(id, since, seq)]),
  ];
}
