import { useState } from 'react';
import type { ManagedGroup } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { useAction } from '../ui/feedback/use-action.js';
import type { MenuItem } from '../ui/menus/menu.js';
import { GroupOwnerDialog } from './group-owner-dialog.js';
import { ManagedGroups } from './managed-groups.js';
import { useAdmin } from './use-admin.js';
import { useConfirmation } from './use-confirmation.js';

/** Archives and reopens groups, and gives orphaned ones an owner. */
export function GroupsTab() {
  const admin = useAdmin();
  const [version, setVersion] = useState(0);
  const [orphan, setOrphan] = useState<ManagedGroup>();
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const reload = () => setVersion((count) => count + 1);
  const itemsOf = (group: ManagedGroup): readonly MenuItem[] => {
    const { id: conversationId, title, readOnly, orphaned } = group;
    const toggle = () => void run(() => admin.archiveGroup({ conversationId }, !readOnly).then(reload));
    const question = {
      title: t('admin.archiveQuestion', { title }),
      text: t('admin.archiveText'),
      yes: t('admin.archive'),
      harmless: true,
    };
    const items: MenuItem[] = [
      readOnly
        ? { label: t('admin.reopen'), onSelect: toggle }
        : { label: t('admin.askToArchive'), opens: true, onSelect: () => ask(question, toggle) },
    ];
    if (orphaned)
      items.push({ label: t('admin.askForOwner'), opens: true, onSelect: () => setOrphan(group) });
    return items;
  };
  return (
    <>
      <ManagedGroups lead={t('admin.groupsTabLead')} {...{ version, busy, problem, itemsOf }} />
      {dialog}
      {orphan && (
        <GroupOwnerDialog
          group={orphan}
          onClose={() => {
            setOrphan(undefined);
            reload();
          }}
        />
      )}
    </>
  );
}
