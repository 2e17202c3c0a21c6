import { InteractionClient, type EphemeralReply } from '../../../../src/client/rpc/interaction-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { CloseIcon } from '../../ui/icons/icons.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import { MessageText } from '../formatting/message-text.js';
import { BotButtons } from './bot-buttons.js';
import styles from './interactions.module.css';

const replies: ListSource<EphemeralReply> = {
  load: async (client) => InteractionClient.of(client).listEphemeral(),
  changed: 'ephemeralChanged',
  isShared: true,
};

/** Newest first. */
export function EphemeralReplies({
  conversationId,
  threadSeq,
}: Pick<EphemeralReply, 'conversationId' | 'threadSeq'>) {
  const { session } = useSession();
  const { items = [] } = useLiveList(replies);
  const { problem, run } = useAction();
  const here = items
    .filter((one) => one.conversationId === conversationId && one.threadSeq === threadSeq)
    .reverse();
  // Screen readers only announce changes of a region that was there before.
  return (
    <div className={styles.replies} aria-live="polite">
      {here.length > 0 && problem !== '' && <Notice look="bad">{problem}</Notice>}
      {here.map(({ id, bot, text, buttons }) => (
        <div key={id} className={styles.reply} role="group" aria-label={t('messages.bot.onlyYou')}>
          <div className={styles.head}>
            <strong dir="auto">{bot}</strong>
            <span className={styles.note}>{t('messages.bot.onlyYou')}</span>
            <IconButton
              label={t('calls.close')}
              onClick={() => void run(() => InteractionClient.of(session.client).dismissEphemeral({ id }))}
            >
              <CloseIcon size={16} />
            </IconButton>
          </div>
          <MessageText text={text} isPlain />
          {buttons.length > 0 && (
            <BotButtons conversationId={conversationId} buttons={buttons} ephemeralId={id} />
          )}
        </div>
      ))}
    </div>
  );
}
