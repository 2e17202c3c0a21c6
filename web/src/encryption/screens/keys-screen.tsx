import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import { ManualLink } from '../../contact-methods/manual-link.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import rows from '../../ui/styles/settings-row.module.css';
import { useNewRecoveryKey } from '../new-recovery-key.js';
import { StatusProblem } from '../status-problem.js';
import { refreshEncryption, useEncryptionStatus } from '../use-encryption.js';
import { NewKeyDialog } from './new-key-dialog.js';
import { UnlockDialog } from './unlock-dialog.js';

export type KeysDialogProps = {
  readonly onClose: () => void;
  /** Called after `onClose`, if this device has the keys and a new recovery key has been saved. */
  readonly onReady?: (() => void) | undefined;
};

export function KeysScreen(props: KeysDialogProps) {
  return (
    <WithKeys onClose={props.onClose}>
      <Finish {...props} />
    </WithKeys>
  );
}

function Finish({ onClose, onReady }: KeysDialogProps) {
  const finish = useEffectEvent(() => {
    onClose();
    onReady?.();
  });
  useEffect(() => finish(), []);
  return null;
}

/** Shows its children once this device has the keys, and until then the dialog that leads there. */
export function WithKeys({
  onClose,
  children,
}: {
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const open = useSession();
  const current = useEncryptionStatus();
  const { key, isCreating } = useNewRecoveryKey();
  // The device can be ready before its recovery key has arrived.
  const [status, setStatus] = useState(isCreating ? undefined : current);
  if (!isCreating && status !== current) setStatus(current);
  useEffect(() => void refreshEncryption(open), [open]);
  if (key !== undefined) return null;
  if (status === undefined)
    return (
      <Dialog title={t('keys.title')} onClose={onClose}>
        <StatusProblem waiting={<PaneLoading />} />
      </Dialog>
    );
  if (status === 'unsupported' || (status.state === 'new' && !status.isAllowed))
    return (
      <Dialog title={t('keys.title')} onClose={onClose}>
        <p>{status === 'unsupported' ? t('keys.unsupported') : t('keys.forbidden')}</p>
      </Dialog>
    );
  if (status.state === 'ready') return children;
  if (status.state !== 'new') return <UnlockDialog status={status} onClose={onClose} />;
  return (
    <NewKeyDialog
      title={t('keys.setUp')}
      lead={t('keys.lead')}
      points={[t('keys.setUpKey'), t('keys.setUpDevices'), t('keys.webLimit')]}
      yes={t('keys.createKey')}
      isHarmless
      create={async (encryption) => encryption.setUp()}
      onClose={onClose}
    >
      <p className={rows.note}>
        <ManualLink page="docs/user/encryption.md">{t('keys.manual')}</ManualLink>
      </p>
    </NewKeyDialog>
  );
}
