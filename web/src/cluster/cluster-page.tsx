import { fileSize } from '../../../src/client/files/file-name.js';
import { openConditions } from '../../../src/client/rules/conditions.js';
import type { ClusterStatus } from '../../../src/client/types.js';
import { runsService, useServiceRole } from '../session/service-role.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneHeader } from '../ui/layout/pane-header.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { Section } from '../ui/layout/section.js';
import { t } from '../i18n/translate.js';
import { ClusterDiagram } from './cluster-diagram.js';
import { summaryOf } from './cluster-summary.js';
import { ConditionList } from './condition-list.js';
import { EventLog } from './event-log.js';
import { NodeCard } from './node-card.js';
import { numberText } from '../i18n/language.js';
import { timeSeriesOf, type Look } from './time-series.js';
import { Plot } from './plot.js';
import { RoundTrips } from './round-trips.js';
import { Sites } from './sites.js';
import styles from './cluster-page.module.css';
import { useCluster } from './use-cluster.js';

/**
 * Shows the nodes as a picture, live. People can kill nodes and watch the cluster recover. Figures are open for those who
 * run the service, and closed for others.
 */
export function ClusterPage() {
  const { status, problem, happenings, looks } = useCluster();
  const isOpen = runsService(useServiceRole());
  return (
    <div className={styles.page}>
      <PaneHeader
        title={t('cluster.cluster')}
        note={problem !== '' ? t('cluster.outdated') : status ? t('cluster.live') : t('cluster.looking')}
      />
      {!status && problem === '' && <PaneLoading />}
      <div className={styles.scroller} tabIndex={0} role="region" aria-label={t('cluster.howItIs')}>
        <div className={styles.body}>
          {problem !== '' && <Notice look="warn">{problem}</Notice>}
          {status && (
            <>
              <h2 className={styles.summary}>{problem === '' ? summaryOf(status) : t('cluster.lastSeen')}</h2>
              <ClusterDiagram status={status} stale={problem !== ''} />
              <ConditionList conditions={openConditions(status)} />
              <Sites status={status} stale={problem !== ''} />
              <EventLog
                happenings={happenings}
                canSpareOne={
                  status.faultsToleratedNow > 0 && status.faultsToleratedNow === status.faultsToleratedMax
                }
              />
              <details className={styles.figures} open={isOpen}>
                <summary>{t('cluster.figures')}</summary>
                <Section title={t('forms.nodes')}>
                  <ul className={styles.nodes}>
                    {status.nodes.map((node) => (
                      <NodeCard key={node.id} node={node} status={status} />
                    ))}
                  </ul>
                </Section>
                <RoundTrips status={status} />
                <PackedMessages status={status} />
                <Plots looks={looks} status={status} />
              </details>
            </>
          )}
        </div>
      </div>
    </div>
  );
}

/** How many old messages are packed, and how many are due. Nothing while there are none. */
function PackedMessages({ status: { packs } }: { readonly status: ClusterStatus }) {
  if (!packs || packs.messages + packs.waiting === 0) return null;
  const { messages, bytes, waiting } = packs;
  return (
    <Section title={t('cluster.packs')} lead={t('cluster.packsLead')}>
      <p>
        {messages > 0 && t('cluster.packed', { count: numberText(messages), size: fileSize(bytes) })}{' '}
        {waiting > 0 && t('cluster.toPack', { count: numberText(waiting) })}
      </p>
    </Section>
  );
}

const whole = (value: number) => numberText(Math.round(value));
const perSecond = (value: number) => (value < 9.95 ? numberText(Math.round(value * 10) / 10) : whole(value));

/** The most important figures since this page was opened. `/metrics` and Grafana have all figures. */
function Plots({ looks, status }: { readonly looks: readonly Look[]; readonly status: ClusterStatus }) {
  const { changes, behind, bytes, spare } = timeSeriesOf(looks);
  const several = status.nodes.length > 1;
  return (
    <Section title={t('cluster.lastMinutes')}>
      <div className={styles.plots}>
        <Plot name={t('cluster.changes')} values={changes} most={1} format={perSecond} />
        {several && (
          <Plot name={t('cluster.spare')} values={spare} most={status.faultsToleratedMax} format={whole} />
        )}
        {several && <Plot name={t('cluster.slowest')} values={behind} most={10} format={whole} />}
        <Plot name={t('cluster.largest')} values={bytes} most={1} format={fileSize} />
      </div>
    </Section>
  );
}
