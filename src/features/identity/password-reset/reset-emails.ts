import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { serverMessages } from '../../../model/i18n/server-messages.js';
import type { Email } from '../../messaging/notifications/email/mail-service.js';
import { readMailBox } from '../../messaging/notifications/email/mail-store.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import type { EmailedLink } from './emailed-links.js';

/** Milliseconds before each further attempt. */
const defaultPauses = [5_000, 60_000, 300_000];
/** Milliseconds after which a failure says nothing about the present. */
const failureExpiry = 6 * 3_600_000;

/** Sends the emails about password resets. The person can't be told of a failure, so the operators are. */
export class ResetEmails {
  private failureTime = -Infinity;

  constructor(
    private readonly context: ChatContext,
    private readonly mailer: Mailer,
    private readonly pauses: readonly number[] = defaultPauses,
  ) {}

  /** The last attempt on this node has failed. */
  get isFailing(): boolean {
    return this.context.elapsed() < this.failureTime + failureExpiry;
  }

  /** Returns false if the mail server has not accepted it. */
  async sendLink({ username, box, code }: EmailedLink, signal: AbortSignal): Promise<boolean> {
    const link = this.mailer.link(`reset/${code}`);
    if (link === undefined) {
      this.noteFailure("the web app's address is unknown; set url in the configuration");
      return false;
    }
    const { t } = serverMessages[box.language];
    const text = t('reset.link', { name: username, link });
    return this.send({ to: box.address, subject: t('reset.linkSubject'), text }, signal);
  }

  async sendNotice(accountId: string, username: string, signal: AbortSignal): Promise<void> {
    const box = (await this.mailer.check()) && (await readMailBox(this.context.store, accountId));
    if (!box) return;
    const { t } = serverMessages[box.language];
    const text = t('reset.done', { name: username });
    await this.send({ to: box.address, subject: t('reset.doneSubject'), text }, signal);
  }

  noteFailure(reason: string): void {
    this.failureTime = this.context.elapsed();
    this.context.logger.warn({ reason }, 'could not send an email about a password reset');
  }

  private async send(email: Email, signal: AbortSignal): Promise<boolean> {
    const id = randomUUID();
    for (let attempt = 0; ; attempt += 1) {
      const { result, answer } = await this.mailer.send({ ...email, id });
      if (result === 'accepted') {
        this.failureTime = -Infinity;
        return true;
      }
      signal.throwIfAborted();
      this.noteFailure(answer.replaceAll(email.to, '…'));
      const pause = this.pauses[attempt];
      if (result === 'refused' || pause === undefined) return false;
      await sleep(pause, undefined, { signal, ref: false });
    }
  }
}
