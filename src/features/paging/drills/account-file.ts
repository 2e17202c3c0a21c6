import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import { drillsOf } from './drill-rows.js';

export function drillsInAccountFile({ store }: ChatContext): AccountFileHook {
  return {
    position: 50,
    lines: async ({ accountId }) =>
      (await drillsOf(store, accountId)).map(({ drill, result }) => ({
        type: 'drill',
        create_time: isoTime(drill.createTime),
        reach: result.reach,
        ...(result.answerTime !== null && { answer_time: isoTime(result.answerTime) }),
      })),
  };
}
