import { useState } from 'react';
import type { EncryptionDevice } from '../../../../src/client/encryption/encryption-client.js';
import type { Session } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { devices } from '../../session/devices.js';
import { useSession } from '../../session/session-context.js';
import { useLiveList } from '../../session/use-live-list.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import rows from '../../ui/styles/settings-row.module.css';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { deviceLabel } from '../device-label.js';
import styles from '../keys.module.css';
import { useNewRecoveryKey } from '../new-recovery-key.js';
import { SettingRow } from '../setting-row.js';
import { StatusProblem } from '../status-problem.js';
import { useEncryptionStatus } from '../use-encryption.js';
import { ApproveDialog } from './approve-dialog.js';
import { deviceDetails } from './device-details.js';
import { NewKeyDialog, type NewKeyQuestion } from './new-key-dialog.js';
import { useKeyAction } from './use-key-action.js';

/** The settings of somebody who has set up encryption. */
export function KeySettings({ onUnlock }: { readonly onUnlock: () => void }) {
  const status = useEncryptionStatus();
  const { items: sessions } = useLiveList(devices);
  const { isUnsaved, isCreating, key } = useNewRecoveryKey();
  const [question, setQuestion] = useState<NewKeyQuestion>();
  const [approved, setApproved] = useState<EncryptionDevice>();
  if (typeof status !== 'object') return <StatusProblem waiting={<PaneLoading />} />;
  const isReady = status.state === 'ready';
  const listed = status.devices
    .filter((one) => one.isApproved || (isReady && one.requestTime !== undefined))
    .toSorted((a, b) => Number(b.isCurrent) - Number(a.isCurrent));
  const lacksKey = isUnsaved || (status.lacksRecoveryKey && !isCreating && key === undefined);
  const close = () => setQuestion(undefined);
  return (
    <>
      <StatusProblem />
      {isReady && lacksKey && <Notice look="warn">{t('keys.unsaved')}</Notice>}
      <ul className={rows.list}>
        {isReady ? (
          <>
            <SettingRow name={t('keys.recoveryKey')} note={t('keys.recoveryNote')}>
              <Button onClick={() => setQuestion(newRecoveryKey())}>{t('keys.newKey')}</Button>
            </SettingRow>
            <SettingRow name={t('keys.allKeys')} note={t('keys.replaceNote')}>
              <Button onClick={() => setQuestion(newKeys())}>{t('keys.replace')}</Button>
            </SettingRow>
          </>
        ) : (
          <SettingRow
            name={status.state === 'replaced' ? t('keys.replacedTitle') : t('keys.lockedTitle')}
            note={t('keys.lockedNote')}
          >
            <Button look="main" onClick={onUnlock}>
              {t('keys.unlock')}
            </Button>
          </SettingRow>
        )}
      </ul>
      {listed.length > 0 && (
        <div className={styles.ways}>
          <h3 className={styles.heading}>{t('keys.devices')}</h3>
          <ul className={rows.list} aria-label={t('keys.devices')}>
            {listed.map((device) => (
              <DeviceRow
                key={device.sessionId}
                device={device}
                session={sessions?.find(({ id }) => id === device.sessionId)}
                onApprove={() => setApproved(device)}
                onStolen={(name) => setQuestion(stolen(device.sessionId, name, isReady))}
              />
            ))}
          </ul>
        </div>
      )}
      {question && <NewKeyDialog {...question} onClose={close} onCreated={close} />}
      {approved && <ApproveDialog device={approved} onClose={() => setApproved(undefined)} />}
    </>
  );
}

type DeviceRowProps = {
  readonly device: EncryptionDevice;
  readonly session: Session | undefined;
  readonly onApprove: () => void;
  readonly onStolen: (name: string) => void;
};

function DeviceRow({ device, session, onApprove, onStolen }: DeviceRowProps) {
  const { client } = useSession().session;
  const { busy, problem, run } = useKeyAction();
  const { sessionId, isCurrent, isApproved } = device;
  const name = deviceLabel(session);
  const badge = isCurrent ? t('settings.thisBrowser') : !isApproved && t('keys.waiting');
  return (
    <SettingRow
      name={
        <>
          {name} {badge && <span className={rows.here}>{badge}</span>}
        </>
      }
      note={deviceDetails(session)}
    >
      {!isCurrent && (
        <>
          {!isApproved && (
            <Button look="main" onClick={onApprove}>
              {t('keys.approve')}
            </Button>
          )}
          <Button busy={busy} onClick={() => void run(async () => client.revokeSession(sessionId))}>
            {t('common.logOut')}
          </Button>
          {isApproved && <Button onClick={() => onStolen(isolated(name))}>{t('keys.stolen')}</Button>}
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
        </>
      )}
    </SettingRow>
  );
}

function newRecoveryKey(): NewKeyQuestion {
  return {
    title: t('keys.newKey'),
    lead: t('keys.newKeyLead'),
    points: [t('keys.oldKeyEnds'), t('keys.newKeyLimit')],
    yes: t('keys.createKey'),
    isHarmless: true,
    create: async (encryption) => encryption.replaceRecoveryKey(),
  };
}

function newKeys(): NewKeyQuestion {
  return {
    title: t('keys.replace'),
    lead: t('keys.replaceLead'),
    points: [t('keys.historyStays'), t('keys.othersApprove'), t('keys.peopleAccept')],
    yes: t('keys.replace'),
    create: async (encryption) => encryption.reset(),
  };
}

/** `isReady`: this device has the keys for earlier messages, and passes them on. */
function stolen(sessionId: string, device: string, isReady: boolean): NewKeyQuestion {
  return {
    title: t('keys.stolenTitle', { device }),
    lead: t('keys.stolenLead'),
    points: [
      isReady ? t('keys.historyStays') : t('keys.stolenLoses'),
      t('keys.othersApprove'),
      t('keys.peopleAccept'),
    ],
    yes: t('keys.stolenYes'),
    advice: t('keys.stolenAdvice'),
    create: async (encryption) => encryption.reportStolen(sessionId),
  };
}
