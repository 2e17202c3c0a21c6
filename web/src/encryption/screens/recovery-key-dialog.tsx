import { useState } from 'react';
import { downloadFile } from '../../browser/download.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import { Notice } from '../../ui/feedback/notice.js';
import { CopyIcon, DownloadIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import check from '../../ui/styles/check.module.css';
import choice from '../../ui/styles/choice.module.css';
import styles from '../keys.module.css';
import { noteRecoveryKeySaved } from '../new-recovery-key.js';
import { GroupedCode } from './grouped-code.js';

/** Stays open until the user confirms that the key is saved. */
export function RecoveryKeyDialog({ recoveryKey }: { readonly recoveryKey: string }) {
  const { accountId, username } = useSession().saved;
  const [isSaved, setSaved] = useState(false);
  const [isWarned, setWarned] = useState(false);
  const close = () => (isSaved ? noteRecoveryKeySaved(accountId) : setWarned(true));
  // Only the key, so that `holdfast encryption recover` can read the file.
  const download = async () =>
    downloadFile(`holdfast-${username}-recovery-key.txt`, [`${recoveryKey}\n`], 'text/plain');
  return (
    <Dialog title={t('keys.saveTitle')} description={t('keys.saveLead')} onClose={close}>
      <GroupedCode code={recoveryKey} label={t('keys.recoveryKey')} />
      <div className={styles.buttons}>
        <Button onClick={() => void copyText(recoveryKey)}>
          <CopyIcon size={16} />
          {t('security.copy')}
        </Button>
        <Button onClick={() => void download()}>
          <DownloadIcon size={16} />
          {t('security.download')}
        </Button>
      </div>
      {isWarned && !isSaved && <Notice look="warn">{t('keys.saveFirst')}</Notice>}
      <label className={check.check}>
        <input type="checkbox" checked={isSaved} onChange={({ target }) => setSaved(target.checked)} />
        {t('keys.saved')}
      </label>
      <div className={choice.choice}>
        <Button look="main" disabled={!isSaved} onClick={close}>
          {t('common.done')}
        </Button>
      </div>
    </Dialog>
  );
}
