import type { ChatContext } from '../../chat/context/chat-context.js';
import type { NoticeOutcomeRecord } from './tables.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { readRange } from '../../chat/store-access/read-all.js';
import { noticeTables } from './tables.js';
import { isUrgentKind, subjectOf } from './notice-rows.js';
import type { NoticeSubject } from './notice-rows.js';

/** Milliseconds for which one notification covers the further events of its subject. */
export const mergePeriod = 300_000;
/** Milliseconds that a notice may take to reach somebody. */
const sendTimeout = 60_000;
/** Milliseconds for which a notice that has reached nobody is reported. */
export const reportPeriod = 86_400_000;

/** The kinds of the notices that have reached nobody. */
export type UnreachedKinds = ReadonlySet<string>;

/** Tracks whether notices reach anybody, so that operators are told when they do not (G16). */
export class NoticeOutcomes {
  constructor(private readonly context: ChatContext) {}

  /** `canNotify`: one of the recipients has a device or an address. */
  async begin(about: NoticeSubject, canNotify: boolean): Promise<void> {
    const { store, now, logger } = this.context;
    const { kind, conversationId } = about;
    const key = noticeTables.outcome.key(subjectOf(about));
    await optimistically(async () => {
      const stored = await readRecord(store, key, noticeTables.outcome);
      if (stored && this.ageOf(stored.record) < mergePeriod) return true;
      const state = canNotify && (stored?.record.state ?? 'reached') === 'reached' ? 'sending' : 'unreached';
      const value = noticeTables.outcome.encode({ kind, state, time: now() });
      const checks = [{ key, revision: stored?.revision ?? null }];
      const result = await store.commit({ reserve: true, checks, writes: [{ type: 'put', key, value }] });
      if (result.ok && !canNotify) logger.warn({ kind, conversationId }, 'a notice has nobody to notify');
      return applied(result);
    });
  }

  /** A push or an email was accepted, or somebody has dismissed the notice. */
  async reach(rows: readonly Parameters<typeof subjectOf>[0][]): Promise<void> {
    const { store, now } = this.context;
    const writes = rows
      .filter(({ kind }) => isUrgentKind(kind))
      .map((row) => ({
        type: 'put' as const,
        key: noticeTables.outcome.key(subjectOf(row)),
        value: noticeTables.outcome.encode({ kind: row.kind, state: 'reached', time: now() }),
      }));
    if (writes.length > 0) await store.commit({ reserve: true, checks: [], writes });
  }

  async forget(about: NoticeSubject): Promise<void> {
    const key = noticeTables.outcome.key(subjectOf(about));
    await this.context.store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
  }

  /** Also deletes old rows. */
  async survey(): Promise<UnreachedKinds> {
    const { store } = this.context;
    const kinds = new Set<string>();
    for (const { key, value, revision } of await readRange(store, noticeTables.outcome.range())) {
      const row = noticeTables.outcome.decode(value);
      const age = this.ageOf(row);
      if (age >= (row.state === 'reached' ? mergePeriod : reportPeriod))
        await store.commit({ reserve: true, checks: [{ key, revision }], writes: [{ type: 'delete', key }] });
      else if (row.state === 'unreached' || (row.state === 'sending' && age >= sendTimeout))
        kinds.add(row.kind);
    }
    return kinds;
  }

  /** A time that a wrong clock has put into the future must not count forever. */
  private ageOf({ time }: NoticeOutcomeRecord): number {
    return Math.abs(this.context.now() - time);
  }
}
