import { useCallback, useState } from 'react';
import type { Message } from '../../../../src/client/types.js';
import type { Poll } from '../../../../src/model/content/content.js';
import { t } from '../../i18n/translate.js';
import { oneLine } from '../../model/messages/preview.js';
import { useSession } from '../../session/session-context.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { classes } from '../../ui/styles/classes.js';
import styles from '../../ui/styles/message-dialogs.module.css';
import { PeopleList, maxNames } from '../reactions/people-list.js';

type VotersDialogProps = { readonly message: Message; readonly poll: Poll; readonly onClose: () => void };

/** Lists the people who have voted, by option. */
export function VotersDialog({ message: { conversationId, seq }, poll, onClose }: VotersDialogProps) {
  const { changes } = useSession().session.client;
  const options = poll.options.filter(({ votes }) => votes > 0);
  const [wanted, setWanted] = useState(options[0]?.id);
  const chosen = options.find(({ id }) => id === wanted) ?? options[0];
  const optionId = chosen?.id ?? 0;
  const load = useCallback(
    (signal: AbortSignal) =>
      changes.listVoters({ conversationId, seq, optionId, pageSize: maxNames }, { signal }),
    [changes, conversationId, seq, optionId],
  );
  return (
    <Dialog title={t('messages.poll.whoVoted')} onClose={onClose}>
      <div className={styles.kinds} role="group" aria-label={oneLine(poll.question)}>
        {options.map(({ id, text, votes: count }) => (
          <button
            key={id}
            type="button"
            className={classes(styles.kind, id === optionId && styles.chosen)}
            aria-pressed={id === optionId}
            onClick={() => setWanted(id)}
          >
            <span className={styles.option}>
              <bdi>{oneLine(text)}</bdi>{' '}
              <span className={styles.votes}>{t('messages.poll.votes', { count })}</span>
            </span>
          </button>
        ))}
      </div>
      {chosen ? (
        <PeopleList key={chosen.votes} label={oneLine(chosen.text)} load={load} />
      ) : (
        <p>{t('messages.poll.noVotes')}</p>
      )}
    </Dialog>
  );
}
