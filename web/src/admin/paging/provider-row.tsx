import { useState } from 'react';
import type {
  PagingSettings,
  PagingStatus,
  ProviderStatus,
} from '../../../../src/client/rpc/contact-client.js';
import {
  PagingProviderClient,
  providerKinds,
  type ProviderName,
  type ProviderSetup,
} from '../../../../src/client/integrations/paging-provider-client.js';
import { ManualLink } from '../../contact-methods/manual-link.js';
import { t } from '../../i18n/translate.js';
import { useStanding } from '../../session/service-role.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { MoreIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { StatusRow } from '../../ui/layout/status-row.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import rows from '../../ui/styles/settings-row.module.css';
import { dateAndTime } from '../../ui/time/long-times.js';
import { useConfirmation } from '../../ui/layout/use-confirmation.js';
import { ProviderForm } from './provider-form.js';
import styles from './provider-row.module.css';

type ProviderRowProps = {
  readonly provider: ProviderName;
  readonly setup: ProviderSetup | undefined;
  readonly status: PagingStatus;
  readonly onChange: () => Promise<void>;
};

const tones = {
  notConfigured: 'quiet',
  ready: 'good',
  failing: 'bad',
  rejected: 'bad',
  limited: 'bad',
} as const;

/** One provider's state, and for owners the ways to set it up, change it and remove it. */
export function ProviderRow({ provider, setup, status, onChange }: ProviderRowProps) {
  const { client } = useSession().session;
  const isOwner = useStanding()?.role === 'owner';
  const [isEditing, setEditing] = useState(false);
  const { problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const name = t(`paging.name.${provider}`);
  const offered = status.providers.filter(
    ({ kind, state }) => providerKinds[provider].includes(kind) && state !== 'notConfigured',
  );
  const { state = 'notConfigured' } = offered.find((one) => one.state !== 'ready') ?? offered[0] ?? {};
  const { settings: saved, inFile = false, secretMissing = false } = setup ?? {};
  const lacksSecret = secretMissing && !inFile;
  const address = provider === 'ntfy' ? saved?.url : saved?.sender;
  const title = t(saved ? 'paging.editOf' : 'paging.addOf', { name });

  const remove = () =>
    ask(
      {
        title: t('paging.removeQuestion', { name }),
        text: t(inFile ? 'mailSetup.unused' : 'paging.removeText'),
        yes: t('mailSetup.remove'),
      },
      () => void run(async () => PagingProviderClient.of(client).remove(provider).then(onChange)),
    );
  const onSaved = () => {
    setEditing(false);
    showToast({ text: t('paging.providerSaved', { name }) });
    void run(onChange);
  };
  const actions = isOwner && setup && (!inFile || saved) && (
    <>
      {!inFile && (
        <Button aria-label={title} onClick={() => setEditing(true)}>
          {t(saved ? 'mailSetup.edit' : 'paging.add')}
        </Button>
      )}
      {saved && (
        <MenuButton
          className={styles.more}
          label={t('forms.whatToDoWith', { name })}
          items={() => [{ label: t('mailSetup.remove'), opens: true, danger: true, onSelect: remove }]}
        >
          <MoreIcon size={18} />
        </MenuButton>
      )}
    </>
  );
  return (
    <StatusRow
      status={t(`paging.state.${lacksSecret ? 'incomplete' : state}`)}
      tone={lacksSecret ? 'bad' : tones[state]}
      title={name}
      note={
        <>
          {!inFile && address && (
            <p>
              <bdi dir="ltr">{address}</bdi>
            </p>
          )}
          {lacksSecret && <p className={rows.name}>{t('paging.secretMissing')}</p>}
          {!saved && offered.length === 0 && <p>{t(`paging.about.${provider}`)}</p>}
          {offered.map((one) => (
            <KindFacts key={one.kind} provider={provider} status={one} settings={status.settings} />
          ))}
          {inFile && <p>{t('paging.inFile')}</p>}
        </>
      }
      actions={actions}
    >
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {isEditing && (
        <Dialog title={title} onClose={() => setEditing(false)}>
          <ProviderForm
            provider={provider}
            submitLabel={t('common.save')}
            onSaved={onSaved}
            onCancel={() => setEditing(false)}
          />
        </Dialog>
      )}
      {dialog}
    </StatusRow>
  );
}

type KindFactsProps = {
  readonly provider: ProviderName;
  readonly status: ProviderStatus;
  readonly settings: PagingSettings;
};

function KindFacts({ provider, status, settings }: KindFactsProps) {
  const { kind, state, callsBack, peopleCount, sentCount, lastError } = status;
  const isPhone = kind === 'sms' || kind === 'voice';
  const limit = kind === 'sms' ? settings.workspaceSmsPerDay : settings.workspaceCallsPerDay;
  const facts = [
    t('paging.people', { count: peopleCount }),
    isPhone &&
      t('paging.usage', { count: sentCount, limit: limit.toLocaleString(document.documentElement.lang) }),
    callsBack && t('paging.callsBack'),
  ];
  return (
    <>
      {isPhone && <p className={styles.kind}>{t(`paging.column.${kind}`)}</p>}
      {state !== 'ready' && state !== 'notConfigured' && (
        <p className={rows.name}>
          {t(`paging.remedy.${state}`)}{' '}
          {state !== 'limited' && (
            <ManualLink page={`docs/admin/paging.md#${provider}`}>{t('paging.checkSetup')}</ManualLink>
          )}
        </p>
      )}
      <p>{facts.filter(Boolean).join(' · ')}</p>
      {!callsBack && (
        <p>
          {t(kind === 'pushover' ? 'paging.polled' : 'paging.noCallbacks')}{' '}
          <ManualLink page="docs/admin/paging.md#callbacks">{t('paging.callbacksLink')}</ManualLink>
        </p>
      )}
      {lastError && (
        <p>
          {t('paging.lastError', { time: dateAndTime(lastError.time) })} <bdi lang="en">{lastError.text}</bdi>
        </p>
      )}
    </>
  );
}
