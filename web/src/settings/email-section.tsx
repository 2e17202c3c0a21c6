import { useEffect, useState, type SubmitEvent } from 'react';
import { MailClient, type MailSettings } from '../../../src/client/rpc/mail-client.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction, type Action } from '../ui/feedback/use-action.js';
import { language } from '../i18n/language.js';
import { t } from '../i18n/translate.js';
import styles from '../ui/styles/form.module.css';
import rows from '../ui/styles/settings-row.module.css';
import { useConfirmation } from '../ui/layout/use-confirmation.js';

type Parts = {
  readonly calls: MailClient;
  readonly mail: MailSettings;
  readonly change: Action;
  readonly onMail: (mail: MailSettings) => void;
};

/** Mail about missed messages. Nothing if the server sends none. */
export function EmailSection() {
  const { client } = useSession().session;
  const [calls] = useState(() => MailClient.of(client));
  const [mail, onMail] = useState<MailSettings>();
  const [isOther, setOther] = useState(false);
  const change = useAction();
  useEffect(() => {
    calls.get().then(onMail, () => undefined);
  }, [calls]);
  if (!mail?.available) return null;
  const parts = { calls, mail, change, onMail };
  return (
    <Section title={t('settings.mail')} lead={t('settings.mailLead')}>
      {mail.refused && <Notice look="bad">{t('settings.mailRefused')}</Notice>}
      {mail.address !== '' && <ConfirmedAddress {...parts} />}
      {mail.unconfirmedAddress !== '' && !isOther ? (
        <CodeForm {...parts} onOther={() => setOther(true)} />
      ) : (
        mail.address === '' && <AddressForm {...parts} onSent={() => setOther(false)} />
      )}
      {change.problem !== '' && <Notice look="bad">{change.problem}</Notice>}
    </Section>
  );
}

function ConfirmedAddress({ calls, mail, change, onMail }: Parts) {
  const { address, withText } = mail;
  const { ask, dialog } = useConfirmation();
  const choose = (next: 'texts' | 'names') => {
    const wish = { address, withText: next === 'texts', language: ownLanguage() };
    void change.run(async () => onMail(await calls.set(wish)));
  };
  const stop = async () => {
    await calls.remove();
    onMail({ ...mail, address: '' });
  };
  const askToStop = () =>
    ask(
      {
        title: t('confirm.stopEmail.title'),
        text: t('confirm.stopEmail.text', { address }),
        yes: t('settings.mailStop'),
      },
      () => void change.run(stop),
    );
  return (
    <>
      {dialog}
      <div className={rows.row}>
        <p className={rows.text}>
          <bdi className={rows.name}>{address}</bdi>
        </p>
        <Button disabled={change.busy} onClick={askToStop}>
          {t('settings.mailStop')}
        </Button>
      </div>
      <RadioGroup
        label={t('settings.mailContent')}
        value={withText ? 'texts' : 'names'}
        options={[
          ['texts', t('settings.mailTexts')],
          ['names', t('settings.mailNames')],
        ]}
        onValue={choose}
      />
    </>
  );
}

function AddressForm({ calls, change, onMail, onSent }: Parts & { readonly onSent: () => void }) {
  const [address, setAddress] = useState('');
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void change.run(async () => {
      // Others can read mail on its way, so texts are for those who ask for them.
      onMail(await calls.set({ address, withText: false, language: ownLanguage() }));
      onSent();
    });
  };
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      <TextField
        label={t('settings.mailAddress')}
        type="email"
        autoComplete="email"
        value={address}
        onValue={setAddress}
        hint={t('settings.mailHint')}
      />
      <div className={styles.actions}>
        <Button type="submit" disabled={change.busy || address.trim() === ''}>
          {t('settings.mailSend')}
        </Button>
      </div>
    </form>
  );
}

function CodeForm({ calls, mail, change, onMail, onOther }: Parts & { readonly onOther: () => void }) {
  const [code, setCode] = useState('');
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void change.run(async () => onMail(await calls.confirm(code, { requireProof: true })));
  };
  return (
    <form className={styles.form} onSubmit={submit} noValidate>
      <TextField
        label={t('settings.mailCode')}
        inputMode="numeric"
        autoComplete="one-time-code"
        value={code}
        onValue={setCode}
        hint={t('settings.mailCodeHint', { address: mail.unconfirmedAddress })}
      />
      <div className={styles.actions}>
        <Button onClick={onOther}>{t('settings.mailOther')}</Button>
        <Button type="submit" look="main" disabled={change.busy || code.trim() === ''}>
          {t('settings.mailConfirm')}
        </Button>
      </div>
    </form>
  );
}

/** Letters are written in English and German. */
function ownLanguage(): 'en' | 'de' {
  return language === 'de' ? 'de' : 'en';
}
