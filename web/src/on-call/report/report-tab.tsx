import { useCallback, useEffect, useState } from 'react';
import {
  OnCallReportClient,
  type OnCallReport,
} from '../../../../src/client/on-call-report/on-call-report-client.js';
import { reportCsv } from '../../../../src/client/on-call-report/report-csv.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { emptySplit, weekParts } from '../../../../src/model/content/on-call-report.js';
import { downloadFile } from '../../browser/download.js';
import { locale } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { DownloadIcon, OnCallIcon } from '../../ui/icons/icons.js';
import { EmptyState } from '../../ui/layout/empty-state.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { Section } from '../../ui/layout/section.js';
import { LoadState } from '../schedules/shifts/load-state.js';
import { useSchedules } from '../schedules/shifts/use-on-call.js';
import { firstChoices, requestOf } from './report-choices.js';
import { ReportFields } from './report-fields.js';
import { periodText, timeIn, warningsOf, workingHoursText } from './report-text.js';
import styles from './report.module.css';
import { SplitTable } from './split-table.js';

/** Milliseconds from a change to the request, because each typed digit changes a date. */
const typingDelay = 300;

/** Each person's hours on call and pages. */
export function ReportTab() {
  const live = useSchedules();
  if (!live.value) return <LoadState live={live} />;
  return <ReportSection schedules={live.value.map(({ name }) => name).sort()} />;
}

function ReportSection({ schedules }: { readonly schedules: readonly string[] }) {
  const { client } = useSession().session;
  const [choices, setChoices] = useState(() => firstChoices(serverClock.time()));
  const [asked, setAsked] = useState(choices);
  useEffect(() => {
    const timer = setTimeout(() => setAsked(choices), typingDelay);
    return () => clearTimeout(timer);
  }, [choices]);
  const { value, problem } = useLoaded(
    useCallback(
      async (signal: AbortSignal) => {
        const request = requestOf(asked);
        return request && OnCallReportClient.of(client).get(request, { signal });
      },
      [client, asked],
    ),
  );
  const change = (changed: Partial<typeof choices>) => setChoices({ ...choices, ...changed });
  return (
    <Section
      title={t('onCall.parts.report')}
      lead={t('onCallReport.lead')}
      actions={
        <Button
          disabled={!value?.rows.length || asked !== choices}
          onClick={() => value && void download(value)}
        >
          <DownloadIcon size={16} />
          {t('onCallReport.download')}
        </Button>
      }
    >
      <ReportFields choices={choices} schedules={schedules} timeZone={value?.timeZone} onChange={change} />
      {value && <Report report={value} />}
      {problem !== '' && (
        <div className={styles.problem}>
          <Notice look="bad">{problem}</Notice>
          <Button onClick={() => change({})}>{t('common.tryAgain')}</Button>
        </div>
      )}
      {!value && problem === '' && requestOf(asked) && <PaneLoading />}
    </Section>
  );
}

function Report({ report }: { readonly report: OnCallReport }) {
  const { schedule, timeZone, cutoffTime, limits } = report;
  const rows = report.rows.map((row) => ({ ...row, name: row.displayName || row.username }));
  const hours = new Intl.NumberFormat(locale, { minimumFractionDigits: 1, maximumFractionDigits: 1 });
  const meanings = {
    working: workingHoursText(report),
    night: t('onCallReport.nightMeaning'),
    weekend: t('onCallReport.weekendMeaning'),
  };
  return (
    <>
      <div className={styles.summary}>
        <p>
          <strong>{periodText(report)}</strong> · <bdi>{timeZone.replaceAll('_', ' ')}</bdi>
          {cutoffTime !== undefined && (
            <small>{t('onCallReport.cutoff', { time: timeIn(timeZone, cutoffTime) })}</small>
          )}
        </p>
        <dl className={styles.legend}>
          {weekParts.map((part) => (
            <div key={part}>
              <dt>
                <span className={styles[part]} />
                {t(`onCallReport.${part}`)}
              </dt>
              <dd>{meanings[part]}</dd>
            </div>
          ))}
        </dl>
      </div>
      {warningsOf(report).map((text) => (
        <Notice key={text} look="warn">
          {text}
        </Notice>
      ))}
      {rows.length === 0 ? (
        <EmptyState
          isInline
          icon={<OnCallIcon />}
          title={t('onCallReport.empty')}
          text={t('onCallReport.emptyText')}
        />
      ) : (
        <>
          <SplitTable
            title={t('onCallReport.hours')}
            note={t('onCallReport.hoursNote')}
            empty={t('onCallReport.empty')}
            rows={rows.map((row) => ({ ...row, split: row.seconds }))}
            format={(seconds) => hours.format(seconds / 3_600)}
          />
          <SplitTable
            title={t('onCallReport.pages')}
            empty={t('onCallReport.noPages')}
            note={`${t(schedule === '' ? 'onCallReport.pagesNote' : 'onCallReport.shiftPagesNote')} ${t('onCallReport.channels', { count: limits.channelCount })}`}
            rows={rows.map((row) => ({ ...row, split: row.pages ?? emptySplit }))}
            format={(count) => count.toLocaleString(locale)}
          />
        </>
      )}
    </>
  );
}

async function download(report: OnCallReport): Promise<void> {
  const name = ['on-call', report.schedule, report.firstDay, report.lastDay].filter(Boolean).join('-');
  // Without the byte order mark, Excel doesn't read names as UTF-8.
  await downloadFile(`${name}.csv`, ['\ufeff', reportCsv(report)], 'text/csv');
}
