import type { PreviewedAlert } from '../../../../../src/client/integrations/integration-client.js';
import { serverClock } from '../../../../../src/client/transport/server-clock.js';
import { t } from '../../../i18n/translate.js';
import { formatRoute } from '../../../navigation/route.js';
import { Notice } from '../../../ui/feedback/notice.js';
import { InboxIcon } from '../../../ui/icons/icons.js';
import { EmptyState } from '../../../ui/layout/empty-state.js';
import { Section } from '../../../ui/layout/section.js';
import { StatusLabel } from '../../../ui/layout/status-row.js';
import { withoutOverrides } from '../../../ui/text/bidi-isolate.js';
import { Timestamp } from '../../../ui/time/timestamp.js';
import { ageText, dotted, spanText } from '../../alerts/alert-text.js';
import styles from './preview.module.css';
import type { Preview } from './use-preview.js';

type RulesPreviewProps = { readonly conversationId: string; readonly preview: Preview };

export function RulesPreview({
  conversationId,
  preview: { alerts, isOutdated, problem },
}: RulesPreviewProps) {
  return (
    <Section title={t('integrations.preview.title')} lead={t('integrations.preview.lead')}>
      {problem !== '' && <Notice look="warn">{problem}</Notice>}
      {alerts?.length === 0 && (
        <EmptyState
          isInline
          icon={<InboxIcon />}
          title={t('integrations.preview.none')}
          text={t('integrations.preview.noneText')}
        />
      )}
      {alerts && alerts.length > 0 && (
        <ul className={styles.alerts} aria-busy={isOutdated}>
          {alerts.map((alert, at) => (
            <AlertItem key={at} alert={alert} conversationId={conversationId} />
          ))}
        </ul>
      )}
    </Section>
  );
}

/** Such as "Alerts that would page: 2 of 3". Empty without a current preview. */
export function previewSummary({ alerts = [], problem }: Preview): string {
  if (alerts.length === 0 || problem !== '') return '';
  const count = alerts.filter(({ pageTime }) => pageTime !== undefined).length;
  return t('integrations.preview.summary', { count, total: String(alerts.length) });
}

function AlertItem({
  alert,
  conversationId,
}: {
  readonly alert: PreviewedAlert;
  readonly conversationId: string;
}) {
  const { time, seq, title, severity, labels, rule, pageTime, resolveTime } = alert;
  const outcome = pageTime === undefined ? 'post' : pageTime > time ? 'later' : 'page';
  const links = alert.links.filter(({ url }) => /^https?:\/\//i.test(url));
  const after = (later: number) => ({ time: spanText((later - time) / 1_000) });
  return (
    <li className={styles.alert}>
      <a className={styles.title} href={formatRoute({ page: 'conversation', id: conversationId, at: seq })}>
        <bdi>{withoutOverrides(title) || '…'}</bdi>
      </a>
      <StatusLabel tone={({ page: 'bad', later: 'warn', post: 'quiet' } as const)[outcome]}>
        {t(`integrations.preview.outcomes.${outcome}`)}
      </StatusLabel>
      <p className={styles.note}>
        <Timestamp time={time} text={ageText(time, serverClock.time())} />
        {' · '}
        {dotted(
          severity !== undefined && t(`integrations.severities.${severity}`),
          rule > 0 ? t('integrations.rule', { count: rule }) : t('integrations.preview.noRule'),
          pageTime !== undefined && pageTime > time && t('integrations.waitsFor', after(pageTime)),
          resolveTime !== undefined && t('integrations.resolvesAfter', after(resolveTime)),
        )}
      </p>
      {labels.length + links.length > 0 && (
        <ul className={styles.fields}>
          {labels.map(({ name, value }, at) => (
            <li key={at} className={styles.label} dir="ltr">
              <bdi>{withoutOverrides(name)}</bdi>=<bdi>{withoutOverrides(value)}</bdi>
            </li>
          ))}
          {links.map((link, at) => (
            <li key={`link ${at}`}>
              <a href={link.url} title={link.url} target="_blank" rel="noopener noreferrer">
                <bdi>{withoutOverrides(link.title || link.url)}</bdi>
              </a>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}
