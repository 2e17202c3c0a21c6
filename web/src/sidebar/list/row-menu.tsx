import { useEffect, useState } from 'react';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { FolderClient } from '../../../../src/client/folders/folder-client.js';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { personIn } from '../../../../src/client/rules/conversation-names.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import {
  chosenNotifications,
  notificationLevel,
} from '../../../../src/client/notifications/notification-level.js';
import type { Group } from '../../../../src/client/types.js';
import { onHold } from '../../ui/input/long-press.js';
import { LeaveGroupDialog } from '../../groups/leave-group-dialog.js';
import { BlockDialog } from '../../people/block-dialog.js';
import { readAllThreads } from '../../../../src/client/threads/thread-list.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { useChat, useSession } from '../../session/session-context.js';
import {
  BellIcon,
  BlockIcon,
  EyeIcon,
  FolderIcon,
  LogOutIcon,
  MutedIcon,
  TrashIcon,
  UnreadIcon,
} from '../../ui/icons/icons.js';
import { Menu } from '../../ui/menus/menu.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { useRoute } from '../../navigation/route.js';
import { attempt } from '../../ui/feedback/attempt.js';
import type { OpenSession } from '../../session/app.js';
import { FolderNameDialog } from '../folders/folder-name-dialog.js';
import { hasUnread } from '../../model/conversations/listed.js';
import { markUnread } from '../../model/conversations/mark-unread.js';
import { moveConversation } from '../../model/conversations/move-conversation.js';
import { muteTimes } from '../../notifications/mute-times.js';
import { isShown } from '../../model/conversations/routes.js';
import { sectionChoices } from '../../model/conversations/section-choices.js';
import { useListed } from '../../model/conversations/use-listed.js';
import { t } from '../../i18n/translate.js';
import styles from './row-menu.module.css';

/** A request to open the menu of a conversation. */
type Asked = { readonly id: string; readonly row: HTMLElement; readonly x: number; readonly y: number };

type Open = Asked & {
  /** The menu, or the dialog that a choice in it has opened. */
  readonly step: 'menu' | 'mute' | 'end' | 'block' | 'folder' | 'newFolder';
};

/**
 * The menu of a conversation in the list. Opens with the right mouse button, a long press, or the keyboard's
 * menu key.
 */
export function RowMenu() {
  const session = useSession();
  const { conversations } = useChat();
  const [open, setOpen] = useState<Open>();
  useEffect(() => listen((asked) => setOpen({ ...asked, step: 'menu' })), []);
  const conversation = conversations.find(({ id }) => id === open?.id);
  if (!open || !conversation) return null;
  const close = () => setOpen(undefined);
  const { group } = conversation;
  if (open.step === 'end') {
    const end = endOf(group);
    return group && end && <LeaveGroupDialog {...{ end, conversation, group }} onClose={close} />;
  }
  if (open.step === 'newFolder') {
    const create = async (name: string) =>
      moveToFolder(session, conversation, await FolderClient.of(session.session.client).create(name));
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

  const { id, title, group, headSeq } = conversation;
  const { model, saved } = session;
  const { client } = session.session;
  const now = serverClock.time();
  const hasNews = (conversation.threadNews?.threadCount ?? 0) > 0;
  const isUnread = hasUnread(conversation);
  const person = personIn(conversation);
  const end = endOf(group);
  const isSelf = person?.toLowerCase() === saved.username.toLowerCase();
  const level = notificationLevel(conversation, now);
  const isMuted = level !== 'all' && chosenNotifications(conversation, now) !== undefined;

  const read = () => {
    model.markRead(id, headSeq);
    model.endMark(id);
    if (hasNews) void attempt(readAllThreads(model, client, id));
  };
  const mute = (label: string, length: number | undefined) => {
    const quiet = quietLevel(group, level);
    const until = length !== undefined && { until: now + length };
    const muted = length === undefined ? t('menus.mutedAlways') : t('menus.mutedFor', { time: label });
    const done = quiet === 'none' ? muted : t('menus.mentionsNotify', { muted });
    void attempt(client.setNotifications(id, { level: quiet, ...until }), done);
  };
  const unblock = () => BlockClient.of(client).unblock(title);
  const own = folders?.find(({ conversationIds }) => conversationIds.includes(id));
  const moveTo = (folderId: string) => () => void attempt(moveToFolder(session, conversation, folderId));
  const folderItems: readonly (MenuItem | false)[] = [
    ...(folders ?? []).map(
      (one) => one !== own && { label: one.name, icon: <FolderIcon size={18} />, onSelect: moveTo(one.id) },
    ),
    own !== undefined && { label: t('folders.remove', { name: own.name }), onSelect: moveTo('') },
    { label: t('folders.new'), opens: true, onSelect: () => onStep('newFolder') },
  ];

  const items: readonly (MenuItem | false)[] =
    step === 'mute'
      ? muteTimes().map(({ label, length }) => ({
          label: length === undefined ? t('menus.muteAlways') : t('menus.muteFor', { time: label }),
          onSelect: () => mute(label, length),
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
            (isMuted
              ? {
                  label: t('menus.unmute'),
                  icon: <BellIcon size={18} />,
                  onSelect: () => void attempt(client.setNotifications(id, undefined), t('menus.notMuted')),
                }
              : {
                  label: t('common.mute'),
                  icon: <MutedIcon size={18} />,
                  opens: true,
                  onSelect: () => onStep('mute'),
                }),
          ...sectionChoices((moves.get(id) ?? conversation).section).map(({ label, icon, to }) => ({
            label,
            icon,
            opens: true,
            onSelect: () => {
              keepFocusNear(row);
              void moveConversation(session, id, to);
            },
          })),
          folders !== undefined && {
            label: t('folders.move'),
            icon: <FolderIcon size={18} />,
            opens: true,
            onSelect: () => onStep(folders.length > 0 ? 'folder' : 'newFolder'),
          },
          end !== undefined && {
            label: end === 'leave' ? t('menus.leaveGroup') : t('menus.deleteGroup'),
            icon: end === 'leave' ? <LogOutIcon size={18} /> : <TrashIcon size={18} />,
            danger: end === 'delete',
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
          aria-label={step === 'mute' ? t('forms.howLong') : t('menus.whatToDo')}
        />
      }
      items={(step === 'folder' ? folderItems : items).filter((item) => item !== false)}
      align="start"
      defaultOpen
      returnTo={row.querySelector('a')}
      onClosed={onClose}
    />
  );
}

/** A pinned or archived conversation leaves its section, or it would not appear in the folder. */
async function moveToFolder(
  open: OpenSession,
  { id, section = 'main' }: ListedConversation,
  folderId: string,
): Promise<void> {
  await FolderClient.of(open.session.client).set(id, folderId);
  if (folderId !== '' && section !== 'main') await moveConversation(open, id, 'main');
}

/** Call this before a row moves. If it has the focus and leaves the screen, the focus goes to what was next to it. */
function keepFocusNear(row: HTMLElement): void {
  if (!row.contains(document.activeElement)) return;
  const next = (row.nextElementSibling ?? row.previousElementSibling)?.querySelector('a');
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

/** Muted groups still notify of mentions, unless mentions were already the only notifications. */
function quietLevel(group: Group | undefined, level: 'all' | 'mentions' | 'none'): 'mentions' | 'none' {
  return group && level === 'all' ? 'mentions' : 'none';
}

/** Returns a function that stops listening. */
function listen(onAsked: (asked: Asked) => void): () => void {
  const over = new AbortController();
  const { signal } = over;
  // Only some phones send a `contextmenu` event for a long press, so ignore this event during a touch.
  let isTouched = false;
  const ask = (target: EventTarget | null, x: number, y: number) => {
    const row = target instanceof Element ? target.closest<HTMLElement>('[data-conversation]') : null;
    const id = row?.dataset.conversation;
    if (!row || id === undefined) return false;
    const { left, right, top, bottom } = row.getBoundingClientRect();
    // The menu key has a position within the row, or none.
    const isInside = x >= left && x <= right && y >= top && y <= bottom;
    onAsked({ id, row, ...(isInside ? { x, y } : { x: left + 40, y: bottom - 12 }) });
    return true;
  };
  addEventListener(
    'pointerdown',
    (event) => {
      isTouched = event.pointerType === 'touch';
      const { target, clientX, clientY } = event;
      if (target instanceof Element && target.closest('[data-conversation]'))
        onHold(event, () => ask(target, clientX, clientY));
    },
    { signal },
  );
  for (const type of ['pointerup', 'pointercancel']) {
    addEventListener(type, () => (isTouched = false), { signal });
  }
  addEventListener(
    'contextmenu',
    (event) => {
      if (!isTouched && ask(event.target, event.clientX, event.clientY)) event.preventDefault();
    },
    { signal },
  );
  return () => over.abort();
}
