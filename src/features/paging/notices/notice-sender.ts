import type { Core } from '../../../chat/chat-host.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { onCallFacts } from '../../../model/content/on-call-facts.js';
import { serverMessages, type ServerLanguage } from '../../../model/i18n/server-messages.js';
import type { Notice } from '../../../model/notice.js';
import { permalink } from '../../../model/permalink.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { oneLine } from '../../messaging/notifications/content/one-line.js';
import type { Email } from '../../messaging/notifications/email/mail-service.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { readMailBox } from '../../messaging/notifications/email/mail-store.js';
import type { MailBoxRecord } from '../../messaging/notifications/email/mail-tables.js';
import { allOf } from '../../messaging/notifications/outbox/attempts.js';
import { hashOf } from '../../messaging/notifications/outbox/deliveries.js';
import type { Dispatch } from '../../messaging/notifications/outbox/dispatch.js';
import type { NotificationKind } from '../../messaging/notifications/outbox/kinds.js';
import type { DevicePush, PushDevice } from '../../messaging/notifications/push/device-push.js';
import { pushContent, wordedIn } from '../../messaging/notifications/push/push-content.js';
import { pushThread } from '../../messaging/notifications/push/push-thread.js';
import { isQuiet } from '../../messaging/notifications/quiet-hours/is-quiet.js';
import { isUrgentKind, subjectOf } from './notice-rows.js';
import { summaryOf, type NoticeViews } from './notice-views.js';
import type { NoticeMethod, NoticeRecord } from './tables.js';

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

export type PagedNotice = {
  readonly kind: string;
  readonly summary: (language: ServerLanguage) => string;
  /** Replaces the general advice. It has names, so it is left out if pages have no text. */
  readonly advice: (language: ServerLanguage) => Promise<string | undefined>;
};

/** Another way of waking people, for urgent notices. */
export interface NoticePager {
  canPage(accountId: string): Promise<boolean>;
  page(dispatch: Dispatch, accountId: string, notice: PagedNotice): Promise<void>;
  /** Stops the repeats of the person's notices of this kind, without waiting for the provider. */
  cancel(accountId: string, kind: string): void;
}

export function notificationKindOf(kind: string): NotificationKind {
  return isUrgentKind(kind) ? 'urgent-notice' : 'notice';
}

/** Changes with each further event. */
export function digestId(accountId: string, rows: SameKind): string {
  const events = rows.map((row) => [subjectOf(row), row.total, row.time]);
  return hashOf([accountId, events].join());
}

/** Sends one push or email about several notices. */
export class NoticeSender {
  pager: NoticePager | undefined;

  constructor(
    private readonly dependencies: NoticeSenderDependencies,
    private readonly views: NoticeViews,
  ) {}

  /** Whether a notice of this kind would be sent to the person now. */
  async canNotify(accountId: string, kind: string): Promise<boolean> {
    const { context, devicePush, mailer } = this.dependencies;
    const isUrgent = isUrgentKind(kind);
    if (await isSuspended(context.store, accountId)) return false;
    if (await isQuiet(context, accountId, { isUrgent, isEscalation: isUrgent })) return false;
    if (isUrgent && (await this.pager?.canPage(accountId))) return true;
    if ((await devicePush.devices(accountId)).length > 0) return true;
    return mailer.isAvailable && (await readMailBox(context.store, accountId)) !== undefined;
  }

  async send(dispatch: Dispatch, accountId: string, method: NoticeMethod, rows: SameKind): Promise<void> {
    const { store, now } = this.dependencies.context;
    if (await isSuspended(store, accountId)) return;
    const people = { accountIds: [accountId] };
    const count = rows.reduce((sum, { total, dismissed }) => sum + total - dismissed, 0);
    const digest = async (): Promise<Digest> => {
      const show = async (row: NoticeRecord) => this.views.show(accountId, row);
      const first = await show(rows[0]);
      const listed = [first, ...(await Promise.all(rows.slice(1, maxListed).map(show)))];
      return { id: digestId(accountId, rows), first, listed, count };
    };
    if (method === 'email') return dispatch.email(people, async (box) => this.email(box, await digest()));
    const { kind } = rows[0];
    const summary = (language: ServerLanguage): string => summaryOf(kind, count, language);
    const advice = async (language: ServerLanguage): Promise<string | undefined> =>
      kind === 'page-unreadable' ? whomToAsk((await digest()).first, language) : undefined;
    const payload = async ({ withText }: PushDevice) => payloadOf(await digest(), withText, now());
    await allOf([
      dispatch.push(people, { lifetime, payload }),
      ...(this.pager && isUrgentKind(kind)
        ? [this.pager.page(dispatch, accountId, { kind, summary, advice })]
        : []),
    ]);
    return undefined;
  }

  private email(box: MailBoxRecord, { id, first, listed, count }: Digest): Email {
    const { mailer } = this.dependencies;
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
    const advice =
      whomToAsk(first, box.language) ??
      t(first.urgent ? 'notice.pageAdvice' : first.onCall ? 'notice.onCallAdvice' : 'notice.advice');
    const text = [[`${summary}.`], ...items, [advice, ...mailer.pages()]]
      .map((lines) => lines.filter(Boolean).join('\n'))
      .filter(Boolean)
      .join('\n\n');
    return { to: box.address, id, subject: `Holdfast: ${summary}`, text };
  }
}

/** Workers of 0.4 show `sender` above `text`, keep a notification that `rings`, and open `#/conversation/ID`. */
function payloadOf({ first, listed, count }: Digest, withText: boolean, now: number): PushPayload {
  const { kind, conversationId, message, urgent } = first;
  const titles = [...new Set(listed.flatMap((one) => one.title ?? onCallFacts(one) ?? []))].join(', ');
  const said = listed.length === 1 ? saidIn(first, withText, 'en') : '';
  return {
    id: `${first.onCall ? '' : conversationId}/${kind}`,
    seq: now,
    notice: { kind, count, ...(message && { message: { conversationId, seq: message.seq } }) },
    ...(message && pushThread(message)),
    sender: summaryOf(kind, count),
    text: [titles, said].filter(Boolean).join(' · '),
    ...(urgent && { rings: true }),
  };
}

function whomToAsk({ kind, onCall }: Notice, language: ServerLanguage): string | undefined {
  if (kind !== 'page-unreadable' || !onCall) return undefined;
  const { t } = serverMessages[language];
  const schedule = `@${onCall.schedule}`;
  return onCall.username
    ? t('notice.ask', { schedule, name: onCall.username })
    : t('notice.askAdmin', { schedule });
}

function saidIn({ message }: Notice, withText: boolean, language: ServerLanguage): string {
  const text = message && wordedIn(language, pushContent(message, withText));
  return text ? oneLine([message.sender, text].filter(Boolean).join(': ')) : '';
}
