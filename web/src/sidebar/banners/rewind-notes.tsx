import { useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { LostMessages } from '../../../../src/client/rewind/lost-messages.js';
import { isLastDevice } from '../../encryption/last-device.js';
import { t } from '../../i18n/translate.js';
import { useApp, useSession } from '../../session/session-context.js';
import { forgetRewind } from '../../session/storage/stored-rewind.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { LostDialog } from './lost-dialog.js';
import styles from './new-device-note.module.css';

/** Milliseconds in which the page may find a new node beside the old ones. */
const supersededDelay = 3_000;

/** What a restore or a recovery of the service means for the user. */
export function RewindNotes() {
  return (
    <>
      <LostNote />
      <SupersededNote />
    </>
  );
}

function LostNote() {
  const { session } = useSession();
  const lost = useMemo(() => new LostMessages(session.client, session.sent), [session]);
  const messages = useSyncExternalStore(lost.subscribe, lost.getSnapshot);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    lost.watch(signal);
    // Another tab may have dealt with them.
    addEventListener('focus', () => void lost.check(signal).catch(() => undefined), { signal });
    return () => stop.abort();
  }, [lost]);
  const count = messages.length;
  const hasLost = count > 0;
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Phones hide the list while a conversation is open.
    if (hasLost && place.current?.offsetWidth === 0) showToast({ text: t('lost.seeList') });
  }, [hasLost]);
  if (count === 0 && isOpen) setOpen(false);
  if (count === 0) return null;
  return (
    <div className={styles.place} ref={place}>
      <Notice look="warn">
        <p className={styles.title}>{t('lost.restored')}</p>
        <p>{t('lost.count', { count })}</p>
        <div className={styles.actions}>
          <Button onClick={() => setOpen(true)}>{t('lost.review')}</Button>
        </div>
      </Notice>
      {isOpen && <LostDialog lost={lost} messages={messages} onClose={() => setOpen(false)} />}
    </div>
  );
}

function SupersededNote() {
  const app = useApp();
  const { model } = useSession();
  const { busy, run } = useAction();
  const [refusal, setRefusal] = useState<string>();
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const unsubscribe = model.subscribe(() => {
      const { connection } = model.getSnapshot();
      if (connection.state !== 'reconnecting') {
        clearTimeout(timer);
        timer = undefined;
        setRefusal(undefined);
      } else if (connection.error.reason === 'SERVER_SUPERSEDED')
        timer ??= setTimeout(() => setRefusal(connection.error.message), supersededDelay);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [model]);
  if (refusal === undefined) return null;
  return (
    <div className={styles.place}>
      <Notice look="warn">
        <p className={styles.title}>{refusal}</p>
        <p>{t('lost.wentBack')}</p>
        {isLastDevice() && <p>{t('keys.lastDevice')}</p>}
        <div className={styles.actions}>
          <Button busy={busy} onClick={() => void run(() => app.logOut().then(forgetRewind))}>
            {t('lost.useAnyway')}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
