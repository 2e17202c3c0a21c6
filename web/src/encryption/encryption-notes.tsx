import { useEffect, useState, useSyncExternalStore, type ReactNode } from 'react';
import type { EncryptionDevice } from '../../../src/client/encryption/encryption-client.js';
import { t } from '../i18n/translate.js';
import { go } from '../navigation/route.js';
import { devices } from '../session/devices.js';
import { useLiveList } from '../session/use-live-list.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { deviceLabel } from './device-label.js';
import { dismissFailure, encryptionFailure } from './encryption-failure.js';
import { KeysDialog } from './keys-dialog.js';
import styles from './keys.module.css';
import { noteLastDevice } from './last-device.js';
import { useNewRecoveryKey } from './new-recovery-key.js';
import { onDemand } from './on-demand.js';
import { ownOverview, useEncryptionStatus } from './use-encryption.js';

const ApproveDialog = onDemand((chunk) => chunk.ApproveDialog);
const RecoveryKeyDialog = onDemand((chunk) => chunk.RecoveryKeyDialog);

/** Milliseconds between two looks at a request for approval, which expires without an event. */
const requestInterval = 60_000;

/** The notes below the list about the user's keys, and a new recovery key. Loads the library only when it is needed. */
export function EncryptionNotes() {
  const { items: [overview] = [], list } = useLiveList(ownOverview);
  const failure = useSyncExternalStore(encryptionFailure.subscribe, encryptionFailure.getSnapshot);
  const { key, isUnsaved } = useNewRecoveryKey();
  const [ignored, setIgnored] = useState<readonly unknown[]>([]);
  const [approved, setApproved] = useState<EncryptionDevice>();
  const [isUnlocking, setUnlocking] = useState(false);
  const own = overview?.devices.find(({ isCurrent }) => isCurrent);
  const others = overview?.devices.filter(({ isCurrent }) => !isCurrent) ?? [];
  const hasKeys = own?.isApproved === true;
  const request = others.find(
    ({ requestTime }) => hasKeys && requestTime !== undefined && !ignored.includes(requestTime),
  );
  const isLast = overview && hasKeys && !others.some(({ isApproved }) => isApproved);
  useEffect(() => {
    if (isLast !== undefined) noteLastDevice(isLast);
  }, [isLast]);
  useEffect(() => {
    // Otherwise, a browser that is short of space may delete the keys. It can refuse, or lack the API.
    const persist = async () => navigator.storage.persist();
    if (hasKeys) persist().catch(() => undefined);
  }, [hasKeys]);
  useEffect(() => {
    const timer = request && setInterval(() => list?.refresh(), requestInterval);
    return () => clearInterval(timer);
  }, [list, request]);
  return (
    <>
      {failure !== '' && (
        <Note text={failure} look="bad">
          <Button onClick={() => location.reload()}>{t('app.loadAgain')}</Button>
          <Button onClick={dismissFailure}>{t('common.close')}</Button>
        </Note>
      )}
      {own && !hasKeys && <ReplacedNote onOpen={() => setUnlocking(true)} />}
      {request && (
        <RequestNote
          sessionId={request.sessionId}
          onOpen={() => setApproved(request)}
          onIgnore={() => setIgnored([...ignored, request.requestTime])}
        />
      )}
      {hasKeys && isUnsaved && (
        <Note text={t('keys.unsaved')}>
          <Button onClick={() => go({ page: 'settings', part: 'encryption' })}>
            {t('keys.openSettings')}
          </Button>
        </Note>
      )}
      {approved && <ApproveDialog device={approved} onClose={() => setApproved(undefined)} />}
      {isUnlocking && <KeysDialog onClose={() => setUnlocking(false)} />}
      {key !== undefined && <RecoveryKeyDialog recoveryKey={key} />}
    </>
  );
}

/** Servers can't tell a device whose keys were replaced from one that has never had any. */
function ReplacedNote({ onOpen }: { readonly onOpen: () => void }) {
  const status = useEncryptionStatus();
  if (typeof status !== 'object' || status.state !== 'replaced') return null;
  return (
    <Note title={t('keys.replacedTitle')} text={t('keys.lockedNote')}>
      <Button onClick={onOpen}>{t('keys.review')}</Button>
    </Note>
  );
}

type RequestNoteProps = {
  readonly sessionId: string;
  readonly onOpen: () => void;
  readonly onIgnore: () => void;
};

function RequestNote({ sessionId, onOpen, onIgnore }: RequestNoteProps) {
  const session = useLiveList(devices).items?.find(({ id }) => id === sessionId);
  return (
    <Note title={t('keys.requestTitle')} text={t('keys.request', { device: isolated(deviceLabel(session)) })}>
      <Button look="main" onClick={onOpen}>
        {t('keys.review')}
      </Button>
      <Button onClick={onIgnore}>{t('keys.ignore')}</Button>
    </Note>
  );
}

type NoteProps = {
  readonly title?: string;
  readonly text: string;
  readonly look?: 'warn' | 'bad';
  /** Buttons. */
  readonly children: ReactNode;
};

function Note({ title, text, look = 'warn', children }: NoteProps) {
  return (
    <Notice look={look}>
      {title !== undefined && <p className={styles.strong}>{title}</p>}
      <p>{text}</p>
      <div className={styles.noteActions}>{children}</div>
    </Notice>
  );
}
