import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { readAllSchedules, readRotas } from '../../../chat/people/schedule-lookup.js';

export function schedulesInAccountFile({ store }: ChatContext): AccountFileHook {
  return {
    position: 232,
    async lines({ accountId, isGuest, caller }) {
      // Guests do not learn the names of schedules.
      if (caller && isGuest) return [];
      const rotas = await readRotas(store, await readAllSchedules(store), 0);
      return rotas.flatMap(({ schedule: { name, layers, planned, ownerIds }, overrides }) => {
        const owner = ownerIds.includes(accountId);
        const participant = [...layers, ...(planned?.[2] ?? [])].some(([ids]) => ids.includes(accountId));
        const own = overrides.filter((one) => one.accountId === accountId);
        return [
          ...(owner || participant ? [{ type: 'on_call_schedule', name, owner, participant }] : []),
          ...own.map(({ start, end }) => ({
            type: 'on_call_override',
            name,
            start_time: isoTime(start),
            end_time: isoTime(end),
          })),
        ];
      });
    },
  };
}
