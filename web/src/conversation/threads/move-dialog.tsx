import { useCallback, useState, type SubmitEvent } from 'react';
import { isFoundIn } from '../../../../src/client/rules/name-match.js';
import type { Message } from '../../../../src/client/types.js';
import styles from '../../ui/styles/message-dialogs.module.css';
import { writerOf } from '../../model/messages/preview.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { hasKeys } from '../../ui/input/focus.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { forNames } from '../../ui/input/typing.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { t } from '../../i18n/translate.js';
import ownStyles from './move-dialog.module.css';
import { useThreadList } from './use-thread-list.js';
import { useThreadName } from './use-thread-name.js';

type MoveDialogProps = {
  /** Of one group, oldest first. */
  readonly messages: readonly Message[];
  readonly onClose: () => void;
};

/** Where messages can go. `seq` 0: the conversation. */
type Place = { readonly seq: number; readonly name: string; readonly note: string };

/** Number of messages before the moved ones that are offered to begin a thread. */
const nearby = 30;

/** Moves messages into a thread, below an earlier message, or back into the conversation. */
export function MoveDialog({ messages, onClose }: MoveDialogProps) {
  const { threads } = useSession().session.client;
  const [query, setQuery] = useState('');
  const [chosen, setChosen] = useState<number>();
  const { busy, problem, run } = useAction();
  const { places, isLoaded, trouble, loadMore } = usePlaces(messages);
  const shown = places.filter(({ name, note }) => [name, note].some((text) => isFoundIn(text, query.trim())));
  const threadSeq =
    shown.find(({ seq }) => seq === chosen)?.seq ?? (shown.length === 1 ? shown[0]?.seq : undefined);
  const move = async (event: SubmitEvent) => {
    event.preventDefault();
    if (threadSeq === undefined) return;
    const moveAll = async () => {
      for (const { conversationId, seq } of messages) await threads.move({ conversationId, seq, threadSeq });
    };
    if (!(await run(moveAll))) return;
    onClose();
    showToast({ text: t('threads.moved', { count: messages.length }) });
  };
  return (
    <Dialog
      title={t('threads.moveMessages', { count: messages.length })}
      description={t('threads.moveHint')}
      onClose={onClose}
    >
      <form className={ownStyles.form} onSubmit={(event) => void move(event)}>
        <input
          type="search"
          className={styles.find}
          aria-label={t('threads.findThread')}
          placeholder={t('threads.findThread')}
          {...forNames}
          autoFocus={hasKeys()}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        <div className={styles.places} role="radiogroup" aria-label={t('threads.whereTo')}>
          {shown.map(({ seq, name, note }) => (
            <label key={seq} className={styles.place}>
              <span className={ownStyles.text}>
                <bdi className={ownStyles.name}>{name}</bdi> <bdi className={ownStyles.note}>{note}</bdi>
              </span>
              <input
                type="radio"
                name="place"
                className={styles.check}
                checked={seq === threadSeq}
                onChange={() => setChosen(seq)}
              />
            </label>
          ))}
        </div>
        {isLoaded && shown.length === 0 && <p className={ownStyles.note}>{t('threads.nowhere')}</p>}
        {loadMore && <Button onClick={loadMore}>{t('threads.more')}</Button>}
        {(problem || trouble) !== '' && <Notice look="bad">{problem || trouble}</Notice>}
        <div className={styles.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={threadSeq === undefined}>
            {t('threads.move')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

/** The conversation, then threads by their last answer, then the messages just before. A root is older than its answers. */
function usePlaces([first]: readonly Message[]) {
  const { conversationId = '', seq: beforeSeq = 0, threadSeq: from } = first ?? {};
  const { session, saved } = useSession();
  const people = usePeople();
  const nameOf = useThreadName();
  const { threads, loaded, hasMore, list } = useThreadList({ conversationId });
  const { value: earlier, problem } = useLoaded(
    useCallback(
      async (signal) => {
        const request = { target: { conversationId }, beforeSeq, pageSize: nearby, threads: true };
        return session.client.listMessages(request, { signal });
      },
      [session, conversationId, beforeSeq],
    ),
  );
  const all = new Map<number, Place>();
  if (from) all.set(0, { seq: 0, name: t('threads.conversation'), note: t('threads.outOfThread') });
  for (const { thread, root } of threads)
    all.set(thread.seq, {
      seq: thread.seq,
      name: nameOf(root),
      note: t('threads.answers', { count: thread.answerCount }),
    });
  for (const message of earlier?.items ?? []) {
    const { seq, event, deleted, threadSeq } = message;
    if (all.has(seq) || event || deleted || threadSeq) continue;
    all.set(seq, {
      seq,
      name: nameOf(message),
      note: writerOf(message, saved.accountId, true, people.nameOf) ?? '',
    });
  }
  return {
    places: [...all.values()].filter(({ seq }) => seq < beforeSeq && seq !== from),
    isLoaded: loaded && earlier !== undefined,
    trouble: problem,
    loadMore: hasMore ? () => void list?.loadMore() : undefined,
  };
}
