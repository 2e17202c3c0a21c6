import { useState } from 'react';
import { safeHref } from '../../../../src/client/markup/link-targets.js';
import { t } from '../../i18n/translate.js';
import { TextField } from '../../ui/controls/text-field.js';
import { FormDialog } from '../../ui/layout/form-dialog.js';

type LinkDialogProps = {
  /** The selected text, which becomes the label or, if it is one, the address. */
  readonly selection: string;
  readonly onLink: (label: string, address: string) => void;
  readonly onClose: () => void;
};

export function LinkDialog({ selection, onLink, onClose }: LinkDialogProps) {
  const isAddress = safeHref(selection) !== undefined;
  const [label, setLabel] = useState(isAddress ? '' : selection.replace(/\s+/g, ' '));
  const [typed, setTyped] = useState(isAddress ? selection : '');
  const [isTried, setTried] = useState(false);
  const address = /^(?:[a-z]+:\/\/|mailto:)/i.test(typed.trim()) ? typed.trim() : `https://${typed.trim()}`;
  const isValid = safeHref(address) !== undefined && !/\s/.test(address);
  const submit = () => {
    setTried(true);
    if (isValid) onLink(label.trim(), address);
  };
  return (
    <FormDialog
      title={t('messages.addLink.title')}
      confirm={t('messages.addLink.title')}
      noValidate
      onSubmit={submit}
      onClose={onClose}
    >
      <TextField
        label={t('messages.addLink.text')}
        autoFocus={label === ''}
        autoComplete="off"
        dir="auto"
        value={label}
        onValue={setLabel}
      />
      <TextField
        label={t('messages.addLink.address')}
        type="url"
        autoFocus={label !== ''}
        autoComplete="off"
        dir="ltr"
        placeholder="https://"
        value={typed}
        onValue={setTyped}
        problem={isTried && !isValid ? t('messages.addLink.invalid') : undefined}
      />
    </FormDialog>
  );
}
