import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Message } from '../../../chat/context/types.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact, type Transaction } from '../../../chat/store-access/transaction.js';
import type { RefOf, RowOf, RowRange } from '../../../chat/tables/table.js';
import { stormLimits } from '../../../model/bots.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import { hour } from '../../../platform/time/durations.js';
import { hashOf } from './alert-record.js';
import { alertTables, type StormId } from './tables.js';

export type Storm = RowOf<typeof alertTables.storm>;

const { ended } = alertTables;
/** Number of messages after which the end of an alert is forgotten. */
const endMemory = 10_000;

/** The fields of a storm between two pages. */
export const noPage = { knownSeq: 0, pageSeq: 0, lastSeq: 0, count: 0, firing: 0 } as const;

/** The storm's alerts with after < seq <= last. */
export function mergedBetween(
  id: StormId,
  after = 0,
  last = Number.MAX_SAFE_INTEGER - 1,
): RowRange<[...StormId, seq: number], object> {
  return alertTables.merged.between([...id, after + 1], [...id, last + 1]);
}

/**
 * The alerts that share a page. Each is an ordinary message with a row, which stays until the alert recovers or its page
 * ends. `StormJob` pages for the rows. Each method can be repeated.
 */
export class MergedAlerts {
  constructor(private readonly context: ChatContext) {}

  /** Alerts that mention other people join another storm, so that one team can't acknowledge for another. */
  async add({ conversationId, senderId, seq, mentions = [] }: Message): Promise<void> {
    const { store } = this.context;
    const people = mentions.flatMap(({ accountId }) => accountId || []).sort();
    const wanted = people.length > 0 ? hashOf(people.join()) : '';
    await transact(store, async (tx) => {
      if (await tx.readRow(ended.at(conversationId, senderId, seq))) return;
      const storms = await this.storms(conversationId, senderId);
      const stormFor = (audience: string): Storm | undefined =>
        storms.find(({ parts }) => parts[2] === audience);
      const audience = storms.length < stormLimits.maxAudiences || stormFor(wanted) ? wanted : '';
      this.keep(tx, [conversationId, senderId, audience], stormFor(audience));
      tx.put(alertTables.merged.at(conversationId, senderId, audience, seq), {});
      tx.useReserve();
    });
  }

  /** 'open': the alert's page rings or is about to. Undefined: the page was acknowledged, or the alert is not merged. */
  async stateOf(groupId: string, botId: string, seq: number): Promise<UrgentState | undefined> {
    const storms = await this.storms(groupId, botId);
    const places = storms.map(({ parts }) => alertTables.merged.at(...parts, seq));
    if ((await read(this.context.store, places)).some(Boolean)) return 'open';
    return storms.some(({ record }) => seq <= record.expiredSeq) ? 'expired' : undefined;
  }

  /** The number of the storm's page that has counted the alert. 0: there is none, or it has been closed. */
  async pageOf(groupId: string, botId: string, seq: number): Promise<number> {
    const storms = (await this.storms(groupId, botId)).filter(({ record }) => seq <= record.lastSeq);
    const places = storms.map(({ parts }) => alertTables.merged.at(...parts, seq));
    return storms[(await read(this.context.store, places)).findIndex(Boolean)]?.record.pageSeq ?? 0;
  }

  /** Also for an alert that was never merged: a slow node can take a held alert's message for one that it has to merge. */
  async remove(groupId: string, botId: string, seq: number): Promise<void> {
    const { store } = this.context;
    const placeIn = ({ parts }: Storm): RefOf<typeof alertTables.merged> =>
      alertTables.merged.at(...parts, seq);
    const known = await transact(store, async (tx) => {
      const storms = await this.storms(groupId, botId);
      for (const storm of storms) tx.delete(placeIn(storm));
      if (seq > endMemory) tx.delete(ended.between([groupId, botId, 0], [groupId, botId, seq - endMemory]));
      tx.put(ended.at(groupId, botId, seq), {});
      // The row is deleted with the bot's last storm, so it needs one.
      if (!storms.some((storm) => this.isRecent(storm)))
        this.keep(tx, storms[0]?.parts ?? [groupId, botId, ''], storms[0]);
      tx.useReserve();
      return new Set(storms.map(({ parts }) => parts[2]));
    });
    // Until that commit, a slow node could begin another storm with the alert.
    const begun = (await this.storms(groupId, botId)).filter(({ parts }) => !known.has(parts[2]));
    await deleteRows(store, begun.map(placeIn));
  }

  /** Creates the storm, or renews it: the job may be about to delete one that has been idle for days. */
  private keep(tx: Transaction, id: Readonly<StormId>, storm: Storm | undefined): void {
    const place = alertTables.storm.at(...id);
    tx.check(place, storm);
    if (!storm || !this.isRecent(storm))
      tx.put(place, { ...noPage, pageTime: 0, expiredSeq: 0, ...storm?.record, time: this.context.now() });
  }

  private isRecent({ record }: Storm): boolean {
    return this.context.now() - record.time <= 24 * hour;
  }

  private async storms(groupId: string, botId: string): Promise<readonly Storm[]> {
    return readRows(this.context.store, alertTables.storm.range(groupId, botId));
  }
}
