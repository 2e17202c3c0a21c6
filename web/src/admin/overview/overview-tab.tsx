import {
  overviewChecks,
  verdictOf,
  type CheckState,
} from '../../../../src/client/display-text/overview-checks.js';
import { OverviewClient, type Overview } from '../../../../src/client/rpc/overview-client.js';
import { isOutage } from '../../../../src/client/rules/conditions.js';
import { useHealth } from '../../connection/use-health.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import { usePolling } from '../../session/use-polling.js';
import { readingProblem } from '../../ui/feedback/error-text.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { dateAndTime } from '../../ui/time/long-times.js';
import { CheckRow, StateSign } from './overview-row.js';
import styles from './overview-tab.module.css';

/** Milliseconds between requests. The overview reads all accounts, so it is requested less often than the status. */
const intervals = { status: 5_000, overview: 60_000 };

const overviewSource: ListSource<Overview> = {
  load: async (client, signal) => [await OverviewClient.of(client).get({ signal })],
  changed: () => false,
  pause: () => 3_000,
};

/** Answers "Would this work tonight?" with a verdict, and a row for each thing that the answer depends on. */
export function OverviewTab() {
  const { clock } = useSession().session.client;
  const { status, error } = useHealth(intervals.status);
  const { items, problem, list } = useLiveList(overviewSource);
  usePolling(list, intervals.overview);
  const overview = items?.[0];
  // A verdict from half of the facts could turn into another one a moment later.
  if (!error && (!status || (!overview && problem === ''))) return <PaneLoading />;
  const checks = status
    ? overviewChecks(status, problem === '' ? overview : undefined, {
        now: clock.time(),
        timeText: dateAndTime,
        isOutdated: error !== undefined,
      })
    : [];
  return (
    <>
      {isOutage(error) ? (
        <Verdict state="critical" answer={t('overview.verdicts.outage')} reason={t('overview.outage')} />
      ) : error ? (
        <Verdict state="unknown" answer={t('overview.verdicts.unknown')} reason={readingProblem(error)} />
      ) : (
        <Verdict {...verdictOf(checks)} reason={problem} />
      )}
      {checks.length > 0 && (
        <ul className={styles.checks} aria-label={t('health.checks')}>
          {checks.map((check) => (
            <CheckRow key={check.id} check={check} />
          ))}
        </ul>
      )}
    </>
  );
}

type VerdictProps = { readonly state: CheckState; readonly answer: string; readonly reason: string };

function Verdict({ state, answer, reason }: VerdictProps) {
  return (
    <div className={styles.verdict} data-state={state}>
      <StateSign state={state} size={26} />
      <div>
        <h2 className={styles.question}>{t('overview.question')}</h2>
        <p className={styles.answer} role="status">
          {answer}
        </p>
        {reason !== '' && <p className={styles.reason}>{reason}</p>}
      </div>
    </div>
  );
}
