import { useState, type ReactElement } from 'react';
import { FolderClient } from '../../../../src/client/folders/folder-client.js';
import { t } from '../../i18n/translate.js';
import type { ListSection, SectionOptions } from '../../model/conversations/list-sections.js';
import { hasUnread } from '../../model/conversations/listed.js';
import { markRead } from '../../model/conversations/mark-read.js';
import { useChat, useSession } from '../../session/session-context.js';
import { attempt } from '../../ui/feedback/attempt.js';
import {
  ChevronDownIcon,
  ChevronUpIcon,
  ClockIcon,
  EditIcon,
  EyeIcon,
  FolderIcon,
  InboxIcon,
  TrashIcon,
} from '../../ui/icons/icons.js';
import { Menu, type MenuItem } from '../../ui/menus/menu.js';
import { DeleteFolderDialog } from '../folders/delete-folder-dialog.js';
import { FolderNameDialog } from '../folders/folder-name-dialog.js';
import { moveFolder } from '../folders/move-folder.js';

type SectionMenuProps = {
  readonly trigger: ReactElement;
  readonly section: ListSection;
  readonly onOptions: (change: SectionOptions) => void;
};

export function SectionMenu({ trigger, section, onOptions }: SectionMenuProps) {
  const open = useSession();
  const service = FolderClient.of(open.session.client);
  const { folders } = useChat();
  const [dialog, setDialog] = useState<'new' | 'rename' | 'delete'>();
  const close = () => setDialog(undefined);
  const { folder, byActivity = false, onlyUnread = false } = section;
  const unread = section.conversations.filter(hasUnread);
  const at = folders?.findIndex(({ id }) => id === folder?.id) ?? -1;
  const folderItems: readonly (MenuItem | false)[] = folder
    ? [
        {
          label: t('folders.rename'),
          icon: <EditIcon size={18} />,
          opens: true,
          onSelect: () => setDialog('rename'),
        },
        at > 0 && {
          label: t('folders.up'),
          icon: <ChevronUpIcon size={18} />,
          onSelect: () => void moveFolder(open, folder, at - 1),
        },
        folders?.[at + 1] !== undefined && {
          label: t('folders.down'),
          icon: <ChevronDownIcon size={18} />,
          onSelect: () => void moveFolder(open, folder, at + 1),
        },
        {
          label: t('folders.delete'),
          icon: <TrashIcon size={18} />,
          danger: true,
          opens: true,
          onSelect: () => setDialog('delete'),
        },
      ]
    : [];
  const items: readonly (MenuItem | false)[] = [
    {
      label: t('sidebar.byActivity'),
      icon: <ClockIcon size={18} />,
      checked: byActivity,
      onSelect: () => onOptions({ byActivity: !byActivity }),
    },
    {
      label: t('sidebar.onlyUnread'),
      icon: <InboxIcon size={18} />,
      checked: onlyUnread,
      onSelect: () => onOptions({ onlyUnread: !onlyUnread }),
    },
    unread.length > 0 && {
      label: t('threads.readAll'),
      icon: <EyeIcon size={18} />,
      onSelect: () => void attempt(markRead(open, unread)),
    },
    folders !== undefined && {
      label: t('folders.new'),
      icon: <FolderIcon size={18} />,
      beginsGroup: true,
      opens: true,
      onSelect: () => setDialog('new'),
    },
    ...folderItems,
  ];
  return (
    <>
      <Menu trigger={trigger} items={items.filter((item) => item !== false)} align="start" defaultOpen />
      {dialog === 'new' && <FolderNameDialog onSave={(name) => service.create(name)} onClose={close} />}
      {dialog === 'rename' && folder && (
        <FolderNameDialog
          current={folder.name}
          onSave={(name) => service.update(folder.id, { name })}
          onClose={close}
        />
      )}
      {dialog === 'delete' && folder && <DeleteFolderDialog folder={folder} onClose={close} />}
    </>
  );
}
