import { useState, type ComponentProps } from 'react';
import { focusWriting } from '../../ui/input/focus.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { t } from '../../i18n/translate.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { PollDialog } from './poll-dialog.js';
import { PollIcon } from '../../ui/icons/icons.js';

type PollButtonProps = ComponentProps<'button'> & { readonly message: NewMessage };

export function PollButton({ message, ...rest }: PollButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    // The dialog keeps the focus until it is gone.
    requestAnimationFrame(() => focusWriting());
  };
  return (
    <>
      <IconButton
        {...rest}
        label={t('messages.poll.create')}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        <PollIcon size={18} />
      </IconButton>
      {isOpen && <PollDialog message={message} onClose={close} />}
    </>
  );
}
