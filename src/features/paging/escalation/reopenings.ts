import type { Core } from '../../../chat/chat-host.js';
import type { Wake } from '../../../chat/commits/messages/message-operations.js';
import type { Time } from '../../../chat/context/types.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { readRow, readIntactRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { leadOf } from '../../../chat/tables/urgent-tables.js';
import { readPointers } from '../../../chat/urgent/escalation-pointers.js';
import { isOutdatedReopening } from '../../../chat/urgent/is-outdated.js';
import { planReopening } from '../../../chat/urgent/reopening-plan.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import type { Change } from '../../../storage/kv/store.js';
import type { Notices } from '../notices/notices.js';
import { presentAmong } from './audience.js';
import { loadReopening, type StateDependencies } from './escalation-state.js';
import { tellAbout } from './page-notices.js';

/** Without `time`, the message no longer waits. */
export type PlannedReopening = UrgentTarget & { readonly time: Time | undefined };

/** Undefined for changes of other rows. */
export function reopeningChange(change: Change): PlannedReopening | undefined {
  if (!tables.reopening.has(change.key)) return undefined;
  const [conversationId, seq] = tables.reopening.partsOf(change.key);
  return {
    conversationId,
    seq,
    time: change.type === 'put' ? tables.reopening.decode(change.value).time : undefined,
  };
}

/** The snoozed and acknowledged messages that will page again. Several nodes may call it at once. */
export class Reopenings {
  constructor(
    private readonly parts: StateDependencies & Pick<Core, 'writers'> & { readonly notices: Notices },
  ) {}

  async list(): Promise<readonly PlannedReopening[]> {
    const { store } = this.parts.context;
    const ids = await readPointers(store);
    const rows = await Promise.all(ids.map(async (id) => readIntactRows(store, tables.reopening.range(id))));
    return rows
      .flat()
      .map(({ parts: [conversationId, seq], record }) => ({ conversationId, seq, ...record }));
  }

  /**
   * Opens the message again if that is due. Returns false if it waits for no reopening.
   * `passed`: a time of reopening that is due whatever the clock shows.
   */
  async wake({ conversationId, seq }: UrgentTarget, passed?: Time): Promise<boolean> {
    const { context, notices, writers } = this.parts;
    const state = await loadReopening(this.parts, { conversationId, seq });
    const urgent = state && urgentIn(state.record);
    if (!state || urgent?.reopenTime === undefined) return false;
    const { reopenTime: time, endTime = 0, endedBy, snoozed, stepsBegun } = urgent;
    // After a clock was set back, nobody knows how long the message has waited.
    if (time > context.now() && time !== passed && leadOf(endTime, context.now()) === 0) return true;
    const commit = async (outcome: Wake['outcome'], tells: boolean): Promise<boolean> => {
      // The notice comes first, because no row would be left to remind the next leader.
      const isTold = tells && (await tellAbout(notices, state, 'page-unresolved', time)) !== undefined;
      await writers.get(conversationId).executor.escalate(seq, { type: 'wake', time, outcome, isTold });
      return true;
    };
    if (state.isStopped) return commit('cancelled', true);
    if (isOutdatedReopening(context, endTime, time, state.rewind)) return commit('expired', true);
    const { sender } = state.record;
    const [holder] = await presentAmong(
      context.store,
      state,
      endedBy === undefined || endedBy === sender ? [] : [endedBy],
    );
    const plan = await planReopening(context, { conversationId, seq, sender, stepsBegun });
    const alert = await readRow(context.store, tables.alert.at(conversationId, seq));
    return commit({ ...plan, holder: holder?.number }, !snoozed && alert?.record.pagesLeft === 1);
  }
}
