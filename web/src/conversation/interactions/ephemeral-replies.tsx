import { InteractionClient } from '../../../../src/client/rpc/interaction-client.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import type { Timeline } from '../../../../src/client/timeline.js';
import { sessionList } from '../../session/session-list.js';
import { MessageText } from '../formatting/message-text.js';
import { BotButtons } from './bot-buttons.js';
import styles from './interactions.module.css';

const useReplies = sessionList('ephemeralChanged', async (client) =>
  InteractionClient.of(client).listEphemeral(),
);

/** Newest first. */
export function EphemeralReplies({ timeline }: { readonly timeline: Timeline }) {
  const { session } = useSession();
  const { items = [] } = useReplies();
  const { problem, run } = useAction();
  const here = items
    .filter(
      (one) =>
        one.conversationId === timeline.target().conversationId &&
        (one.threadSeq || 0) === (timeline.threadSeq || 0),
    )
    .reverse();
  if (here.length === 0) return null;
  return (
    <div className={styles.replies} aria-live="polite">
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {here.map(({ id, conversationId, bot, text, buttons }) => (
        <div key={id}>
          <div className={styles.row}>
            <strong>{bot}</strong>
            <span className={styles.note}>{t('messages.bot.onlyYou')}</span>
            <Button
              onClick={() => void run(() => InteractionClient.of(session.client).dismissEphemeral({ id }))}
            >
              {t('calls.close')}
            </Button>
          </div>
          <MessageText text={text} />
          <BotButtons {...{ conversationId, buttons }} ephemeralId={id} />
        </div>
      ))}
    </div>
  );
}
