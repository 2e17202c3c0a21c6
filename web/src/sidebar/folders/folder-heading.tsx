import { useState } from 'react';
import { FolderClient } from '../../../../src/client/folders/folder-client.js';
import type { Folder } from '../../../../src/client/folders/folder-client.js';
import { t } from '../../i18n/translate.js';
import { useChat, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { attempt } from '../../ui/feedback/attempt.js';
import { ChevronDownIcon, MoreIcon, NextIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import choice from '../../ui/styles/choice.module.css';
import { classes } from '../../ui/styles/classes.js';
import badges from '../../ui/styles/unread-badge.module.css';
import styles from './folder-heading.module.css';
import { FolderNameDialog } from './folder-name-dialog.js';

type FolderHeadingProps = {
  /** Undefined: the conversations outside folders. */
  readonly folder: Folder | undefined;
  readonly hiddenUnread: number;
};

/** The row above a folder's conversations, which collapses them and has the folder's menu. */
export function FolderHeading({ folder, hiddenUnread }: FolderHeadingProps) {
  const { session, model } = useSession();
  const service = FolderClient.of(session.client);
  const { folders = [] } = useChat();
  const [dialog, setDialog] = useState<'rename' | 'delete'>();
  if (!folder)
    return (
      <div className={styles.heading}>
        <span className={styles.label}>{t('folders.others')}</span>
      </div>
    );

  const { id, name, collapsed } = folder;
  const at = folders.findIndex((one) => one.id === id);
  const close = () => setDialog(undefined);
  const toggle = () => {
    // Shown at once, so that a folder also opens without a connection.
    model.showFolders(folders.map((one) => (one.id === id ? { ...one, collapsed: !collapsed } : one)));
    void attempt(service.update(id, { collapsed: !collapsed }));
  };
  const moveBefore = (index: number) =>
    void attempt(service.update(id, { beforeId: folders[index]?.id ?? '' }));
  const remove = () => {
    close();
    // The heading takes the focus with it.
    const refocus = () =>
      document.querySelector<HTMLElement>('[data-side-list] a')?.focus({ preventScroll: true });
    void attempt(service.delete(id).then(refocus));
  };
  const items = () =>
    [
      { label: t('folders.rename'), opens: true, onSelect: () => setDialog('rename') },
      at > 0 && { label: t('folders.up'), onSelect: () => moveBefore(at - 1) },
      at < folders.length - 1 && { label: t('folders.down'), onSelect: () => moveBefore(at + 2) },
      { label: t('folders.delete'), danger: true, opens: true, onSelect: () => setDialog('delete') },
    ].filter((item) => item !== false);
  return (
    <div className={styles.heading}>
      <button type="button" className={styles.label} aria-expanded={!collapsed} data-folder onClick={toggle}>
        {collapsed ? <NextIcon size={14} /> : <ChevronDownIcon size={14} />}
        <bdi className={styles.name}>{name}</bdi>{' '}
        {hiddenUnread > 0 && (
          <span className={classes(badges.badge, badges.quiet)}>
            {hiddenUnread}
            <span className="hidden-but-read"> {t('list.unread')}</span>
          </span>
        )}
      </button>
      <MenuButton label={t('folders.menu', { name })} className={styles.menu} items={items}>
        <MoreIcon size={16} />
      </MenuButton>
      {dialog === 'rename' && (
        <FolderNameDialog
          current={name}
          onSave={(next) => service.update(id, { name: next })}
          onClose={close}
        />
      )}
      {dialog === 'delete' && (
        <Dialog
          title={t('folders.deleteQuestion', { name })}
          description={t('folders.deleteText')}
          onClose={close}
        >
          <div className={choice.choice}>
            <Button onClick={close}>{t('common.cancel')}</Button>
            <Button look="danger" onClick={remove}>
              {t('common.delete')}
            </Button>
          </div>
        </Dialog>
      )}
    </div>
  );
}
