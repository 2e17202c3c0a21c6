import { useCallback, useEffect, useState } from 'react';
import type { ServiceInvitation, ServiceSettings } from '../../../src/client/types.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { EncryptionPolicy } from '../encryption/encryption-policy.js';
import { t } from '../i18n/translate.js';
import rows from '../ui/styles/settings-row.module.css';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { Section } from '../ui/layout/section.js';
import { comingTime } from '../ui/time/long-times.js';
import { useAction } from '../ui/feedback/use-action.js';
import { BreakGlassSection } from './break-glass-section.js';
import { ScimSection } from './scim/scim-section.js';
import { TwoFactorPolicy } from './two-factor-policy.js';
import { InvitationForm } from './invitation-form.js';
import { LinkDialog, type ShownLink } from './link-dialog.js';
import { SetupSection } from './setup-section.js';
import { useAdmin } from './use-admin.js';
import { useConfirmation } from '../ui/layout/use-confirmation.js';
import { LinkIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';

type Registration = ServiceSettings['registration'];

const ways: readonly Registration[] = ['open', 'invited', 'closed'];

/** Settings for who can create an account, and the invitations for it. */
export function AccessTab() {
  const admin = useAdmin();
  const [settings, setSettings] = useState<ServiceSettings>();
  const [invitations, setInvitations] = useState<readonly ServiceInvitation[]>([]);
  const [shown, setShown] = useState<ShownLink>();
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const read = useCallback(async () => {
    const found = await Promise.all([admin.settings(), admin.listInvitations()]);
    setSettings(found[0]);
    setInvitations(found[1]);
  }, [admin]);
  useEffect(() => void run(read), [read]);
  if (!settings) return problem === '' ? <PaneLoading /> : <Notice look="bad">{problem}</Notice>;
  // The default can be left, but not chosen.
  const offered = settings.registration === 'local' ? [settings.registration, ...ways] : ways;
  const revoke = (id: string) =>
    ask(
      { title: t('admin.endInvitationQuestion'), text: t('admin.endInvitationText'), yes: t('admin.endIt') },
      () =>
        void run(async () => {
          await admin.revokeInvitation(id);
          setInvitations((before) => before.filter((one) => one.id !== id));
        }),
    );
  const save = (change: Partial<ServiceSettings>) => () =>
    void run(async () => setSettings(await admin.updateSettings(change)));
  const setRegistration = (registration: Registration) =>
    registration === 'open'
      ? ask(
          {
            title: t('confirm.openSignUp.title'),
            text: t('confirm.openSignUp.text'),
            yes: t('confirm.openSignUp.yes'),
          },
          save({ registration }),
        )
      : save({ registration })();
  const setFactorRule = (secondFactor: ServiceSettings['secondFactor']) =>
    secondFactor === 'optional' || settings.secondFactor === 'everybody'
      ? ask(
          {
            title: t('confirm.fewerFactors.title'),
            text: t('confirm.fewerFactors.text', { admins: secondFactor === 'optional' }),
            yes: t('confirm.fewerFactors.yes'),
          },
          save({ secondFactor }),
        )
      : save({ secondFactor })();
  return (
    <>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <RadioGroup
        label={t('admin.whoJoins')}
        value={settings.registration}
        options={offered.map((one) => [one, t(`admin.registration.${one}`)])}
        hint={t(`admin.registrationHints.${settings.registration}`)}
        disabled={busy}
        onValue={setRegistration}
      />
      <TwoFactorPolicy settings={settings} disabled={busy} onRule={setFactorRule} />
      <Section
        title={t('admin.invitations')}
        lead={t('admin.invitationsLead', { days: settings.invitationDays })}
      >
        <InvitationForm
          settings={settings}
          onCreated={(made) => {
            setShown(made);
            setInvitations((before) => [made, ...before]);
          }}
        />
        {invitations.length === 0 && (
          <EmptyState
            icon={<LinkIcon />}
            title={t('empty.invitations')}
            text={t('empty.invitationsText')}
            isInline
          />
        )}
        {invitations.length > 0 && (
          <ul className={rows.list} aria-label={t('admin.invitations')}>
            {invitations.map((one) => (
              <li key={one.id} className={rows.row}>
                <div className={rows.text}>
                  <p className={rows.name}>{t('admin.used', { uses: one.uses, max: one.maxUses })}</p>
                  <p className={rows.note}>{untilText(one)}</p>
                </div>
                <Button disabled={busy} aria-label={t('admin.endInvitation')} onClick={() => revoke(one.id)}>
                  {t('common.end')}
                </Button>
              </li>
            ))}
          </ul>
        )}
      </Section>
      <EncryptionPolicy />
      <BreakGlassSection />
      <ScimSection />
      <SetupSection />
      {dialog}
      {shown && <LinkDialog shown={shown} onClose={() => setShown(undefined)} />}
    </>
  );
}

function untilText({ expireTime, creator }: ServiceInvitation): string {
  const time = comingTime(expireTime, Date.now());
  return creator === '' ? t('admin.until', { time }) : t('admin.untilBy', { time, creator });
}
