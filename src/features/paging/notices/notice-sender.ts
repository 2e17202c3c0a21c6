import { createHash } from 'node:crypto';
import type { Core } from '../../../chat/chat-host.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { serverMessages } from '../../../model/i18n/server-messages.js';
import type { ServerLanguage } from '../../../model/i18n/server-messages.js';
import { onCallFacts } from '../../../model/notice.js';
import type { Notice } from '../../../model/notice.js';
import { permalink } from '../../../model/permalink.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { oneLine } from '../../messaging/notifications/content/one-line.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { readMailBox } from '../../messaging/notifications/email/mail-store.js';
import type { MailBoxRecord } from '../../messaging/notifications/email/mail-tables.js';
import type { DevicePush } from '../../messaging/notifications/push/device-push.js';
import { pushContent, wordedIn } from '../../messaging/notifications/push/push-content.js';
import { pushThread } from '../../messaging/notifications/push/push-thread.js';
import { isQuiet } from '../../messaging/notifications/quiet-hours/is-quiet.js';
import { isUrgentKind } from './notice-rows.js';
import { summaryOf } from './notice-views.js';
import type { NoticeViews } from './notice-views.js';
import type { NoticeMethod, NoticeRecord } from './tables.js';

/** `isReached`: a service has accepted it. `isDone`: nothing is left to try again. */
export type SendResult = { readonly isReached: boolean; readonly isDone: boolean };

/** Notices of one kind, the most important first. */
export type SameKind = readonly [NoticeRecord, ...NoticeRecord[]];

/** `id`: the same for each attempt. `listed`: the notices that the notification names. */
type Digest = {
  readonly id: string;
  readonly first: Notice;
  readonly listed: readonly Notice[];
  readonly count: number;
};

/** Seconds for which a push service keeps a notification. */
const lifetime = 86_400;
const maxListed = 5;

export type NoticeSenderDependencies = Pick<Core, 'context'> & {
  readonly devicePush: DevicePush;
  readonly mailer: Mailer;
};

/** `id`: the same for each retry. */
export type PagedNotice = {
  readonly id: string;
  readonly kind: string;
  readonly summary: (language: ServerLanguage) => string;
};

/** Another way of waking people, for urgent notices. */
export interface NoticePager {
  canPage(accountId: string): Promise<boolean>;
  /** Returns whether a provider has accepted it. */
  page(accountId: string, notice: PagedNotice): Promise<boolean>;
  /** Stops the repeats of the person's notices of this kind, without waiting for the provider. */
  cancel(accountId: string, kind: string): void;
}

/** Sends one push or email about several notices. */
export class NoticeSender {
  pager: NoticePager | undefined;
  /** Keeps the retries for one device from reaching the others. */
  private readonly pushed = lruCache<string, string>(10_000);

  constructor(
    private readonly dependencies: NoticeSenderDependencies,
    private readonly views: NoticeViews,
  ) {}

  /** Whether a notice of this kind would be sent to the person now. */
  async canNotify(accountId: string, kind: string): Promise<boolean> {
    const { context, devicePush } = this.dependencies;
    if ((await isSuspended(context.store, accountId)) || (await this.isQuiet(accountId, kind))) return false;
    if (isUrgentKind(kind) && (await this.pager?.canPage(accountId))) return true;
    return (await devicePush.devices(accountId)).length > 0 || (await this.boxOf(accountId)) !== undefined;
  }

  async isQuiet(accountId: string, kind: string): Promise<boolean> {
    return isQuiet(this.dependencies.context, accountId, { isUrgent: isUrgentKind(kind) });
  }

  async send(accountId: string, method: NoticeMethod, rows: SameKind): Promise<SendResult> {
    if (await isSuspended(this.dependencies.context.store, accountId))
      return { isReached: false, isDone: true };
    const show = async (row: NoticeRecord) => this.views.show(accountId, row);
    const first = await show(rows[0]);
    const events = rows.map(({ conversationId, step, total, time }) => [conversationId, step, total, time]);
    const digest: Digest = {
      id: createHash('sha256').update([accountId, first.kind, events].join()).digest('hex').slice(0, 32),
      first,
      listed: [first, ...(await Promise.all(rows.slice(1, maxListed).map(show)))],
      count: rows.reduce((sum, { total, dismissed }) => sum + total - dismissed, 0),
    };
    if (method === 'email') return this.email(accountId, digest);
    const summary = (language: ServerLanguage): string => summaryOf(first.kind, digest.count, language);
    const [{ isReached, isDone }, isPaged = false] = await Promise.all([
      this.push(accountId, digest),
      first.urgent ? this.pager?.page(accountId, { id: digest.id, kind: first.kind, summary }) : undefined,
    ]);
    return { isReached: isReached || isPaged, isDone };
  }

  private async push(accountId: string, digest: Digest): Promise<SendResult> {
    const { context, devicePush } = this.dependencies;
    const options = { urgent: digest.first.urgent, skipsBackoff: digest.first.urgent, lifetime };
    const outcomes = await Promise.all(
      (await devicePush.devices(accountId)).map(async (to) => {
        const name = `${digest.id} ${to.sessionId}`;
        const outcome =
          this.pushed.get(name) ??
          (await devicePush.send(to, payloadOf(digest, to.withText, context.now()), options));
        if (typeof outcome === 'string') this.pushed.set(name, outcome);
        return outcome;
      }),
    );
    return {
      isReached: outcomes.includes('accepted'),
      isDone: outcomes.every((outcome) => typeof outcome === 'string'),
    };
  }

  private async email(accountId: string, { id, first, listed, count }: Digest): Promise<SendResult> {
    const { mailer } = this.dependencies;
    const box = await this.boxOf(accountId);
    if (!box) return { isReached: false, isDone: true };
    const { t } = serverMessages[box.language];
    const [page] = mailer.pages();
    const summary = summaryOf(first.kind, count, box.language);
    const items = listed.map((notice) => {
      const { title, step, message } = notice;
      const place = [title, onCallFacts(notice), step && t('notice.step', { count: step })]
        .filter(Boolean)
        .join(', ');
      const said = saidIn(notice, box.withText, box.language);
      return [oneLine(place), said && `    ${said}`, message && page && permalink(page, message)];
    });
    const advice = t(
      first.urgent ? 'notice.pageAdvice' : first.onCall ? 'notice.onCallAdvice' : 'notice.advice',
    );
    const text = [[`${summary}.`], ...items, [advice, ...mailer.pages()]]
      .map((lines) => lines.filter(Boolean).join('\n'))
      .filter(Boolean)
      .join('\n\n');
    const { result } = await mailer.send({
      to: box.address,
      id,
      subject: `Holdfast: ${summary}`,
      text,
    });
    return { isReached: result === 'accepted', isDone: result === 'accepted' || result === 'refused' };
  }

  private async boxOf(accountId: string): Promise<MailBoxRecord | undefined> {
    const { context, mailer } = this.dependencies;
    return mailer.isAvailable ? readMailBox(context.store, accountId) : undefined;
  }
}

/** Workers of 0.4 show `sender` above `text`, keep a notification that `rings`, and open `#/conversation/ID`. */
function payloadOf({ first, listed, count }: Digest, withText: boolean, now: number): PushPayload {
  const { kind, conversationId, message, urgent } = first;
  const titles = [...new Set(listed.flatMap((one) => one.title ?? onCallFacts(one) ?? []))].join(', ');
  const said = listed.length === 1 ? saidIn(first, withText, 'en') : '';
  return {
    id: `${conversationId}/${kind}`,
    seq: now,
    notice: { kind, count, ...(message && { message: { conversationId, seq: message.seq } }) },
    ...(message && pushThread(message)),
    sender: summaryOf(kind, count),
    text: [titles, said].filter(Boolean).join(' · '),
    ...(urgent && { rings: true }),
  };
}

function saidIn({ message }: Notice, withText: boolean, language: ServerLanguage): string {
  const text = message && wordedIn(language, pushContent(message, withText));
  return text ? oneLine([message.sender, text].filter(Boolean).join(': ')) : '';
}
