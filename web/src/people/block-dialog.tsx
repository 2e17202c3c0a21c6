import { BlockClient } from '../../../src/client/rpc/block-client.js';
import { usePeople, useSession } from '../session/session-context.js';
import { t } from '../i18n/translate.js';
import { ConfirmDialog } from '../ui/layout/confirm-dialog.js';

type BlockDialogProps = { readonly username: string; readonly onClose: () => void };

/** Confirms blocking a person. */
export function BlockDialog({ username, onClose }: BlockDialogProps) {
  const { session } = useSession();
  const name = usePeople().fullName(username);
  return (
    <ConfirmDialog
      title={t('finding.blockQuestion', { name })}
      text={t('finding.blockText')}
      confirm={t('finding.block')}
      change={async () => BlockClient.of(session.client).block(username)}
      onClose={onClose}
    />
  );
}
