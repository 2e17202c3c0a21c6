// The screen behind the banner, for someone who has just woken up. While it is open, a page keeps its place, even after
// it has ended, and new pages are added at the end. Only a page's new text can move buttons, which then pause.
import { Dialog } from 'radix-ui';
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { urgentOf } from '../../model/messages/use-urgent.js';
import { useBackToClose } from '../../navigation/history.js';
import { useLeaving } from '../../navigation/use-leaving.js';
import { useChat, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { AlertIcon, CheckIcon, CloseIcon } from '../../ui/icons/icons.js';
import { useReturnFocus } from '../../ui/input/use-return-focus.js';
import { watchClock } from '../../ui/time/watch-clock.js';
import { countText, usePageWording } from './page-wording.js';
import { PagedRow } from './paged-row.js';
import styles from './paged-screen.module.css';
import { PendingList, type PendingItem } from './pending-list.js';
import { useAnswers, type Answer } from './use-answers.js';
import { useSeen } from './use-seen.js';
import { useSettled } from './use-settled.js';

type ScreenProps = { readonly onClose: () => void };

export function PagedScreen({ isOpen, onClose }: ScreenProps & { readonly isOpen: boolean }) {
  return isOpen && <OpenScreen onClose={onClose} />;
}

function OpenScreen({ onClose }: ScreenProps) {
  const list = PendingList.of(useSession());
  const pending = useSyncExternalStore(list.subscribe, list.getSnapshot);
  const isOffline = useChat().connection.state === 'reconnecting';
  const rows = useRows(pending);
  const now = useNow();
  const { answers, acknowledge, snooze } = useAnswers();
  const [opening] = useState(() => rows.length);
  const [seen, setSeen] = useState<ReadonlySet<string>>(new Set());
  const see = (id: string) => setSeen((all) => new Set(all).add(id));
  const [screen, setScreen] = useState<HTMLElement | null>(null);
  // A menu can cover buttons, which a second tap would then hit.
  const [snoozes, setSnoozes] = useState(0);
  const isSettled = useSettled(snoozes);
  const { rowsRef, isStill } = useStillRows();
  const returnFocus = useReturnFocus();
  useLeaving(onClose);
  useBackToClose(true, onClose);

  const count = (state: string) => pending.filter(({ id }) => answers.get(id)?.state === state).length;
  const batch = pending.filter(({ id }) => seen.has(id) && answers.get(id)?.state !== 'sending');
  const unseen = isSettled ? pending.filter(({ id }) => !seen.has(id)).length : 0;
  const failed = count('failed');
  const status = [
    failed > 0 && t('paged.failed', { count: failed }),
    unseen > 0 && t('paged.unseen', { count: unseen }),
    failed === 0 && isOffline && pending.length > 0 && t('paged.offline'),
  ].filter(Boolean);
  const isOver = pending.length === 0;
  const offersAll = !isOver && rows.length > 1;
  const offersNext = offersAll && unseen > 0 && batch.length === 0 && count('sending') === 0;
  const showNext = () => {
    const next = rows.findIndex(({ id }) => !seen.has(id) && pending.some((one) => one.id === id));
    screen?.querySelectorAll(`.${styles.row}`)[next]?.scrollIntoView();
  };
  // The last button changes its meaning.
  const isFooterSettled = useSettled(`${offersAll} ${offersNext}`) && isSettled;
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <div className={styles.place}>
          <Dialog.Content
            ref={setScreen}
            className={styles.screen}
            aria-describedby={undefined}
            onCloseAutoFocus={returnFocus}
            // The second click of a double click on the banner lands beside the screen.
            onPointerDownOutside={(event) => !isSettled && event.preventDefault()}
          >
            <div className={styles.head} data-over={isOver ? '' : undefined}>
              <Dialog.Title>{isOver ? t('paged.none') : countText(pending)}</Dialog.Title>
              <Dialog.Close asChild>
                <IconButton label={t('common.close')}>
                  <CloseIcon />
                </IconButton>
              </Dialog.Close>
            </div>
            <div className={styles.body}>
              {opening > 1 && (
                <ol className={styles.titles}>
                  {rows.slice(0, opening).map((row) => (
                    <TitleLine
                      key={row.id}
                      page={row}
                      state={!pending.some(({ id }) => id === row.id) ? 'ended' : answers.get(row.id)?.state}
                      onSeen={() => see(row.id)}
                    />
                  ))}
                </ol>
              )}
              <ul ref={rowsRef} className={styles.rows}>
                {rows.map((row) => {
                  const page = pending.find(({ id }) => id === row.id);
                  return (
                    <PagedRow
                      key={row.id}
                      now={now}
                      isOffline={isOffline}
                      screen={screen}
                      message={row.message}
                      version={page && (urgentOf(page.message)?.version ?? 0)}
                      isLocked={!isSettled || !isStill}
                      answer={answers.get(row.id)}
                      onSeen={() => see(row.id)}
                      onAcknowledge={() => page && void acknowledge(page)}
                      onSnooze={(seconds) => {
                        setSnoozes(snoozes + 1);
                        if (page) void snooze(page, seconds);
                      }}
                      onLeave={onClose}
                    />
                  );
                })}
              </ul>
            </div>
            <div className={styles.foot}>
              <p role="status" className={styles.status} data-failed={failed > 0 ? '' : undefined}>
                {status.join(' ') || (isOver ? '' : t('paged.hint'))}
              </p>
              {offersNext ? (
                <Button disabled={!isFooterSettled} onClick={showNext}>
                  {t('paged.showNext')}
                </Button>
              ) : !offersAll ? (
                <Button disabled={!isFooterSettled} onClick={onClose}>
                  {isOver ? t('common.done') : t('forms.notNow')}
                </Button>
              ) : (
                <Button
                  look="main"
                  busy={batch.length === 0 && count('sending') > 0}
                  disabled={!isFooterSettled || batch.length === 0}
                  onClick={() => batch.forEach((page) => void acknowledge(page))}
                >
                  {unseen > 0
                    ? t('paged.acknowledgeSome', { count: batch.length, total: String(pending.length) })
                    : t('paged.acknowledgeAll')}
                </Button>
              )}
            </div>
          </Dialog.Content>
        </div>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

type TitleLineProps = {
  readonly page: PendingItem;
  readonly state: Answer['state'] | 'ended' | undefined;
  readonly onSeen: () => void;
};

/** The screen opens with one line for each page, because a phone has room for only one whole page. */
function TitleLine({ page, state, onSeen }: TitleLineProps) {
  const line = useRef<HTMLLIElement>(null);
  useSeen(line, 0, onSeen);
  return (
    <li ref={line} data-state={state}>
      {state === 'ended' ? <CheckIcon size={16} /> : <AlertIcon size={16} />}
      <bdi>{usePageWording(page.message).title}</bdi>
      {state === 'failed' && <strong>{t('urgent.state.open')}</strong>}
    </li>
  );
}

/** Every page that has waited since the screen opened, with the last text that it had while it waited. */
function useRows(pending: readonly PendingItem[]): readonly PendingItem[] {
  const [rows, setRows] = useState(pending);
  const next = new Map(rows.map((row) => [row.id, row]));
  // Further alerts can join a page, and the key of an encrypted message can arrive late.
  const changed = pending.filter(({ id, message }) => {
    const shown = next.get(id)?.message;
    return !next.has(id) || shown?.text !== message?.text || shown?.encryption !== message?.encryption;
  });
  for (const page of changed) next.set(page.id, page);
  if (changed.length > 0) setRows([...next.values()]);
  return rows;
}

/** `isStill` is false for a moment after the rows' height has changed. */
function useStillRows() {
  const [height, setHeight] = useState(0);
  const rowsRef = useCallback((rows: HTMLUListElement) => {
    const observer = new ResizeObserver(() => setHeight(rows.offsetHeight));
    observer.observe(rows);
    return () => observer.disconnect();
  }, []);
  return { rowsRef, isStill: useSettled(height) };
}

function useNow(): Time {
  const [now, setNow] = useState(() => serverClock.time());
  useEffect(
    () =>
      watchClock(
        () => Date.now() + 15_000,
        () => setNow(serverClock.time()),
      ),
    [],
  );
  return now;
}
