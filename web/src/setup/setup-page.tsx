import { useEffect } from 'react';
import { t } from '../i18n/translate.js';
import { formatRoute, go, readdress, type SetupPart } from '../navigation/route.js';
import { useStanding } from '../session/service-role.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Logo } from '../ui/icons/logo.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { AccessStep } from './access-step.js';
import { ContentStep } from './content-step.js';
import { FinishStep } from './finish-step.js';
import { ImportStep } from './import-step.js';
import { NameStep } from './name-step.js';
import { NotificationsStep } from './notifications-step.js';
import { PagingOffer } from '../admin/paging/paging-offer.js';
import { PagingSetup } from './paging/paging-setup.js';
import { PeopleStep } from './people-step.js';
import { Progress } from './progress.js';
import styles from './setup-page.module.css';
import { openSteps, steps } from './steps.js';
import { useGuide, type GuideState } from './use-guide.js';

const screens = {
  name: NameStep,
  access: AccessStep,
  content: ContentStep,
  import: ImportStep,
  people: PeopleStep,
  notifications: NotificationsStep,
  finish: FinishStep,
} as const;

/** The guided setup of a new workspace, or of paging. Leads home if it is over, or if the user is not an owner. */
export function SetupPage({ part }: { readonly part: SetupPart | undefined }) {
  const standing = useStanding();
  const isOwner = standing?.role === 'owner';
  const isOther = standing !== undefined && !isOwner;
  useEffect(() => {
    if (isOther) readdress({ page: 'home' });
  }, [isOther]);
  return (
    <div className={styles.page}>
      <header className={styles.head}>
        <Logo size={28} />
        <h1>{t(part === 'paging' ? 'pagingSetup.title' : 'setup.title')}</h1>
        <Button onClick={() => go({ page: 'home' })}>{t('setup.later')}</Button>
      </header>
      {!isOwner && <PaneLoading />}
      {isOwner && (part === 'paging' ? <PagingSetup /> : <Steps part={part} />)}
    </div>
  );
}

function Steps({ part }: { readonly part: keyof typeof screens | undefined }) {
  const { state, problem, reload, save } = useGuide();
  useEffect(reload, []);
  useEffect(() => {
    if (!state) return;
    if (!state.completedSteps) readdress({ page: 'home' });
    else if (!part) readdress({ page: 'setup', part: resumeAt(state) });
  }, [state, part]);
  if (!state && problem !== '') return <Notice look="bad">{problem}</Notice>;
  if (!state?.completedSteps || !part) return <PaneLoading />;
  const Screen = screens[part];
  return (
    <div className={styles.column}>
      <Progress
        steps={steps.map((step) => ({
          label: t(`setup.steps.${step}`),
          href: formatRoute({ page: 'setup', part: step }),
          isCurrent: step === (part === 'import' ? 'content' : part),
          isDone: !openSteps(state).includes(step),
        }))}
      />
      <Screen state={state} save={save} />
      {(part === 'name' || part === 'finish') && <PagingOffer />}
    </div>
  );
}

function resumeAt(state: GuideState): SetupPart {
  const open = openSteps(state);
  // An import may be running, even if earlier steps were skipped.
  if (open.includes('content') && state.completedSteps?.includes('import')) return 'import';
  return open[0] ?? 'finish';
}
