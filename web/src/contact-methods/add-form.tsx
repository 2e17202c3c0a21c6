import { useState, type SubmitEvent } from 'react';
import { contactAddress, type ContactKind, type Contacts } from '../../../src/client/rpc/contact-client.js';
import { language } from '../i18n/language.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import form from '../ui/styles/form.module.css';
import { DelayChoice } from './delay-choice.js';
import type { ChangeContacts } from './use-contacts.js';

type AddFormProps = {
  readonly contacts: Contacts;
  readonly change: ChangeContacts;
  readonly onAdded?: (id: string) => void;
  /** Missing: the form has no Cancel button. */
  readonly onClose?: () => void;
  /** The method starts at once, so the form asks for no delay. */
  readonly isFirst?: boolean;
};

export function AddForm({
  contacts: { kinds, methods },
  change,
  onAdded,
  onClose,
  isFirst = false,
}: AddFormProps) {
  const [kind, setKind] = useState<ContactKind>(
    kinds.find((one) => methods.every((method) => method.kind !== one)) ?? kinds[0] ?? 'ntfy',
  );
  const [key, setKey] = useState('');
  // Most people get texts and calls on one phone.
  const [number, setNumber] = useState(methods.find(({ address }) => address.startsWith('+'))?.address ?? '');
  const [delaySeconds, setDelay] = useState(0);
  const [isChecked, setChecked] = useState(false);
  const { busy, problem, run } = useAction();
  const address = kind === 'ntfy' ? '' : contactAddress(kind, kind === 'pushover' ? key : number);
  const isWrong = isChecked && address === undefined;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setChecked(true);
    if (address === undefined) return;
    // Later methods keep the language that the person has chosen.
    const wish = { kind, address, delaySeconds, language: methods.length === 0 ? language : '' };
    void run(async () => {
      let id = '';
      await change(async (calls) => {
        const added = await calls.add(wish);
        ({ id } = added);
        return added.contacts;
      });
      onAdded?.(id);
    });
  };
  return (
    <form className={form.form} onSubmit={submit} noValidate>
      <RadioGroup
        label={t('contact.kind')}
        value={kind}
        options={kinds.map((one) => [one, t(`urgent.story.method.${one}`)])}
        hint={t(`contact.about.${kind}`)}
        disabled={busy}
        onValue={(next) => {
          setKind(next);
          setChecked(false);
        }}
      />
      {kind === 'pushover' && (
        <TextField
          label={t('contact.key')}
          dir="ltr"
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          value={key}
          onValue={setKey}
          hint={t('contact.keyHint')}
          problem={isWrong ? t('contact.keyHint') : undefined}
        />
      )}
      {(kind === 'sms' || kind === 'voice') && (
        <TextField
          label={t('contact.number')}
          type="tel"
          dir="ltr"
          autoComplete="tel"
          value={number}
          onValue={setNumber}
          hint={t('contact.numberHint')}
          problem={isWrong ? t('contact.numberHint') : undefined}
        />
      )}
      {!isFirst && <DelayChoice value={delaySeconds} onValue={setDelay} />}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <div className={form.actions}>
        {onClose && <Button onClick={onClose}>{t('common.cancel')}</Button>}
        <Button type="submit" look="main" busy={busy}>
          {t(`contact.start.${kind}`)}
        </Button>
      </div>
    </form>
  );
}
