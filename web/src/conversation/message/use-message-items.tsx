import { PersonalClient } from '../../../../src/client/rpc/personal-client.js';
import { plainReactions, pollIn } from '../../../../src/client/rules/poll-changes.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted, isUnreadable } from '../../../../src/model/content/encryption.js';
import { soleKind } from '../../../../src/model/content/sole-kind.js';
import { t } from '../../i18n/translate.js';
import { useIncidentItems } from '../../incidents/use-incident-items.js';
import { markUnread } from '../../model/conversations/mark-unread.js';
import { isEditable } from '../../model/messages/compose-target.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import type { Reader } from '../../model/messages/use-reader.js';
import { formatRoute, go } from '../../navigation/route.js';
import { linkOrigin } from '../../session/service-addresses.js';
import { useSession } from '../../session/session-context.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { showToast } from '../../ui/feedback/toast.js';
import {
  AlertIcon,
  BookmarkIcon,
  ClockIcon,
  CopyIcon,
  EditIcon,
  EyeIcon,
  FileIcon,
  ForwardIcon,
  LinkIcon,
  PersonIcon,
  PinIcon,
  PlusIcon,
  PollIcon,
  ReplyIcon,
  SelectIcon,
  SmileIcon,
  TrashIcon,
  UnreadIcon,
} from '../../ui/icons/icons.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { StickerCollection } from '../stickers/sticker-collection.js';
import { useThreadItems } from '../threads/thread-items.js';

/** The actions that the user has on a message, by where they are offered. */
export type MessageItems = {
  /** In the bar of the message under the pointer. */
  readonly quick: readonly MenuItem[];
  /** On the menu's first page. */
  readonly common: readonly MenuItem[];
  /** On its second page. */
  readonly rare: readonly MenuItem[];
};

/** False if the action is not available. */
type Offer = MenuItem | false;

export function useMessageItems(message: Message, reader: Reader, actions: RowActions): MessageItems {
  const open = useSession();
  const ofThread = useThreadItems(message, reader, actions);
  const ofIncident = useIncidentItems(message);
  const { conversationId, seq, text, pinned = false, deleted, files, senderId, sender: username } = message;
  const own = senderId === reader.accountId;
  const isMember = !reader.isPreview;
  const poll = pollIn(message);
  const isSticker = soleKind(message)?.type === 'sticker';
  const show = (
    kind:
      | 'files'
      | 'editPoll'
      | 'closePoll'
      | 'remind'
      | 'reactions'
      | 'readers'
      | 'versions'
      | 'report'
      | 'delete',
  ) => ({
    opens: true,
    onSelect: () => actions.open({ kind, message }),
  });

  const writeTo: Offer = isMember &&
    reader.inGroup &&
    !own &&
    !message.senderDeleted && {
      label: t('messages.writeTo', { name: reader.nameOf({ accountId: senderId, username }) }),
      icon: <PersonIcon size={18} />,
      onSelect: () => go({ page: 'with', username }),
    };
  const select: Offer = isMember &&
    !reader.isListed && {
      label: t('messages.select'),
      icon: <SelectIcon size={18} />,
      onSelect: () => actions.select(seq),
    };
  const deleteForMe: Offer = isMember && {
    label: t('messages.deleteForMe'),
    icon: <TrashIcon size={18} />,
    danger: true,
    onSelect: () => actions.remove(message, false),
  };
  if (deleted) {
    const common = offered([...ofThread.first, ...ofThread.more, writeTo, select, deleteForMe]);
    return { quick: [], common, rare: [] };
  }

  const quote: Offer = reader.writes &&
    !reader.topics &&
    !isUnreadable(message.encryption) && {
      label: t('messages.quoteReply'),
      icon: <ReplyIcon size={18} />,
      opens: true,
      onSelect: () => actions.reply(message),
    };
  const edit: Offer = reader.writes &&
    !isSticker &&
    message.content?.type !== 'call' &&
    isEditable(message, reader.accountId, serverClock.time()) && {
      label: t('messages.edit'),
      icon: <EditIcon size={18} />,
      opens: true,
      onSelect: () => (poll ? actions.open({ kind: 'editPoll', message }) : actions.rewrite(message)),
    };
  const save: Offer = isMember && {
    label: t('messages.save'),
    icon: <BookmarkIcon size={18} />,
    onSelect: () => {
      const saved = PersonalClient.of(open.session.client).saveMessage({ conversationId, seq });
      actions.attempt(
        saved.then(() => showToast({ text: t('messages.saved'), leadsTo: 'saved' })),
        t('messages.notSaved'),
      );
    },
  };
  const collect = async () => {
    const isNew = await StickerCollection.of(open).add(message);
    showToast({ text: isNew ? t('messages.stickers.added') : t('messages.stickers.addedBefore') });
  };
  const ofContent: readonly Offer[] = [
    isSticker &&
      isMember && {
        label: t('messages.stickers.add'),
        icon: <PlusIcon size={18} />,
        onSelect: () => actions.attempt(collect(), t('messages.stickers.notAdded')),
      },
    files !== undefined &&
      !isSticker && {
        label: files.length > 1 ? t('messages.openFiles') : t('messages.openFile'),
        icon: <FileIcon size={18} />,
        ...show('files'),
      },
    poll?.closed === false &&
      reader.reacts &&
      (own || reader.moderates) && {
        label: t('messages.poll.askToClose'),
        icon: <PollIcon size={18} />,
        ...show('closePoll'),
      },
  ];
  const unread: Offer = isMember &&
    !reader.isListed &&
    !reader.threadSeq && {
      label: t('unread.fromHere'),
      icon: <UnreadIcon size={18} />,
      onSelect: () => actions.attempt(markUnread(open, conversationId, true, seq), t('unread.notMarked')),
    };
  const route = formatRoute({ page: 'conversation', id: conversationId, thread: message.threadSeq, at: seq });
  const common = offered([
    ...ofThread.first,
    quote,
    edit,
    ...ofContent,
    isMember && ofIncident.declare,
    ofIncident.timeline,
    ofIncident.followUp,
    save,
    isMember && { label: t('reminders.ask'), icon: <ClockIcon size={18} />, ...show('remind') },
    !own && unread,
    !message.withoutText &&
      !isUnreadable(message.encryption) && {
        label: t('messages.copyText'),
        icon: <CopyIcon size={18} />,
        onSelect: () => void copyText(text),
      },
    {
      label: t('messages.copyLink'),
      icon: <LinkIcon size={18} />,
      onSelect: () => void copyText(linkOrigin() + location.pathname + route),
    },
    own &&
      isMember &&
      (!reader.readOnly || reader.moderates) && {
        label: t('common.deleteForEveryone'),
        icon: <TrashIcon size={18} />,
        danger: true,
        onSelect: () => actions.remove(message, true),
      },
  ]);
  const rare = inGroups(
    [
      isMember &&
        !isEncrypted(conversationId) && {
          label: t('messages.askToForward'),
          icon: <ForwardIcon size={18} />,
          opens: true,
          onSelect: () => actions.open({ kind: 'forward', messages: [message] }),
        },
      reader.pins && {
        label: pinned ? t('messages.unpin') : t('messages.pin'),
        icon: <PinIcon size={18} />,
        onSelect: () => actions.pin(message),
      },
      own && unread,
      writeTo,
      select,
    ],
    ofThread.more,
    [
      plainReactions(message).length > 0 && {
        label: t('messages.whoReacted'),
        icon: <SmileIcon size={18} />,
        ...show('reactions'),
      },
      reader.seesReaders && { label: t('messages.whoRead'), icon: <EyeIcon size={18} />, ...show('readers') },
      message.editTime !== undefined &&
        !isUnreadable(message.encryption) && {
          label: t('messages.versions'),
          icon: <ClockIcon size={18} />,
          ...show('versions'),
        },
    ],
    [
      isMember &&
        !own && {
          label: t('messages.askToReport'),
          icon: <AlertIcon size={18} />,
          danger: true,
          ...show('report'),
        },
      deleteForMe,
      !own &&
        reader.moderates && {
          label: t('messages.askToDelete'),
          icon: <TrashIcon size={18} />,
          danger: true,
          ...show('delete'),
        },
    ],
  );
  return { quick: offered([...ofThread.first, quote, edit, ofIncident.timeline, save]), common, rare };
}

function offered(offers: readonly Offer[]): readonly MenuItem[] {
  return offers.filter((offer) => offer !== false);
}

function inGroups(...groups: readonly (readonly Offer[])[]): readonly MenuItem[] {
  return groups.flatMap((group) => offered(group).map((item, at) => ({ ...item, beginsGroup: at === 0 })));
}
