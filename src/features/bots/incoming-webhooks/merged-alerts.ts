import { stormLimits } from '../../../model/bots.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Message } from '../../../chat/context/types.js';
import { applied, optimistically } from '../../../chat/store-access/optimistic.js';
import { readAll, readRange } from '../../../chat/store-access/read-all.js';
import { botKeys } from '../bot-keys.js';
import type { StormId } from '../bot-keys.js';
import { hashOf, hour } from './post-steps.js';
import { webhookTables } from './webhook-tables.js';
import type { StormRecord } from './webhook-tables.js';

export type Storm = { readonly id: StormId; readonly record: StormRecord; readonly revision: number };

/** The fields of a storm between two pages. */
export const noPage = { knownSeq: 0, pageSeq: 0, lastSeq: 0, count: 0, firing: 0 } as const;

export function storedStorm({ key, value, revision }: Entry): Storm {
  const [groupId = '', botId = '', audience = ''] = decodeKey(key).slice(3).map(String);
  return { id: [groupId, botId, audience], record: webhookTables.storm.decode(value), revision };
}

/**
 * The alerts that share a page. Each is an ordinary message with a row, which stays until the alert recovers or its page
 * ends. `StormJob` pages for the rows. Each method can be repeated.
 */
export class MergedAlerts {
  constructor(private readonly context: ChatContext) {}

  /** Alerts that mention other people join another storm, so that one team can't acknowledge for another. */
  async add({ conversationId, senderId, seq, mentions = [] }: Message): Promise<void> {
    const { store, now } = this.context;
    const people = mentions.flatMap(({ accountId }) => accountId || []).sort();
    const wanted = people.length > 0 ? hashOf(people.join()) : '';
    await optimistically(async () => {
      const storms = await this.storms(conversationId, senderId);
      const hasRoom = storms.length < stormLimits.maxAudiences || storms.some(({ id }) => id[2] === wanted);
      const id = [conversationId, senderId, hasRoom ? wanted : ''] as const;
      const storm = storms.find((one) => one.id[2] === id[2]);
      const key = botKeys.storm(id);
      const writes: Write[] = [
        { type: 'put', key: botKeys.merged(id, seq), value: webhookTables.merged.encode({}) },
      ];
      // The job may be about to delete a storm that has been idle for days.
      if (!storm || now() - storm.record.time > 24 * hour) {
        const record = { ...noPage, pageTime: 0, expiredSeq: 0, ...storm?.record, time: now() };
        writes.push({ type: 'put', key, value: webhookTables.storm.encode(record) });
      }
      const checks = [{ key, revision: storm?.revision ?? null }];
      return applied(await store.commit({ checks, writes, reserve: true }));
    });
  }

  /** 'open': the alert's page rings or is about to. Undefined: the page was acknowledged, or the alert is not merged. */
  async stateOf(groupId: string, botId: string, seq: number): Promise<UrgentState | undefined> {
    const storms = await this.storms(groupId, botId);
    if ((await this.rows(storms, seq)).length > 0) return 'open';
    return storms.some(({ record }) => seq <= record.expiredSeq) ? 'expired' : undefined;
  }

  async remove(groupId: string, botId: string, seq: number): Promise<void> {
    const rows = await this.rows(await this.storms(groupId, botId), seq);
    const writes = rows.map(({ key }) => ({ type: 'delete' as const, key }));
    if (writes.length > 0) await this.context.store.commit({ checks: [], writes, reserve: true });
  }

  private async storms(groupId: string, botId: string): Promise<readonly Storm[]> {
    return (await readRange(this.context.store, webhookTables.storm.range(groupId, botId))).map(storedStorm);
  }

  private async rows(storms: readonly Storm[], seq: number): Promise<readonly Entry[]> {
    const requests = storms.map(({ id }) => ({ key: botKeys.merged(id, seq) }));
    return (await readAll(this.context.store, requests)).flat();
  }
}
