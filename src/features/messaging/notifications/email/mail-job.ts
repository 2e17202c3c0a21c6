import { createHmac } from 'node:crypto';
import type { Core } from '../../../../chat/chat-host.js';
import type { Time } from '../../../../chat/context/types.js';
import { inUseFor } from '../../../../chat/presence/presence-tracker.js';
import { isSuspended } from '../../../../chat/service/suspension.js';
import { importUnfinished } from '../../../../chat/store-access/import-state.js';
import { readRow, readRowPages } from '../../../../chat/store-access/read-rows.js';
import { readRewind } from '../../../../chat/store-access/rewind.js';
import { tryTransact } from '../../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { tables } from '../../../../chat/tables/tables.js';
import { SingletonJob } from '../../../../chat/tasks/singleton-job.js';
import { backOffDelay } from '../../../../platform/retry/back-off.js';
import { minute } from '../../../../platform/time/durations.js';
import { withReadBarrier } from '../../../../storage/kv/read-barrier.js';
import { StoreError } from '../../../../storage/kv/store-error.js';
import type { DigestMaker } from './digest-maker.js';
import { digestEmail } from './email-templates.js';
import type { MailOptions, MailResult } from './mail-service.js';
import { mailTables, type MailBoxRecord } from './mail-tables.js';
import type { Mailer } from './mailer.js';

/** Milliseconds between two looks for new messages of somebody who is away. */
const lookPause = 10 * minute;
/** Milliseconds between attempts to send a letter. */
const retryPauses = { first: 15 * minute, longest: 24 * 60 * minute };
/** The same for a mail server that takes no letters at all. The first pause ends before the next round. */
const serverPauses = { first: minute / 2, longest: 60 * minute };
/** Milliseconds between attempts while the store does not answer. */
const storePause = 1_000;
const together = 200;
/** Exchange Online takes 3 emails at once. One is left for codes, which any node sends. */
const atOnce = 2;

export type MailJobDependencies = Pick<Core, 'context' | 'isMyTurn'> &
  Pick<MailOptions, 'patience' | 'interval'> & {
    readonly mailer: Mailer;
    readonly digests: Pick<DigestMaker, 'since'>;
    /** Whether somebody is using a client. */
    readonly isInUse: (accountId: string) => boolean;
  };

type Box = RowOf<typeof mailTables.box>;

/**
 * Sends people who are away one letter about what they have missed, on one node of the cluster at a time. When the mail
 * server waits for the text, the store notes that the person was told, with a check that no other node has done so. Only
 * then the text is sent. If it is not accepted, the note is taken back. So two nodes never send the same letter, and a
 * node that dies leaves none that is sent again.
 */
export class MailJob {
  /** When the messages of people who are away were last looked at, on the monotonic clock. */
  private readonly looked = new Map<string, number>();
  /** Number of rounds in a row in which the mail server took no letters, and until when it is left alone. */
  private server = { failures: 0, until: 0 };
  private hasRoundFailed = false;
  private readonly job: SingletonJob;

  constructor(private readonly parts: MailJobDependencies) {
    this.job = new SingletonJob(parts, {
      name: 'mail_digests',
      firstDelay: 0,
      interval: parts.interval ?? minute,
      run: async () => (parts.mailer.isAvailable ? this.round() : 'skipped'),
      onSkip: () => this.looked.clear(),
      onError: (err) =>
        parts.context.logger.warn({ err }, 'emails about unread messages temporarily cannot be sent'),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Finishes what is being sent. Idempotent. */
  async close(): Promise<void> {
    await this.job.close();
  }

  /** Looks at everybody with an address. */
  async round(): Promise<void> {
    const { store } = this.parts.context;
    this.hasRoundFailed = false;
    for await (const boxes of readRowPages(store, mailTables.box.range(), together)) {
      if (await importUnfinished(store)) return;
      for (let at = 0; at < boxes.length; at += atOnce) {
        if (!this.job.mayContinue) return;
        await Promise.all(boxes.slice(at, at + atOnce).map(async (box) => this.tryToLook(box)));
      }
    }
  }

  /** An error with one person concerns nobody else, unless the store does not answer. */
  private async tryToLook(box: Box): Promise<void> {
    try {
      await this.look(box);
    } catch (err) {
      if (err instanceof StoreError && err.retryable) throw err;
      const [accountId] = box.parts;
      this.parts.context.logger.warn({ err, accountId }, 'could not email one person about unread messages');
    }
  }

  private async look(box: Box): Promise<void> {
    const { context, isInUse, patience, interval = minute } = this.parts;
    const [accountId] = box.parts;
    const { record } = box;
    const { awayTime, toldTime, retryTime } = record;
    if (record.address === '') return;
    const isThere = isInUse(accountId);
    const now = context.now();
    if (isThere !== record.isThere) {
      // What came since the person was last seen may be new to them, unless it was told.
      const since = Math.max(toldTime, now - inUseFor - interval);
      await this.put(box, { isThere, awayTime: isThere ? awayTime : since });
      this.looked.delete(accountId);
      return;
    }
    const isTold = toldTime > awayTime;
    if (isThere || isTold || now < awayTime + patience || now < retryTime) return;
    const elapsed = context.elapsed();
    if (elapsed < this.server.until || this.isRoundSpent) return;
    if (elapsed < (this.looked.get(accountId) ?? -Infinity) + lookPause) return;
    this.looked.set(accountId, elapsed);
    await this.tell(box);
  }

  private async tell(box: Box): Promise<void> {
    const { context, digests, mailer } = this.parts;
    const [accountId] = box.parts;
    const { address, language, secret, withText } = box.record;
    const profile = await readRow(context.store, tables.profile.at(accountId));
    if (profile?.record.state !== 'active') {
      // A disabled account may come back.
      if (profile?.record.state !== 'disabled') await this.remove(box);
      return;
    }
    // A suspended person may have left the organisation, or may only need a reason to sign in again.
    const showsText = withText && !(await isSuspended(context.store, accountId));
    const since = await this.startOfDigest(box.record);
    const content = await withReadBarrier(() => digests.since(accountId, since, showsText));
    if (content.listed.length === 0) return;
    if (this.isRoundSpent) {
      this.looked.delete(accountId);
      return;
    }
    const pages = mailer.pages();
    const [page] = pages;
    const letter = digestEmail(
      { username: profile.record.username, ...content },
      {
        address,
        language,
        id: createHmac('sha256', secret).update(String(since)).digest('hex').slice(0, 32),
      },
      {
        pages,
        stopLink:
          page === undefined ? '' : `${page.replace(/\/$/, '')}/mail/${language}/${accountId}.${secret}`,
      },
    );
    const told = context.now();
    /** `lost`: another node sends the letter, or the person has changed something. */
    const note = { begun: false, lost: false };
    const { result, answer } = await mailer.send(letter, async () => {
      // If the outcome is unknown, it counts.
      note.begun = true;
      note.lost = !(await this.put(box, { toldTime: told, failures: 0, retryTime: 0 }));
      if (note.lost) throw new Error('something has changed meanwhile');
    });
    if (!this.job.closed) this.noteServer(result === 'down', answer);
    // After repeated failures others come first, in case the server fails only for this recipient.
    if (result === 'down' && this.server.failures <= 1) this.looked.delete(accountId);
    // If this node stops before it knows more, the letter counts as sent.
    if (result === 'accepted' || note.lost || (result !== 'down' && note.begun && this.job.closed)) return;
    if (result === 'later') {
      const details = { accountId, answer: answer.replaceAll(address, '…') };
      context.logger.warn(details, 'the mail server temporarily rejected an email');
    }
    if (result !== 'down' || note.begun) await this.takeBack(box, told, result);
  }

  /** An email that was due before a restore may have been sent in the lost history, so only later messages count. */
  private async startOfDigest({ awayTime }: MailBoxRecord): Promise<Time> {
    const { context, patience } = this.parts;
    const rewind = await readRewind(context.store);
    return rewind && awayTime + patience <= rewind.reopenedAt
      ? Math.max(awayTime, rewind.keptUntil)
      : awayTime;
  }

  /** The letter was not taken. */
  private async takeBack(box: Box, told: Time, result: MailResult): Promise<void> {
    const { store, now, logger } = this.parts.context;
    const before = box.record;
    this.looked.delete(box.parts[0]);
    const failures = before.failures + 1;
    // A busy server says nothing about this email, unless it happens again.
    const pause = result === 'down' && failures === 1 ? 0 : backOffDelay(before.failures, retryPauses);
    const { toldTime } = before;
    const change =
      result === 'refused'
        ? { address: '', secret: '', toldTime }
        : { failures, retryTime: now() + pause, toldTime };
    for (;;) {
      try {
        const stored = await readRow(store, box);
        const known = stored && [told, toldTime].includes(stored.record.toldTime);
        // The person has changed the address, or another node has sent the letter.
        if (!known || stored.record.secret !== before.secret) return;
        if (await this.put(stored, change)) return;
      } catch (error) {
        if (this.job.closed) {
          logger.warn(
            { err: error },
            'an email was not sent, and the server is stopping before it can retry',
          );
          throw error;
        }
        await this.job.sleep(storePause);
      }
    }
  }

  private noteServer(isDown: boolean, answer: string): void {
    const { elapsed, logger } = this.parts.context;
    if (!isDown) {
      this.server = { failures: 0, until: 0 };
      return;
    }
    if (this.hasRoundFailed) return;
    this.hasRoundFailed = true;
    const { failures } = this.server;
    const pause = backOffDelay(failures, serverPauses);
    this.server = { failures: failures + 1, until: elapsed() + pause };
    logger.warn({ answer, pause }, 'the mail server is not accepting email');
  }

  /** Returns false if somebody else has changed the record. */
  private async put(box: Box, change: Partial<MailBoxRecord>): Promise<boolean> {
    const { ok } = await tryTransact(this.parts.context.store, (tx) => {
      tx.check(box, box);
      tx.put(box, { ...box.record, ...change }, { erase: change.address === '' });
      tx.useReserve();
    });
    return ok;
  }

  /** The account was deleted while its person set the address. */
  private async remove(box: Box): Promise<void> {
    await tryTransact(this.parts.context.store, (tx) => {
      tx.check(box, box);
      tx.delete(box);
      tx.delete(mailTables.code.at(...box.parts));
      tx.useReserve();
    });
  }

  private get isRoundSpent(): boolean {
    return this.hasRoundFailed || this.parts.mailer.isReserveOnly;
  }
}
