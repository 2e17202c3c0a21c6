import type { Message, Thread } from '../../../../src/client/types.js';
import { BellIcon, EditIcon, MoveIcon, ThreadIcon } from '../../ui/icons/icons.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import type { Reader } from '../../model/messages/use-reader.js';
import { useSession } from '../../session/session-context.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { t } from '../../i18n/translate.js';
import { useThread } from './use-thread.js';

/** `first` stands beside replying, `more` among the rarer actions. */
export type ThreadItems = { readonly first: readonly MenuItem[]; readonly more: readonly MenuItem[] };

/** What the menu of a message offers about threads. Only groups have followers, titles and moving. */
export function useThreadItems(message: Message, reader: Reader, actions: RowActions): ThreadItems {
  const { conversationId, seq, threadSeq, senderId, title, deleted } = message;
  const { threads } = useSession().model;
  const thread = useThread(conversationId, seq);
  const isBegun = isBegunBy(message, thread);
  const isWay =
    reader.hasThreads &&
    !reader.threadSeq &&
    (isBegun || threadSeq !== undefined || (reader.writes && !deleted));
  const mayChange =
    reader.inGroup &&
    !reader.isEncrypted &&
    reader.writes &&
    !deleted &&
    (senderId === reader.accountId || reader.moderates);
  const leave = thread?.following === true;
  const open: MenuItem = {
    label: reader.writes ? t('threads.answerInThread') : t('threads.showThread'),
    icon: <ThreadIcon size={18} />,
    opens: true,
    onSelect: () => actions.openThread(seq),
  };
  const more: readonly (MenuItem | false)[] = [
    isBegun &&
      reader.inGroup &&
      !reader.isPreview &&
      !reader.threadSeq && {
        label: leave ? t('threads.leaveThread') : t('threads.followThread'),
        icon: <BellIcon size={18} />,
        onSelect: () =>
          actions.attempt(
            threads.follow({ conversationId, threadSeq: seq }, { leave }),
            t('threads.notChanged'),
          ),
      },
    mayChange &&
      (isBegun || seq === reader.threadSeq) && {
        label: title ? t('threads.askToChangeTitle') : t('threads.askForTitle'),
        icon: <EditIcon size={18} />,
        opens: true,
        onSelect: () => actions.open({ kind: 'title', message }),
      },
    mayChange &&
      !thread?.answerCount && {
        label: threadSeq ? t('threads.askToMoveAnswer') : t('threads.askToMove'),
        icon: <MoveIcon size={18} />,
        opens: true,
        onSelect: () => actions.open({ kind: 'move', messages: [message] }),
      },
  ];
  return { first: isWay ? [open] : [], more: more.filter((item) => item !== false) };
}

function isBegunBy({ title }: Message, thread: Thread | undefined): boolean {
  return title !== undefined || (thread?.answerCount ?? 0) > 0;
}
