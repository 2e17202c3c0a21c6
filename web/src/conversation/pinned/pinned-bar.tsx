import { useEffect, useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { Message } from '../../../../src/client/types.js';
import { saidIn } from '../../model/messages/preview.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import type { OfflineView } from '../../offline-copy/use-offline-copy.js';
import { useChat, useSession } from '../../session/session-context.js';
import { PinIcon } from '../../ui/icons/icons.js';
import { ListIcon } from '../../ui/icons/message-icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { whenIdle } from '../../browser/when-idle.js';
import { t } from '../../i18n/translate.js';
import styles from './pinned-bar.module.css';
import { PinnedDialog } from './pinned-dialog.js';
import { withKnownPins } from './known-pins.js';
import { PinnedSeqs } from './pinned-seqs.js';
import { useFolds } from '../../model/messages/use-folds.js';

/** Milliseconds after which pins that could not be read are requested again. */
const retryDelay = 60_000;

type PinnedBarProps = {
  readonly conversation: ListedConversation;
  readonly offline: OfflineView;
  readonly onShow: (seq: number) => void;
};

/**
 * The pinned messages, one at a time. A click shows the message, and the next click the one before it. Without a server, it
 * opens all of them.
 */
export function PinnedBar({ conversation, offline, onShow }: PinnedBarProps) {
  const { pinned, unreadableCount } = usePinned(conversation.id, offline.pins);
  const [at, setAt] = useState(0);
  const [isOpen, setIsOpen] = useState(false);
  const { isFolded } = useFolds(conversation.group !== undefined);
  const place = at % Math.max(1, pinned.length);
  const message = pinned[place];
  if (!message && unreadableCount > 0) {
    return (
      <section className={styles.bar} aria-label={t('messages.pinnedMessages')}>
        <p className={styles.unreadable}>
          <PinIcon size={17} />
          {t('messages.pinnedUnreadable', { count: unreadableCount })}
        </p>
      </section>
    );
  }
  if (!message) return null;
  const { length } = pinned;
  return (
    <section className={styles.bar} aria-label={t('messages.pinnedMessages')}>
      <button
        type="button"
        className={styles.show}
        onClick={() => {
          if (offline.isOffline) {
            setIsOpen(true);
            return;
          }
          onShow(message.seq);
          setAt(place + 1);
        }}
      >
        <PinIcon size={17} />
        <span className={styles.about}>
          <span className={styles.title}>
            {length > 1
              ? t('messages.pinnedPlace', { place: length - place, count: length })
              : t('messages.pinnedMessage')}
          </span>
          <span className={styles.text} dir="auto">
            {!isFolded(message) && <UrgentBadge message={message} brief />}
            {isFolded(message) ? t('messages.ofBlocked') : saidIn(message)}
          </span>
        </span>
      </button>
      <IconButton label={t('messages.allPinned')} onClick={() => setIsOpen(true)}>
        <ListIcon />
      </IconButton>
      {isOpen && (
        <PinnedDialog
          conversation={conversation}
          messages={pinned}
          unreadableCount={unreadableCount}
          offline={offline}
          onShow={onShow}
          onClose={() => setIsOpen(false)}
        />
      )}
    </section>
  );
}

/** Newest message first. `copied`: those of the offline copy, which stay until a server has answered. */
function usePinned(
  conversationId: string,
  copied: readonly Message[] | undefined,
): { pinned: readonly Message[]; unreadableCount: number } {
  const { session, model } = useSession();
  const { changes } = session.client;
  const [pins, setPins] = useState<{ messages: readonly Message[]; unreadableSeqs: readonly number[] }>();
  const [fallback, setFallback] = useState(copied);
  if (copied && copied !== fallback) setFallback(copied);
  const isConnected = useChat().connection.state === 'connected';
  useEffect(() => {
    if (!isConnected) return;
    let stop = new AbortController();
    let retry: ReturnType<typeof setTimeout> | undefined;
    const seqs = new PinnedSeqs(conversationId);
    const load = () => {
      clearTimeout(retry);
      stop.abort();
      stop = new AbortController();
      const { signal } = stop;
      changes.listReadablePinned(conversationId, { signal }).then(
        ({ pinned, unreadableSeqs }) => {
          const messages = pinned.map(({ message }) => message);
          seqs.set([...messages, ...unreadableSeqs.map((seq) => ({ seq }))]);
          setPins((before) => ({
            messages: withKnownPins(messages, unreadableSeqs, before?.messages),
            unreadableSeqs,
          }));
          if (unreadableSeqs.length > 0 && !signal.aborted) retry = setTimeout(load, retryDelay);
        },
        (error: unknown) => {
          // Older servers have no pinned messages. After other errors, the next change or connection tries
          // again.
          if (!(error instanceof ClientError) && !signal.aborted) throw error;
        },
      );
    };
    // The messages come first.
    const hold = whenIdle(load);
    const unlisten = model.on((event) => {
      if (seqs.apply(event)) load();
    });
    return () => {
      hold();
      unlisten();
      clearTimeout(retry);
      stop.abort();
    };
  }, [changes, model, conversationId, isConnected]);
  if (!pins) return { pinned: fallback ?? [], unreadableCount: 0 };
  const { messages, unreadableSeqs } = pins;
  const pinned = withKnownPins(messages, unreadableSeqs, fallback);
  return {
    pinned,
    unreadableCount: unreadableSeqs.filter((seq) => !pinned.some((one) => one.seq === seq)).length,
  };
}
