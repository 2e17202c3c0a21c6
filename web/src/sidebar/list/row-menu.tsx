import { useEffect, useState } from 'react';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { FolderClient } from '../../../../src/client/folders/folder-client.js';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { personIn } from '../../../../src/client/rules/conversation-names.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Group } from '../../../../src/client/types.js';
import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { LeaveGroupDialog } from '../../groups/leave-group-dialog.js';
import { BlockDialog } from '../../people/block-dialog.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { useChat, useSession } from '../../session/session-context.js';
import {
  BellIcon,
  BlockIcon,
  EyeIcon,
  FolderIcon,
  HashIcon,
  LogOutIcon,
  MutedIcon,
  PersonIcon,
  PlusIcon,
  StarIcon,
  TrashIcon,
  UnreadIcon,
} from '../../ui/icons/icons.js';
import { Menu, type MenuItem } from '../../ui/menus/menu.js';
import { useRoute } from '../../navigation/route.js';
import { attempt } from '../../ui/feedback/attempt.js';
import { FolderNameDialog } from '../folders/folder-name-dialog.js';
import { moveToSection } from '../sections/move-to-section.js';
import { sectionName } from '../sections/section-name.js';
import { homeOf, type ListSection } from '../../model/conversations/list-sections.js';
import { hasUnread, isMuted } from '../../model/conversations/listed.js';
import { markRead } from '../../model/conversations/mark-read.js';
import { onMenuRequest, type MenuRequest } from './menu-request.js';
import { markUnread } from '../../model/conversations/mark-unread.js';
import { moveConversation } from '../../model/conversations/move-conversation.js';
import { muteConversation, unmuteConversation } from '../../notifications/mute-conversation.js';
import { muteTimes } from '../../notifications/mute-times.js';
import { isShown } from '../../model/conversations/routes.js';
import { sectionChoices } from '../../model/conversations/section-choices.js';
import { useListed } from '../../model/conversations/use-listed.js';
import { t } from '../../i18n/translate.js';
import styles from './row-menu.module.css';

type Open = MenuRequest & {
  /** The menu, or the dialog that a choice in it has opened. */
  readonly step: 'menu' | 'mute' | 'end' | 'block' | 'move' | 'newFolder';
};

/** The menu of a conversation in the list. */
export function RowMenu() {
  const session = useSession();
  const { conversations } = useChat();
  const [open, setOpen] = useState<Open>();
  useEffect(() => onMenuRequest((asked) => setOpen({ ...asked, step: 'menu' })), []);
  const conversation = conversations.find(({ id }) => id === open?.id);
  if (!open || !conversation) return null;
  const close = () => setOpen(undefined);
  const { group } = conversation;
  if (open.step === 'end') {
    const end = endOf(group);
    return (
      group && end && <LeaveGroupDialog end={end} conversation={conversation} group={group} onClose={close} />
    );
  }
  if (open.step === 'newFolder') {
    const create = async (name: string) => {
      const id = await FolderClient.of(session.session.client).create(name);
      const folder = { id, name, collapsed: false, conversationIds: [] };
      void moveToSection(session, conversation.id, { kind: 'folder', folder });
    };
    return <FolderNameDialog onSave={create} onClose={close} />;
  }
  if (open.step === 'block') return <BlockDialog username={conversation.title} onClose={close} />;
  return (
    <OpenMenu
      key={`${open.step} ${open.id} ${open.x} ${open.y}`}
      open={open}
      conversation={conversation}
      onStep={(step) => setOpen({ ...open, step })}
      onClose={() => setOpen((now) => (now === open ? undefined : now))}
    />
  );
}

type OpenMenuProps = {
  readonly open: Open;
  readonly conversation: ListedConversation;
  readonly onStep: (step: Open['step']) => void;
  readonly onClose: () => void;
};

const placeIcons = { favorites: StarIcon, folder: FolderIcon, channels: HashIcon, direct: PersonIcon };

function OpenMenu({ open, conversation, onStep, onClose }: OpenMenuProps) {
  const session = useSession();
  const route = useRoute();
  const { moves } = useListed();
  const { folders } = useChat();
  const { row, x, y, step } = open;
  useEffect(() => {
    row.toggleAttribute('data-asked', true);
    return () => row.removeAttribute('data-asked');
  }, [row]);

  const { id, title, group } = conversation;
  const { saved } = session;
  const { client } = session.session;
  const now = serverClock.time();
  const isUnread = hasUnread(conversation);
  const person = personIn(conversation);
  const end = isEncryptedDirect(id) ? undefined : endOf(group);
  const isSelf = person?.toLowerCase() === saved.username.toLowerCase();

  const read = () => void attempt(markRead(session, [conversation]));
  const unblock = () => BlockClient.of(client).unblock(title);
  const places: readonly Pick<ListSection, 'kind' | 'folder'>[] = [
    { kind: 'favorites' },
    ...(folders ?? []).map((folder) => ({ kind: 'folder' as const, folder })),
    { kind: homeOf(conversation) },
  ];
  const moveItems: readonly (MenuItem | false)[] = [
    ...places
      .map((to) => {
        const Icon = placeIcons[to.kind];
        return {
          key: to.folder?.id ?? to.kind,
          label: sectionName(to),
          icon: <Icon size={18} />,
          opens: true,
          onSelect: () => {
            keepFocusNear(row);
            void moveToSection(session, id, to);
          },
        };
      })
      .filter(({ key }) => key !== row.dataset.section),
    folders !== undefined && {
      label: t('folders.new'),
      icon: <PlusIcon size={18} />,
      beginsGroup: true,
      opens: true,
      onSelect: () => onStep('newFolder'),
    },
  ];

  const [favorite, archive] = sectionChoices((moves.get(id) ?? conversation).section).map(
    ({ label, icon, to }) => ({
      label,
      icon,
      opens: true,
      onSelect: () => {
        keepFocusNear(row);
        if (to === 'pinned') void moveToSection(session, id, { kind: 'favorites' });
        else void moveConversation(session, id, to);
      },
    }),
  );

  const items: readonly (MenuItem | false)[] =
    step === 'mute'
      ? muteTimes().map(({ label, length }) => ({
          label: length === undefined ? t('menus.muteAlways') : t('menus.muteFor', { time: label }),
          onSelect: () => muteConversation(client, conversation, { label, length }),
        }))
      : [
          isUnread
            ? { label: t('menus.markRead'), icon: <EyeIcon size={18} />, onSelect: read }
            : {
                label: t('common.markUnread'),
                icon: <UnreadIcon size={18} />,
                onSelect: () => void attempt(markUnread(session, id, isShown(conversation, route))),
              },
          !isSelf &&
            (isMuted(conversation, now)
              ? {
                  label: t('menus.unmute'),
                  icon: <BellIcon size={18} />,
                  onSelect: () => unmuteConversation(client, id),
                }
              : {
                  label: t('common.mute'),
                  icon: <MutedIcon size={18} />,
                  opens: true,
                  onSelect: () => onStep('mute'),
                }),
          favorite !== undefined && { ...favorite, beginsGroup: true },
          {
            label: t('sidebar.moveTo'),
            icon: <FolderIcon size={18} />,
            opens: true,
            onSelect: () => onStep('move'),
          },
          archive ?? false,
          end !== undefined && {
            label: end === 'leave' ? t('menus.leaveGroup') : t('menus.deleteGroup'),
            icon: end === 'leave' ? <LogOutIcon size={18} /> : <TrashIcon size={18} />,
            danger: end === 'delete',
            beginsGroup: true,
            opens: true,
            onSelect: () => onStep('end'),
          },
          person !== undefined &&
            !isSelf &&
            (conversation.blocked === true
              ? {
                  label: t('common.unblock'),
                  icon: <BlockIcon size={18} />,
                  onSelect: () => void attempt(unblock(), t('menus.notBlocked')),
                }
              : {
                  label: t('common.block'),
                  icon: <BlockIcon size={18} />,
                  danger: true,
                  opens: true,
                  onSelect: () => onStep('block'),
                }),
        ];
  return (
    <Menu
      trigger={
        <button
          type="button"
          className={styles.point}
          style={{ left: x, top: y }}
          tabIndex={-1}
          aria-label={
            step === 'mute' ? t('forms.howLong') : step === 'move' ? t('sidebar.moveTo') : t('menus.whatToDo')
          }
        />
      }
      items={(step === 'move' ? moveItems : items).filter((item) => item !== false)}
      align="start"
      defaultOpen
      returnTo={row.querySelector('a')}
      onClosed={onClose}
    />
  );
}

/** Call this before a row moves. If it has the focus and leaves the screen, the focus goes to what was next to it. */
function keepFocusNear(row: HTMLElement): void {
  if (!row.contains(document.activeElement)) return;
  const links = [...document.querySelectorAll<HTMLElement>('[data-conversation] a')];
  const at = links.findIndex((link) => row.contains(link));
  const next = links[at + 1] ?? links[at - 1];
  requestAnimationFrame(() => {
    if (!row.isConnected) (next ?? document.querySelector<HTMLElement>('[data-archive]'))?.focus();
  });
}

/** The only member of a group can't leave it, but can delete it. */
function endOf(group: Group | undefined): 'leave' | 'delete' | undefined {
  if (!group) return undefined;
  if (group.memberCount > 1) return 'leave';
  return rightsIn(group).own ? 'delete' : undefined;
}
