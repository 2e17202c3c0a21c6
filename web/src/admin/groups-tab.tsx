import { useState } from 'react';
import { groupsWithoutPreview } from '../../../src/client/lookup/groups-without-preview.js';
import type { ManagedGroup } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { showToast } from '../ui/feedback/toast.js';
import { useAction } from '../ui/feedback/use-action.js';
import type { MenuItem } from '../ui/menus/menu.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { GroupOwnerDialog } from './group-owner-dialog.js';
import { ManagedGroups } from './managed-groups.js';
import { useAdmin } from './use-admin.js';
import { useConfirmation } from '../ui/layout/use-confirmation.js';

/** Number of groups that a confirmation names. */
const mostNamed = 10;

/** Archives and reopens groups, turns their previews on and off, and gives orphaned ones an owner. */
export function GroupsTab() {
  const admin = useAdmin();
  const [version, setVersion] = useState(0);
  const [orphan, setOrphan] = useState<ManagedGroup>();
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const reload = () => setVersion((count) => count + 1);
  const setPreviews = (groups: readonly ManagedGroup[], preview: boolean) =>
    void run(async () => {
      for (const { id } of groups) await admin.setGroupPreview({ conversationId: id }, preview);
      if (preview) showToast({ text: t('admin.previews.done', { count: groups.length }) });
    }).then(reload);
  const askForPreviews = (groups: readonly ManagedGroup[]) => {
    const named = groups.slice(0, mostNamed).map(({ handle }) => isolated(`#${handle}`));
    const [names, count] = [named.join(', '), groups.length - named.length];
    const question = {
      title: t('admin.previews.question', { count: groups.length }),
      text: t('admin.previews.effect', {
        names: count > 0 ? t('admin.previews.andMore', { names, count }) : names,
      }),
      yes: t('admin.previews.confirm'),
      harmless: true,
    };
    ask(question, () => setPreviews(groups, true));
  };
  const askForAll = async () => {
    const groups = await groupsWithoutPreview(admin);
    if (groups.length > 0) askForPreviews(groups);
    else showToast({ text: t('admin.previews.noneLeft') });
  };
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
    if (group.open && !readOnly) {
      items.unshift(
        group.preview
          ? { label: t('admin.previews.turnOff'), onSelect: () => setPreviews([group], false) }
          : { label: t('admin.previews.turnOn'), opens: true, onSelect: () => askForPreviews([group]) },
      );
    }
    if (orphaned)
      items.push({ label: t('admin.askForOwner'), opens: true, onSelect: () => setOrphan(group) });
    return items;
  };
  return (
    <>
      <ManagedGroups
        lead={t('admin.groupsTabLead')}
        version={version}
        busy={busy}
        problem={problem}
        itemsOf={itemsOf}
      >
        <Button busy={busy} onClick={() => void run(askForAll)}>
          {t('admin.previews.turnOnAll')}
        </Button>
      </ManagedGroups>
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
