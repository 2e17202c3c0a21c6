import type { Core } from '../../../chat/chat-host.js';
import { Staff } from '../../../chat/service/staff.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { recordAt } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { serverMessages, type ServerLanguage } from '../../../model/i18n/server-messages.js';
import { isNoticeKind, type Notice } from '../../../model/notice.js';
import { isUrgentKind, subjectOf } from './notice-rows.js';
import type { NoticeRecord } from './tables.js';

export function summaryOf(kind: string, count: number, language: ServerLanguage = 'en'): string {
  const { t } = serverMessages[language];
  return isNoticeKind(kind) ? t(`notice.${kind}`, { count }) : t('notice.other');
}

/** Adds to a stored notice what its person may see now (G11). */
export class NoticeViews {
  constructor(private readonly core: Pick<Core, 'context' | 'views' | 'blockCache'>) {}

  async show(accountId: string, row: NoticeRecord): Promise<Notice> {
    const { context, views, blockCache } = this.core;
    const { kind, conversationId, step, seq, time, total } = row;
    const messages = await views.read(accountId, conversationId, seq > 0 ? [seq] : []);
    const blocked = await blockCache.by(accountId);
    const message = messages?.find(({ deleted, senderId }) => !deleted && !blocked.has(senderId));
    const [group, staff] = await read(context.store, [tables.group.at(conversationId), tables.staff.at()]);
    // Admins can list all channels. A former member must not learn a later name.
    const knowsTitle = messages !== undefined || Staff.from(staff).roleOf(accountId) !== undefined;
    const count = total - row.dismissed;
    const isAboutReader = kind === 'on-call-unreachable' && row.personId === accountId;
    const summary = isAboutReader ? serverMessages.en.t('notice.youUnreachable') : summaryOf(kind, count);
    return {
      id: `${subjectOf(row)}-${total}`,
      kind,
      summary,
      urgent: isUrgentKind(kind),
      count,
      time,
      conversationId,
      isMember: messages !== undefined,
      ...(group && knowsTitle && row.schedule === '' && { title: group.record.title }),
      ...(step > 0 && { step }),
      ...(message && { message }),
      ...(row.schedule !== '' && { onCall: await this.onCallOf(row) }),
    };
  }

  private async onCallOf({
    schedule,
    personId,
    startTime,
  }: NoticeRecord): Promise<NonNullable<Notice['onCall']>> {
    const [row, person] = await read(this.core.context.store, [
      tables.schedule.at(schedule),
      tables.profile.at(personId),
    ]);
    const username = person?.record.username;
    const timeZone = row ? recordAt(row.record, this.core.context.now()).timeZone : 'UTC';
    return { schedule, startTime, timeZone, ...(username && { username }) };
  }
}
