import { setTimeout as sleep } from 'node:timers/promises';
import { within } from '../../../chat/concurrency/within.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { ContactKind, DeliveryResult } from '../../../model/content/urgent-timeline.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import { retry } from '../../../platform/retry/retry.js';
import { outsideRequest, withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ContactSender } from './contact-sender.js';
import type { SendName } from './contact-tokens.js';
import { rungAfter, rungOf, withRung, withResend } from './ladder-rules.js';
import { pageNamed, type PageName, type PageSource } from './page-source.js';
import type { PageState } from './paging-providers.js';
import { contactTables, type LadderRecord, type Rung } from './tables.js';

/** Milliseconds between the tries to write to a timeline. */
const retryDelays = [100, 1_000, 5_000, 30_000] as const;
/** Milliseconds for which a slow timeline can delay the next method. */
const maxWait = 1_000;
/** About three hours. */
const maxRetries = 360;

export type LadderName = Pick<SendName, 'page' | 'accountId'>;

export function keyOf({ page, accountId }: LadderName): string {
  return `${page} ${accountId}`;
}

/** The stored ladders, and what any node can do to them. All commits work in a full store. */
export class LadderRows {
  private readonly sources = new Map<PageName['source'], PageSource>();

  constructor(
    private readonly context: ChatContext,
    private readonly sender: ContactSender,
  ) {}

  addSource(name: PageName['source'], source: PageSource): void {
    this.sources.set(name, source);
  }

  sourceOf({ source }: PageName): PageSource {
    const found = this.sources.get(source);
    if (!found) throw new TypeError(`no feature pages for a ${source}`);
    return found;
  }

  async read({ page, accountId }: LadderName): Promise<LadderRecord | undefined> {
    return (await readRow(this.context.store, contactTables.ladder.at(page, accountId)))?.record;
  }

  /** Writes nothing if `change` returns undefined. Returns the ladder afterwards. */
  async update(
    { page, accountId }: LadderName,
    change: (ladder: LadderRecord | undefined) => LadderRecord | undefined,
  ): Promise<LadderRecord | undefined> {
    const place = contactTables.ladder.at(page, accountId);
    return transact(this.context.store, async (tx) => {
      const before = (await tx.readRow(place))?.record;
      const after = change(before);
      if (after) tx.put(place, after);
      tx.useReserve();
      return after ?? before;
    });
  }

  /** False if the page no longer waits for the person. */
  async acknowledge({ page, accountId }: LadderName): Promise<boolean> {
    const name = pageNamed(page);
    return this.sourceOf(name).acknowledge(name.pageId, accountId);
  }

  /** Takes what has become of a send, from a callback or a poll. Idempotent. */
  async report(name: SendName, state: PageState): Promise<void> {
    if (state.status === 'pending') return;
    if (state.status === 'acknowledged') await this.acknowledge(name);
    await this.sender.noteState(name.accountId, name.methodId, state);
    await this.settle(name, (kind) => this.sender.laterResultOf(kind, state), state.status === 'temporary');
  }

  /** Stores the final result of a send. Only the first one changes the ladder. `isLost`: another send may arrive. */
  async settle(
    name: SendName,
    resultOf: (kind: ContactKind) => DeliveryResult,
    isLost = false,
  ): Promise<void> {
    const time = this.context.now();
    const openRung = (ladder: LadderRecord): Rung | undefined => {
      const rung = rungOf(ladder, name.methodId);
      return rung?.send === name.send && ['sending', 'accepted'].includes(rung.state) ? rung : undefined;
    };
    const ladder = await this.read(name);
    const sent = ladder && openRung(ladder);
    if (!ladder || !sent) return;
    const result = resultOf(sent.kind);
    // Once the ladder has the result, a repeated report is no news, so the timeline comes first.
    await this.record(name, ladder, sent.kind, result, time, sent.time);
    await this.update(name, (before) => {
      const rung = before && openRung(before);
      const after = rung && rungAfter(before, rung, result, time);
      return before && after && withRung(before, isLost ? withResend(after, time) : after);
    });
  }

  /** Never throws, because a timeline that can't be written must hold back no method. */
  async record(
    { accountId }: LadderName,
    ladder: LadderRecord,
    method: ContactKind,
    result: DeliveryResult,
    time: Time,
    sendTime = time,
  ): Promise<void> {
    const { pageId, recipient, attempt, stage, step } = ladder;
    const delivery = { attempt, stage, step, time, sendTime, accountId, recipient, method, result };
    const write = async (): Promise<void> => this.sourceOf(ladder).record(pageId, delivery);
    const written = write().catch((err: unknown) => {
      this.context.logger.warn({ err }, 'could not record the result of a contact method; will retry');
      void outsideRequest(async () => this.repeat(write));
    });
    await within(maxWait, written);
  }

  /** Never throws. */
  private async repeat(write: () => Promise<void>): Promise<void> {
    const { signal } = this.sender;
    await retry(
      async () => withReadBarrier(write),
      async (error, failures) => {
        if (failures >= maxRetries) throw error;
        await sleep(backOffDelay(failures, retryDelays), undefined, { signal, ref: false });
      },
    ).catch((err: unknown) =>
      this.context.logger.warn({ err }, 'gave up recording the result of a contact method'),
    );
  }
}
