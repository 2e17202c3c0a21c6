import { useEffect, useMemo, useState } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { isRetried } from '../../../../src/client/state/live-list.js';
import type { Message } from '../../../../src/client/types.js';
import { saidIn } from '../../model/messages/preview.js';
import { usePeople } from '../../session/session-context.js';
import { UrgentBadge } from '../../model/messages/urgent-badge.js';
import type { OfflineView } from '../../offline-copy/use-offline-copy.js';
import { useLiveList, type ListSource } from '../../session/use-live-list.js';
import { ListIcon, PinIcon } from '../../ui/icons/icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { whenIdle } from '../../browser/when-idle.js';
import { t } from '../../i18n/translate.js';
import styles from './pinned-bar.module.css';
import { PinnedDialog } from './pinned-dialog.js';
import { withKnownPins } from './known-pins.js';
import { PinnedSeqs } from './pinned-seqs.js';
import { useFolds } from '../../model/messages/use-folds.js';
import type { RowActions } from '../../model/messages/row-actions.js';

/** Milliseconds after which pins that could not be read are requested again. */
const retryDelay = 60_000;

type Pins = { readonly messages: readonly Message[]; readonly unreadableSeqs: readonly number[] };

type PinnedBarProps = {
  readonly conversation: ListedConversation;
  readonly offline: OfflineView;
  readonly actions: RowActions;
};

/**
 * The pinned messages, one at a time. A click shows the message, and the next click the one before it. Without a server, it
 * opens all of them.
 */
export function PinnedBar({ conversation, offline, actions }: PinnedBarProps) {
  const { pinned, unreadableCount, hasFailed } = usePinned(conversation.id, offline.pins);
  const [at, setAt] = useState(0);
  const [isOpen, setIsOpen] = useState(false);
  const { isFolded } = useFolds(conversation.group !== undefined);
  const place = at % Math.max(1, pinned.length);
  const message = pinned[place];
  const dialog = isOpen && (
    <PinnedDialog
      conversation={conversation}
      unreadableCount={unreadableCount}
      hasFailed={hasFailed}
      offline={offline}
      actions={actions}
      messages={pinned}
      onClose={() => setIsOpen(false)}
    />
  );
  if (!message && (hasFailed || unreadableCount > 0)) {
    return (
      <section className={styles.bar} aria-label={t('messages.pinnedMessages')}>
        <p className={styles.unreadable}>
          <PinIcon size={17} />
          {hasFailed
            ? t('messages.pinnedFailed')
            : t('messages.pinnedUnreadable', { count: unreadableCount })}
        </p>
      </section>
    );
  }
  if (!message) return dialog;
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
          actions.goTo(message.seq);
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
            {isFolded(message) ? t('messages.ofBlocked') : <Said message={message} />}
          </span>
        </span>
      </button>
      <IconButton label={t('messages.allPinned')} onClick={() => setIsOpen(true)}>
        <ListIcon />
      </IconButton>
      {dialog}
    </section>
  );
}

/** Newest message first. `copied`: those of the offline copy, which stay until a server has answered. */
function usePinned(
  conversationId: string,
  copied: readonly Message[] | undefined,
): { pinned: readonly Message[]; unreadableCount: number; hasFailed: boolean } {
  const source = useMemo(() => pinsOf(conversationId), [conversationId]);
  const { items: [pins] = [], error, list } = useLiveList(source);
  const [fallback, setFallback] = useState(copied);
  if (copied && copied !== fallback) setFallback(copied);
  useEffect(() => {
    if (!pins?.unreadableSeqs.length) return undefined;
    const retry = setTimeout(() => list?.refresh(), retryDelay);
    return () => clearTimeout(retry);
  }, [list, pins]);
  const hasFailed = error !== undefined && isRetried(error);
  if (!pins) return { pinned: fallback ?? [], unreadableCount: 0, hasFailed };
  const { messages, unreadableSeqs } = pins;
  const pinned = withKnownPins(messages, unreadableSeqs, fallback);
  return {
    pinned,
    unreadableCount: unreadableSeqs.filter((seq) => !pinned.some((one) => one.seq === seq)).length,
    hasFailed,
  };
}

function pinsOf(conversationId: string): ListSource<Pins> {
  const seqs = new PinnedSeqs(conversationId);
  let known: readonly Message[] | undefined;
  return {
    load: async ({ changes }, signal) => {
      // The messages come first.
      if (!known) await new Promise<void>((resolve) => void whenIdle(resolve));
      const { pinned, unreadableSeqs } = await changes.listReadablePinned(conversationId, { signal });
      const messages = pinned.map(({ message }) => message);
      seqs.set([...messages, ...unreadableSeqs.map((seq) => ({ seq }))]);
      known = withKnownPins(messages, unreadableSeqs, known);
      return [{ messages: known, unreadableSeqs }];
    },
    changed: (event) => seqs.apply(event),
  };
}

function Said({ message }: { readonly message: Message }) {
  return saidIn(message, usePeople().nameOf);
}
