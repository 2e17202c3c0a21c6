import type { ReactElement } from 'react';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import { useSession } from '../../session/session-context.js';
import { focusWriting } from '../../ui/input/focus.js';
import { EditIcon, SendIcon, TrashIcon } from '../../ui/icons/icons.js';
import { Menu, type MenuItem } from '../../ui/menus/menu.js';
import { t } from '../../i18n/translate.js';
import type { RowActions } from '../../model/messages/row-actions.js';

type PendingMenuProps = {
  readonly trigger: ReactElement;
  readonly entry: OutboxEntry;
  readonly onEdit: RowActions['edit'];
};

/** What can be done with a message that waits for a server. */
export function PendingMenu({ trigger, entry, onEdit }: PendingMenuProps) {
  const { model, session } = useSession();
  const edit: MenuItem = {
    label: t('messages.edit'),
    icon: <EditIcon size={18} />,
    opens: true,
    onSelect: () => onEdit(entry),
  };
  const items: readonly MenuItem[] = [
    ...(entry.forward ? [] : [edit]),
    { label: t('common.tryAgain'), icon: <SendIcon size={18} />, onSelect: () => session.outbox.wake() },
    {
      label: t('messages.doNotSend'),
      icon: <TrashIcon size={18} />,
      danger: true,
      opens: true,
      onSelect: () => {
        void model.withdraw(entry);
        focusWriting();
      },
    },
  ];
  return <Menu trigger={trigger} items={items} defaultOpen />;
}
