import type { Write } from '../../../storage/kv/store.js';
import { tables } from '../../tables/tables.js';

/** Deletes a message's recipients, acknowledgements and timeline. */
export function urgentErasures(id: string, seq: number): readonly Write[] {
  return [
    { type: 'deleteRange', ...tables.urgentRecipients.range(id, seq) },
    { type: 'deleteRange', ...tables.acknowledgement.range(id, seq) },
    { type: 'deleteRange', ...tables.timelineEntry.range(id, seq) },
  ];
}
