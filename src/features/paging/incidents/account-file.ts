import type { Core } from '../../../chat/chat-host.js';
import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { incidentTables } from './tables.js';

const { incident, change, mark, attached } = incidentTables;

/** Only what the person has done, because they may have left the channel. */
export function incidentsInAccountFile({ context: { store } }: Pick<Core, 'context'>): AccountFileHook {
  return {
    position: 250,
    async lines({ accountId }) {
      const folded = foldUsername(
        (await readRow(store, tables.profile.at(accountId)))?.record.username ?? '',
      );
      const entries = await readRows(store, tables.groupEntry.range(accountId));
      const rows = await read(
        store,
        entries.map(({ parts: [, id] }) => [incident.at(id), tables.member.at(id, folded)] as const),
      );
      const lines: object[] = [];
      for (const [own, member] of rows) {
        if (!own || member?.record.accountId !== accountId) continue;
        const [[id], { number }] = [own.parts, member.record];
        const isOwn = ({ record }: { record: { by: number } }): boolean => record.by === number;
        lines.push({
          type: 'incident',
          conversation_id: id,
          lead: own.record.lead === number && member.record.state === 'in',
          changes: (await readRows(store, change.range(id))).filter(isOwn).map(({ record }) => ({
            time: isoTime(record.time),
            ...(record.severity && { severity: record.severity }),
            ...(record.status && { status: record.status }),
          })),
          marked: (await readRows(store, mark.range(id))).filter(isOwn).map(({ parts }) => parts[1]),
          alerts: (await readRows(store, attached.range(id)))
            .filter(isOwn)
            .map(({ parts }) => ({ conversation_id: parts[1], seq: parts[2] })),
        });
      }
      return lines;
    },
  };
}
