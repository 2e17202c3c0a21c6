import { useContext, useId, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { affects } from '../../../../src/client/outbox/outbox-change.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { t } from '../../i18n/translate.js';
import type { Poll, PollOption } from '../../../../src/model/content/content.js';
import styles from './poll-view.module.css';
import { useSession } from '../../session/session-context.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useChanges } from '../../model/messages/use-changes.js';
import { PreviewContext } from '../../model/messages/preview-context.js';

const VotersDialog = lazy(async () => (await import('./voters-dialog.js')).VotersDialog);

type PollViewProps = {
  readonly poll: Poll;
  /** Undefined: the poll is not stored, and takes no votes. */
  readonly message: Message | undefined;
  /** Formats the question or an option. */
  readonly show: (line: string) => ReactNode;
};

/** A poll: its options to tick, each with its share of the votes. */
export function PollView({ poll, message, show }: PollViewProps) {
  const { question, options, single, closed } = poll;
  const id = useId();
  const { waits, toggle } = useVotes(closed ? undefined : message);
  const [showsVoters, setShowsVoters] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const close = () => {
    setShowsVoters(false);
    // The dialog keeps the focus until it is gone.
    requestAnimationFrame(() => opener.current?.focus({ preventScroll: true }));
  };
  const total = options.reduce((sum, { votes }) => sum + votes, 0);
  const leading = Math.max(1, ...options.map(({ votes }) => votes));
  // With several answers, the votes don't tell how many people have voted, so the leading option fills its bar.
  const full = single ? total : leading;
  const kind = single ? t('messages.poll.singleKind') : t('messages.poll.kind');
  return (
    <div
      className={styles.poll}
      role="group"
      aria-labelledby={id}
      aria-describedby={`${id}-kind`}
      data-closed={closed || undefined}
      data-tool
    >
      <div id={id} className={styles.question} dir="auto">
        {show(question)}
      </div>
      <p id={`${id}-kind`} className={styles.kind} dir="auto">
        {closed ? t('messages.poll.closedKind') : kind}
        <span role="status">{waits && ` · ${t('conversation.waiting')}`}</span>
      </p>
      {options.map(({ id: optionId, text, votes: count, own }, at) => (
        // On phones, a tap on the message would open its menu.
        <label
          key={optionId || -at}
          data-leading={count === leading || undefined}
          className={styles.option}
          onClick={(event) => event.stopPropagation()}
        >
          {single ? (
            <input
              type="radio"
              name={id}
              checked={own}
              disabled={!toggle || optionId === 0}
              readOnly
              // A chosen circle reports no change, and Space does not click it, but both take the vote back.
              onClick={() => toggle?.({ id: optionId, own })}
              onKeyUp={(event) => {
                if (event.key !== ' ' || !own) return;
                event.preventDefault();
                toggle?.({ id: optionId, own });
              }}
            />
          ) : (
            <input
              type="checkbox"
              checked={own}
              disabled={!toggle || optionId === 0}
              onChange={() => toggle?.({ id: optionId, own })}
            />
          )}
          <bdi>{show(text)}</bdi>
          <span className={styles.count} aria-hidden="true">
            {message && count}
          </span>
          {message && <span className="hidden-but-read">{t('messages.poll.votes', { count })}</span>}
          <span className={styles.bar}>
            <span style={{ width: `${total === 0 ? 0 : (100 * count) / full}%` }} />
          </span>
        </label>
      ))}
      {total === 0 ? (
        <p className={styles.total} dir="auto">
          {message && t('messages.poll.noVotes')}
        </p>
      ) : (
        <button
          type="button"
          className={styles.total}
          dir="auto"
          aria-haspopup="dialog"
          ref={opener}
          onClick={() => setShowsVoters(true)}
        >
          {t('messages.poll.votes', { count: total })} · {t('messages.poll.whoVoted')}
        </button>
      )}
      {showsVoters && message && (
        <LazyBoundary>
          <VotersDialog message={message} poll={poll} onClose={close} />
        </LazyBoundary>
      )}
    </div>
  );
}

type Votes = {
  /** Whether a vote of the user waits for a server. */
  readonly waits: boolean;
  /** Gives the user's vote or takes it back. Undefined where nobody can vote. */
  readonly toggle: ((option: Pick<PollOption, 'id' | 'own'>) => void) | undefined;
};

/** The votes of a poll. The user's own are shown at once. */
function useVotes(message: Message | undefined): Votes {
  const { session, model } = useSession();
  const { conversationId = '', seq = 0 } = message ?? {};
  const waits = useChanges().delayed.some(
    ({ change }) => change.kind === 'vote' && affects(change, { conversationId, seq }),
  );
  const isClosed = useSyncExternalStore(model.subscribe, () => {
    const listed = model.getSnapshot().conversations.find(({ id }) => id === conversationId);
    return listed?.group?.readOnly ?? listed?.closed;
  });
  const isPreview = useContext(PreviewContext);
  if (!message || isClosed || isPreview) return { waits, toggle: undefined };
  const toggle: Votes['toggle'] = ({ id: optionId, own: remove }) => {
    session.outbox
      .change({ kind: 'vote', conversationId, seq, optionId, remove })
      .catch(() => showToast({ text: t('messages.poll.notSaved') }));
  };
  return { waits, toggle };
}
