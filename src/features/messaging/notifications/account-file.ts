import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { decodeHours } from './quiet-hours/quiet-changes.js';
import { namesOf } from './quiet-hours/quiet-store.js';
import { quietTables } from './quiet-hours/quiet-tables.js';

export function quietHoursInAccountFile({ store, now }: ChatContext): AccountFileHook {
  return {
    position: 30,
    async lines({ accountId }) {
      const record = (await readRow(store, quietTables.quiet.at(accountId)))?.record;
      if (!record) return [];
      const { timeZone, askedUntil, people, words, mentions, conversationIds, conversationHours } = record;
      const names = await namesOf(store, people);
      const line = {
        type: 'quiet_hours',
        time_zone: timeZone,
        hours: decodeHours(record.hours),
        ...(askedUntil > now() && { until: isoTime(askedUntil) }),
        people: names.map(({ username }) => username),
        words,
        mentions,
        ...(record.urgent && { urgent: true }),
        ...(record.escalations === false && { escalations: false }),
        conversations: conversationIds.map((id, i) => ({
          id,
          hours: decodeHours(conversationHours[i] ?? []),
        })),
      };
      return [line];
    },
  };
}
