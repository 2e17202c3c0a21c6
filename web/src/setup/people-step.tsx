import { useCallback, useState } from 'react';
import { InvitationForm } from '../admin/invitation-form.js';
import { InvitePeople } from '../admin/invitations/invite-people.js';
import { useInvitations } from '../admin/invitations/use-invitations.js';
import { LinkDialog, type ShownLink } from '../admin/link-dialog.js';
import { MailSetup } from '../admin/mail/mail-setup.js';
import { useAdmin } from '../admin/use-admin.js';
import { t } from '../i18n/translate.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { goToStep, StepCard, type StepProps } from './step-card.js';

const ways = ['link', 'email'] as const;

export function PeopleStep({ state, save }: StepProps) {
  const invitations = useInvitations();
  const mail = useLoaded(
    useCallback(async (signal: AbortSignal) => invitations.list({ pageSize: 1 }, { signal }), [invitations]),
  );
  const [chosen, setChosen] = useState<(typeof ways)[number]>();
  const hasMail = mail.value?.mailAvailable === true;
  const { problem, run } = useAction();
  const onDone = () =>
    void run(async () => {
      await save({ completeStep: 'people' });
      goToStep('notifications');
    });
  const onInvited = () => void run(async () => save({ completeStep: 'people' }));
  const hasImport = state.completedSteps?.includes('import') === true;
  // Only an email gives imported people their accounts.
  const way = chosen ?? (hasImport && hasMail ? 'email' : 'link');
  const isLoading = hasImport && !mail.value && mail.problem === '';
  return (
    <StepCard
      title={t('setup.people.title')}
      lead={t('setup.people.lead')}
      back={hasImport ? 'import' : 'content'}
      skip="notifications"
      isDone={state.completedSteps?.includes('people') === true}
    >
      {isLoading ? (
        <PaneLoading />
      ) : (
        <>
          <RadioGroup
            label={t('invite.way')}
            value={way}
            onValue={setChosen}
            options={ways.map((one) => [one, t(`invite.ways.${one}`)])}
          />
          {way === 'link' && hasImport && <Notice look="warn">{t('setup.people.linkAfterImport')}</Notice>}
          {way === 'email' ? <ByEmail onInvited={onInvited} /> : <ByLink onDone={onDone} />}
        </>
      )}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </StepCard>
  );
}

/** Begins with the mail server if there is none, and stays there for a test email until the owner continues. */
function ByEmail({ onInvited }: { readonly onInvited: () => void }) {
  const invitations = useInvitations();
  const { value, problem } = useLoaded(
    useCallback(async (signal: AbortSignal) => invitations.list({ pageSize: 1 }, { signal }), [invitations]),
  );
  const [isSaved, setSaved] = useState(false);
  const [hasContinued, setContinued] = useState(false);
  if (!value) return <Waiting problem={problem} />;
  if (value.mailAvailable || hasContinued) return <InvitePeople onInvited={onInvited} />;
  return (
    <>
      {!isSaved && <Notice>{t('setup.people.needsMail')}</Notice>}
      <MailSetup onChange={() => setSaved(true)} onDone={() => setContinued(true)} />
    </>
  );
}

function ByLink({ onDone }: { readonly onDone: () => void }) {
  const admin = useAdmin();
  const { value, problem } = useLoaded(
    useCallback(async (signal: AbortSignal) => admin.settings({ signal }), [admin]),
  );
  const [shown, setShown] = useState<ShownLink>();
  if (!value) return <Waiting problem={problem} />;
  const close = () => {
    setShown(undefined);
    onDone();
  };
  return (
    <>
      <InvitationForm settings={value} onCreated={setShown} />
      {shown && <LinkDialog shown={shown} onClose={close} />}
    </>
  );
}

function Waiting({ problem }: { readonly problem: string }) {
  return problem === '' ? <PaneLoading /> : <Notice look="bad">{problem}</Notice>;
}
