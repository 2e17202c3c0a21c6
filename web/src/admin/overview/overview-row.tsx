import { useId } from 'react';
import { manualUrl } from '../../../../src/client/display-text/manual-links.js';
import {
  stepManuals,
  type CheckState,
  type OverviewCheck,
  type OverviewStep,
} from '../../../../src/client/display-text/overview-checks.js';
import type { UnreachablePeople } from '../../../../src/client/rpc/overview-client.js';
import { ConditionList } from '../../cluster/condition-list.js';
import { t } from '../../i18n/translate.js';
import { formatRoute, go, type Route } from '../../navigation/route.js';
import { manualOrigin } from '../../session/service-addresses.js';
import { useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { AdviceIcon, AlertIcon, CheckIcon, HelpIcon, WarningIcon } from '../../ui/icons/icons.js';
import styles from './overview-tab.module.css';
import { useAdmin } from '../use-admin.js';

const icons = {
  good: CheckIcon,
  advice: AdviceIcon,
  unknown: HelpIcon,
  warning: WarningIcon,
  critical: AlertIcon,
};

/** The steps that are taken in the app. The others open the manual. */
const stepRoutes: Partial<Record<OverviewStep, Route>> = {
  viewCluster: { page: 'cluster' },
  viewBackups: { page: 'admin', part: 'servers' },
  sendDrill: { page: 'admin', part: 'drills' },
  viewDrill: { page: 'admin', part: 'drills' },
  ownNotifications: { page: 'settings', part: 'notifications' },
};

export function StateSign({ state, size }: { readonly state: CheckState; readonly size: number }) {
  const Icon = icons[state];
  return (
    <span className={styles.sign}>
      <Icon size={size} />
    </span>
  );
}

/** One row of the overview: its state, a sentence, and the next step. */
export function CheckRow({ check }: { readonly check: OverviewCheck }) {
  const { id, state, text, step, conditions, people } = check;
  const titleId = useId();
  return (
    <li className={styles.check} data-state={state}>
      <StateSign state={state} size={18} />
      <div>
        <div className={styles.heading}>
          <h3 id={titleId} className={styles.title}>
            {t(`overview.titles.${id}`)}
          </h3>
          <p className={styles.state}>{t(`overview.states.${state}`)}</p>
        </div>
        <p className={styles.text}>{text}</p>
      </div>
      {(conditions ?? people) && (
        <div className={styles.details}>
          {conditions && <ConditionList conditions={conditions} />}
          {people && <Names people={people} />}
        </div>
      )}
      {step === 'openChannel' ? <ChannelButton /> : step && <StepLink step={step} titleId={titleId} />}
    </li>
  );
}

function Names({ people: { usernames, count, adminCount } }: { readonly people: UnreachablePeople }) {
  return (
    <ul className={styles.names}>
      {usernames.map((username, i) => (
        <li key={username} data-admin={i < adminCount}>
          <bdi>{username}</bdi>
          {i < adminCount && <span> · {t('overview.admin')}</span>}
        </li>
      ))}
      {count > usernames.length && (
        <li className={styles.more}>{t('overview.morePeople', { count: count - usernames.length })}</li>
      )}
    </ul>
  );
}

function StepLink({ step, titleId }: { readonly step: OverviewStep; readonly titleId: string }) {
  const origin = manualOrigin(useSession().session.client);
  const route = stepRoutes[step];
  const destination = route
    ? { href: formatRoute(route) }
    : { href: origin + manualUrl(stepManuals[step]), target: '_blank', rel: 'noopener' };
  return (
    <a className={styles.step} aria-describedby={titleId} {...destination}>
      {t(`overview.steps.${step}`)}
    </a>
  );
}

/** Not a link, because the channel may have to be created first. */
function ChannelButton() {
  const admin = useAdmin();
  const { busy, problem, run } = useAction();
  const open = async () => go({ page: 'conversation', id: (await admin.openSystemChannel()).conversationId });
  return (
    <>
      <button type="button" className={styles.step} disabled={busy} onClick={() => void run(open)}>
        {t('overview.steps.openChannel')}
      </button>
      {problem !== '' && (
        <div className={styles.details}>
          <Notice look="bad">{problem}</Notice>
        </div>
      )}
    </>
  );
}
