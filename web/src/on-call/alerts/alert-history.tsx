import { useMemo, useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import {
  UrgentClient,
  type AlertHistoryPage,
  type AlertStatistics,
} from '../../../../src/client/rpc/urgent-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { channelTitle } from '../../model/conversations/channel-name.js';
import { useChat } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { ClockIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { Section } from '../../ui/layout/section.js';
import { spanText } from './alert-text.js';
import styles from './alerts.module.css';
import { HistoryTable } from './history-table.js';
import { useAlerts } from './use-alerts.js';

/** In days. */
const periods = [1, 7, 30, 90, 365];
const pageSize = 50;
const maxPageSize = 200;

/** The past alerts of a period, and how quickly they were handled. */
export function AlertHistory() {
  const [conversationId, setConversationId] = useState('');
  const [days, setDays] = useState(30);
  const reader = useMemo(() => new HistoryReader(conversationId, days), [conversationId, days]);
  const { value, problem, reload } = useAlerts(reader.load, 2_000);
  const { busy, run } = useAction();
  const channels = useChat()
    .conversations.filter(({ group }) => group)
    .toSorted((a, b) => a.title.localeCompare(b.title, locale));
  const showMore = async () => {
    reader.wanted = (value?.items.length ?? 0) + pageSize;
    await reload();
  };
  const filters = (
    <div className={styles.filters}>
      <select
        aria-label={t('common.group')}
        className={styles.filter}
        value={conversationId}
        onChange={({ target }) => setConversationId(target.value)}
      >
        <option value="">{t('alerts.allChannels')}</option>
        {channels.map((one) => (
          <option key={one.id} value={one.id}>
            {channelTitle(one)}
          </option>
        ))}
      </select>
      <select
        aria-label={t('alerts.period')}
        className={styles.filter}
        value={days}
        onChange={({ target }) => setDays(Number(target.value))}
      >
        {periods.map((count) => (
          <option key={count} value={count}>
            {t('alerts.lastDays', { count })}
          </option>
        ))}
      </select>
    </div>
  );
  return (
    <Section title={t('alerts.history')} actions={filters}>
      {problem !== '' && <Notice look={value ? 'warn' : 'bad'}>{problem}</Notice>}
      {!value && problem === '' && <p className={styles.loading}>{t('common.loading')}</p>}
      {value?.items.length === 0 && (
        <EmptyState isInline icon={<ClockIcon />} title={t('alerts.noPast')} text={t('alerts.noPastText')} />
      )}
      {value && value.items.length > 0 && (
        <>
          {value.statistics && <Figures {...value.statistics} />}
          <HistoryTable alerts={value.items} />
        </>
      )}
      {value && value.nextPageToken !== '' && (
        <Button className={styles.more} busy={busy} onClick={() => void run(showMore)}>
          {t('forms.showMore')}
        </Button>
      )}
    </Section>
  );
}

/** Reads all shown alerts again with each load, because any of them can have been resolved since. */
class HistoryReader {
  wanted = pageSize;

  constructor(
    private readonly conversationId: string,
    private readonly days: number,
  ) {}

  readonly load = async (client: ChatClient, signal: AbortSignal): Promise<AlertHistoryPage> => {
    const filter = {
      conversationId: this.conversationId,
      since: serverClock.time() - this.days * 86_400_000,
    };
    let all: AlertHistoryPage = { items: [], nextPageToken: '' };
    do {
      const request = {
        ...filter,
        pageToken: all.nextPageToken,
        pageSize: Math.min(this.wanted - all.items.length, maxPageSize),
      };
      const page = await UrgentClient.of(client).listHistory(request, { signal });
      all = { ...all, ...page, items: [...all.items, ...page.items] };
    } while (all.nextPageToken !== '' && all.items.length < this.wanted);
    return all;
  };
}

function Figures({ count, medianSecondsToAcknowledge, medianSecondsToResolve, truncated }: AlertStatistics) {
  const median = (seconds: number | undefined) => (seconds === undefined ? '–' : spanText(seconds));
  const figures = [
    [t(truncated ? 'alerts.latestCounted' : 'onCall.parts.alerts'), count.toLocaleString(locale)],
    [t('alerts.medianToAcknowledge'), median(medianSecondsToAcknowledge)],
    [t('alerts.medianToResolve'), median(medianSecondsToResolve)],
  ];
  return (
    <dl className={styles.figures}>
      {figures.map(([label, figure]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{figure}</dd>
        </div>
      ))}
    </dl>
  );
}
