import { useState } from 'react';
import { focusWriting } from '../../ui/input/focus.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { t } from '../../i18n/translate.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { PollDialog } from './poll-dialog.js';
import { PollIcon } from '../../ui/icons/icons.js';

type PollButtonProps = { readonly message: NewMessage; readonly isEmpty: boolean };

/** Stands beside the paper clip in groups, until a text needs the room. */
export function PollButton({ message, isEmpty }: PollButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const close = () => {
    setOpen(false);
    // The dialog keeps the focus until it is gone.
    requestAnimationFrame(() => focusWriting());
  };
  return (
    <>
      {isEmpty && message.timeline.getSnapshot().conversation?.group && (
        <IconButton label={t('messages.poll.create')} aria-haspopup="dialog" onClick={() => setOpen(true)}>
          <PollIcon size={22} />
        </IconButton>
      )}
      {isOpen && <PollDialog message={message} onClose={close} />}
    </>
  );
}
