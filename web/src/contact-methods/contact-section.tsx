import { useState } from 'react';
import { contactLimits, type Contacts } from '../../../src/client/rpc/contact-client.js';
import { t } from '../i18n/translate.js';
import { go } from '../navigation/route.js';
import { useServiceRole } from '../session/service-role.js';
import { Button } from '../ui/controls/button.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { PhoneIcon, PlusIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { Section } from '../ui/layout/section.js';
import rows from '../ui/styles/settings-row.module.css';
import { ManualLink } from './manual-link.js';
import { MethodList } from './method-list.js';
import { SetupDialog } from './setup-dialog.js';
import { useContacts, type ChangeContacts } from './use-contacts.js';

type Parts = { readonly contacts: Contacts; readonly change: ChangeContacts };

/** How pages reach the user outside the app, in the order in which they do. */
export function ContactSection() {
  const [testedId, setTestedId] = useState<string>();
  const { contacts, change, problem } = useContacts(testedId);
  // Without an id, the dialog adds a method.
  const [setup, setSetup] = useState<{ readonly id?: string }>();
  const test = async (id: string) => {
    await change(async (calls) => calls.test(id));
    setTestedId(id);
  };
  return (
    <Section title={t('contact.title')} lead={t('contact.lead')}>
      {!contacts && problem === '' && <PaneLoading />}
      {!contacts && problem !== '' && <Notice look="warn">{problem}</Notice>}
      {contacts && (
        <>
          {problem !== '' && <Notice look="warn">{t('contact.stale', { problem })}</Notice>}
          <MethodList contacts={contacts} change={change} onTest={test} onVerify={(id) => setSetup({ id })} />
          {contacts.kinds.length === 0 ? (
            <NoProvider />
          ) : (
            <AddButton contacts={contacts} onAdd={() => setSetup({})} />
          )}
          <p className={rows.note}>
            {t('contact.silentHint')}{' '}
            <ManualLink page="docs/user/silent-mode.md">{t('contact.silentLink')}</ManualLink>
          </p>
          {contacts.methods.length > 0 && <Choices contacts={contacts} change={change} />}
          {setup && (
            <SetupDialog
              contacts={contacts}
              change={change}
              id={setup.id}
              onAdded={(id) => setSetup((open) => open && { id })}
              onTest={test}
              onClose={() => setSetup(undefined)}
            />
          )}
        </>
      )}
    </Section>
  );
}

function AddButton({ contacts, onAdd }: { readonly contacts: Contacts; readonly onAdd: () => void }) {
  const { length } = contacts.methods;
  if (length >= contactLimits.methods)
    return <p className={rows.note}>{t('contact.full', { count: contactLimits.methods })}</p>;
  return (
    <div>
      <Button look={length === 0 ? 'main' : 'quiet'} onClick={onAdd}>
        <PlusIcon size={16} />
        {t('contact.add')}
      </Button>
    </div>
  );
}

function NoProvider() {
  const isOwner = useServiceRole() === 'owner';
  return (
    <>
      <EmptyState
        icon={<PhoneIcon />}
        title={t('contact.noProvider')}
        text={t(isOwner ? 'contact.noProviderAdmin' : 'contact.noProviderText')}
        isInline
      />
      {isOwner && (
        <div>
          <Button onClick={() => go({ page: 'setup', part: 'paging' })}>{t('pagingSetup.title')}</Button>
        </div>
      )}
    </>
  );
}

/** What pages say, and in which language. */
function Choices({ contacts, change }: Parts) {
  const { withText, textAllowed, language } = contacts;
  const { problem, run } = useAction();
  const update = (wish: Partial<Pick<Contacts, 'withText' | 'language'>>) =>
    void run(async () => change(async (calls) => calls.update(wish)));
  return (
    <>
      <label className={rows.row}>
        <div className={rows.text}>
          <p>{t('contact.withText')}</p>
          <p className={rows.note}>{t(textAllowed ? 'contact.withTextHint' : 'contact.textForbidden')}</p>
        </div>
        <input
          type="checkbox"
          className={rows.check}
          disabled={!textAllowed}
          checked={withText && textAllowed}
          onChange={({ target }) => update({ withText: target.checked })}
        />
      </label>
      <RadioGroup
        label={t('contact.language')}
        value={language}
        options={[
          ['en', t('contact.english')],
          ['de', t('contact.german')],
        ]}
        onValue={(next) => update({ language: next })}
      />
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </>
  );
}
