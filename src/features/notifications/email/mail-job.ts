import { createHmac } from 'node:crypto';
import { Job } from '../../../platform/jobs/job.js';
import type { JobResult } from '../../../platform/jobs/job.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import { StoreError } from '../../../storage/kv/store-error.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { inUseFor } from '../../../chat/presence/presence-tracker.js';
import type { MailBoxRecord } from './mail-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { applied, readRecord } from '../../../chat/store-access/optimistic.js';
import { readPages } from '../../../chat/store-access/read-pages.js';
import { readRewind } from '../../../chat/store-access/rewind.js';
import { hasSchema } from '../../../chat/store-access/schema.js';
import { mailTables } from './mail-tables.js';
import type { DigestMaker } from './digest-maker.js';
import { digestEmail } from './email-templates.js';
import type { MailResult, MailService } from './mail-service.js';

const minute = 60_000;
/** Milliseconds between two looks for new messages of somebody who is away. */
const lookPause = 10 * minute;
/** Milliseconds between attempts to send a letter. */
const retryPauses = { first: 15 * minute, longest: 24 * 60 * minute };
/** The same for a mail server that takes no letters at all. The first pause ends before the next round. */
const serverPauses = { first: minute / 2, longest: 60 * minute };
/** Milliseconds between attempts while the store does not answer. */
const storePause = 1_000;
const together = 200;
/** Exchange Online takes 3 emails at once and 30 a minute. The rest is left for codes, which any node sends. */
const atOnce = 2;
const defaultPerRound = 25;

export type MailJobDependencies = {
  readonly context: ChatContext;
  readonly service: MailService;
  readonly digests: Pick<DigestMaker, 'since'>;
  /** Whether it is this node's turn. Two nodes can think so for a moment. */
  readonly isMyTurn: () => boolean;
  /** Whether somebody is using a client. */
  readonly isInUse: (accountId: string) => boolean;
  /** URLs of the page on several servers, the best first; none: unknown. */
  readonly pages: () => readonly string[];
  /** Milliseconds after which somebody who does not use a client counts as away. */
  readonly patience: number;
  /** Milliseconds between two rounds. Default: a minute. */
  readonly interval?: number | undefined;
};

type Box = { readonly accountId: string; readonly record: MailBoxRecord; readonly revision: number };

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
  private thisRound = { attempts: 0, hasFailed: false };
  private readonly job: Job;

  constructor(private readonly parts: MailJobDependencies) {
    this.job = new Job({
      name: 'mail_digests',
      observer: parts.context.jobObserver,
      firstDelay: 0,
      interval: parts.interval ?? minute,
      run: async () => this.run(),
      onError: (err) => parts.context.logger.warn({ err }, 'nobody can be sent mail for the moment'),
    });
  }

  start(): void {
    this.job.start();
  }

  /** Finishes what is being sent. Idempotent. */
  async close(): Promise<void> {
    const closing = this.job.close();
    this.parts.service.close();
    await closing;
  }

  private async run(): Promise<JobResult> {
    const { context, isMyTurn } = this.parts;
    if (isMyTurn() && (await hasSchema(context.store, 3))) return this.round();
    this.looked.clear();
    return 'skipped';
  }

  /** Looks at everybody with an address. */
  async round(): Promise<void> {
    const { context, isMyTurn } = this.parts;
    this.thisRound = { attempts: 0, hasFailed: false };
    for await (const { entries } of readPages(context.store, mailTables.box.range(), together)) {
      if (await importUnfinished(context.store)) return;
      for (let at = 0; at < entries.length; at += atOnce) {
        if (this.job.closed || !isMyTurn()) return;
        await Promise.all(entries.slice(at, at + atOnce).map(async (entry) => this.tryToLook(entry)));
      }
    }
  }

  /** An error with one person concerns nobody else, unless the store does not answer. */
  private async tryToLook(entry: Entry): Promise<void> {
    try {
      await this.look(entry);
    } catch (error) {
      if (error instanceof StoreError && error.retryable) throw error;
      const accountId = String(decodeKey(entry.key)[3]);
      this.parts.context.logger.warn(
        { err: error, accountId },
        'somebody cannot be sent mail for the moment',
      );
    }
  }

  private async look({ key, value, revision }: Entry): Promise<void> {
    const { context, isInUse, patience, interval = minute } = this.parts;
    const [accountId, record] = [String(decodeKey(key)[3]), mailTables.box.decode(value)];
    const box = { accountId, record, revision };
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
    const { context, digests, service } = this.parts;
    const { accountId, record } = box;
    const { address, language, secret, withText } = record;
    const profile = await readRecord(context.store, tables.profile.key(accountId), tables.profile);
    if (profile?.record.state !== 'active') {
      // A disabled account may come back.
      if (profile?.record.state !== 'disabled') await this.remove(box);
      return;
    }
    // A suspended person may have left the organisation, or may only need a reason to sign in again.
    const showsText = withText && !(await isSuspended(context.store, accountId));
    const since = await this.startOfDigest(record);
    const content = await withReadBarrier(() => digests.since(accountId, since, showsText));
    if (content.listed.length === 0) return;
    if (this.isRoundSpent) {
      this.looked.delete(accountId);
      return;
    }
    this.thisRound.attempts += 1;
    const pages = this.parts.pages();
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
    const { result, answer } = await service.send(letter, async () => {
      // If the outcome is unknown, it counts.
      note.begun = true;
      note.lost = (await this.put(box, { toldTime: told, failures: 0, retryTime: 0 })) === undefined;
      if (note.lost) throw new Error('something has changed meanwhile');
    });
    if (!this.job.closed) this.noteServer(result === 'down', answer);
    // After repeated failures others come first, in case the server fails only for this recipient.
    if (result === 'down' && this.server.failures <= 1) this.looked.delete(accountId);
    // If this node stops before it knows more, the letter counts as sent.
    if (result === 'accepted' || note.lost || (result !== 'down' && note.begun && this.job.closed)) return;
    if (result === 'later') {
      const details = { accountId, answer: answer.replaceAll(address, '…') };
      context.logger.warn(details, 'the mail server has not taken a letter');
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
  private async takeBack({ accountId, record: before }: Box, told: Time, result: MailResult): Promise<void> {
    const { store, now } = this.parts.context;
    this.looked.delete(accountId);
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
        const stored = await readRecord(store, mailTables.box.key(accountId), mailTables.box);
        const known = stored && [told, toldTime].includes(stored.record.toldTime);
        // The person has changed the address, or another node has sent the letter.
        if (!known || stored.record.secret !== before.secret) return;
        if (await this.put({ accountId, ...stored }, change)) return;
      } catch (error) {
        if (this.job.closed) {
          this.parts.context.logger.warn(
            { err: error },
            'an email was not sent, and the server stops before it can retry',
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
    if (this.thisRound.hasFailed) return;
    this.thisRound.hasFailed = true;
    const { failures } = this.server;
    const pause = backOffDelay(failures, serverPauses);
    this.server = { failures: failures + 1, until: elapsed() + pause };
    logger.warn({ answer, pause }, 'the mail server takes no letters');
  }

  /** Returns undefined if somebody else has changed the record. */
  private async put({ accountId, record, revision }: Box, change: Partial<MailBoxRecord>) {
    const key = mailTables.box.key(accountId);
    const changed = { ...record, ...change };
    const value = mailTables.box.encode(changed);
    const result = await this.parts.context.store.commit({
      reserve: true,
      checks: [{ key, revision }],
      writes: [{ type: 'put', key, value, ...(change.address === '' && { erase: true }) }],
    });
    return result.ok ? { accountId, record: changed, revision: result.revision } : undefined;
  }

  /** The account was deleted while its person set the address. */
  private async remove({ accountId, revision }: Box): Promise<void> {
    const key = mailTables.box.key(accountId);
    applied(
      await this.parts.context.store.commit({
        reserve: true,
        checks: [{ key, revision }],
        writes: [
          { type: 'delete', key },
          { type: 'delete', key: mailTables.code.key(accountId) },
        ],
      }),
    );
  }

  private get isRoundSpent(): boolean {
    const { attempts, hasFailed } = this.thisRound;
    return hasFailed || attempts >= (this.parts.service.digestsPerMinute ?? defaultPerRound);
  }
}
