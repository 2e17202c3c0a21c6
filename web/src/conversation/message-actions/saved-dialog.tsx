import { allPages } from '../../../../src/client/rpc/all-pages.js';
import { PersonalClient } from '../../../../src/client/rpc/personal-client.js';
import type { SavedMessage } from '../../../../src/client/types.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import type { ListSource } from '../../session/use-live-list.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { CloseIcon } from '../../ui/icons/icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { formatRoute } from '../../navigation/route.js';
import { briefTime, exactTime } from '../../ui/time/times.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';
import styles from './saved-dialog.module.css';

const savedList: ListSource<SavedMessage> = {
  load: async (client, signal) => allPages((page) => PersonalClient.of(client).listSaved(page, { signal })),
  changed: 'savedChanged',
};

/** The user's saved messages from all conversations. A click shows the message in its conversation. */
export function SavedDialog({ onClose }: { readonly onClose: () => void }) {
  const { client } = useSession().session;
  const { busy, problem, run } = useAction();
  const { items: shown, problem: unloaded } = useLiveList(savedList);
  const trouble = problem || unloaded;
  return (
    <Dialog title={t('menus.savedMessages')} onClose={onClose}>
      {trouble !== '' && <Notice look="bad">{trouble}</Notice>}
      {shown?.length === 0 && <p>{t('menus.nothingSaved')}</p>}
      <ul className={styles.list} aria-busy={!shown && trouble === ''}>
        {shown?.map((saved) => (
          <li key={`${saved.conversationId} ${saved.seq}`} className={styles.item}>
            <MessagePlace saved={saved} onClose={onClose} />
            <IconButton
              label={t('menus.remove')}
              disabled={busy}
              onClick={() =>
                void run(() => PersonalClient.of(client).saveMessage({ ...placeOf(saved), remove: true }))
              }
            >
              <CloseIcon size={16} />
            </IconButton>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

type MessagePlaceProps = {
  readonly saved: Omit<SavedMessage, 'saveTime'>;
  readonly heading?: string;
  readonly onClose: () => void;
};

export function MessagePlace({ saved, heading, onClose }: MessagePlaceProps) {
  const { model, saved: me } = useSession();
  const people = usePeople();
  const { conversationId, seq, message } = saved;
  if (!message) return <p className={styles.gone}>{t('menus.gone')}</p>;
  const { senderId, sender: username, senderDeleted, deleted, text, createTime } = message;
  const named = senderDeleted ? t('common.deletedAccount') : people.nameOf({ accountId: senderId, username });
  const who = senderId === me.accountId ? t('common.you') : named;
  const conversation = model.getSnapshot().conversations.find(({ id }) => id === conversationId);
  const title = conversation && (conversation.group ? conversation.title : people.nameOf(conversation.title));
  return (
    <a
      className={styles.place}
      href={formatRoute({ page: 'conversation', id: conversationId, at: seq })}
      onClick={onClose}
    >
      {heading !== undefined && <strong>{heading}</strong>}
      <span className={styles.about} title={exactTime(createTime)}>
        {title && title !== who ? t('menus.whoIn', { who, title }) : who}, {briefTime(createTime, Date.now())}
      </span>
      <span className={deleted ? styles.gone : styles.text} dir="auto">
        <UrgentBadge message={message} />
        {deleted ? t('menus.deleted') : text}
      </span>
    </a>
  );
}

function placeOf({ conversationId, seq }: SavedMessage) {
  return { conversationId, seq };
}
