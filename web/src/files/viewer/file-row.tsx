import { fileTitle } from '../../../../src/client/display-text/files-text.js';
import { fileSize } from '../../../../src/client/files/file-name.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { fileTitles, t } from '../../i18n/translate.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { DownloadIcon } from '../../ui/icons/icons.js';
import { kindOf } from '../file-types/file-kind.js';
import { FileLabel } from '../file-types/file-label.js';
import styles from './file-row.module.css';
import type { FileInMessage } from '../transfer/file-source.js';
import { openInTab, saveFile } from '../transfer/save-file.js';
import { useFileClient } from '../transfer/use-file-client.js';

type FileRowProps = {
  readonly row: FileInMessage;
  /** Shows what this page can show. */
  readonly onOpen: (fileId: string) => void;
  /** Shown instead of the size. */
  readonly note?: string;
  /** Whether the Tab key stops here. Default: false. */
  readonly isTabStop?: boolean;
};

/** A file with its name. A click shows it, or downloads it if the browser can't show it. */
export function FileRow({ row, onOpen, note, isTabStop = false }: FileRowProps) {
  const calls = useFileClient();
  const { busy, problem, run } = useAction();
  const { file } = row;
  const name = fileTitle(file, fileTitles()) ?? file.name;
  // A decrypted PDF would open with the app's own origin.
  const kind = isEncrypted(row.conversationId) && kindOf(file) === 'pdf' ? 'other' : kindOf(file);
  const isShown = kind !== 'other';
  const save = () => void run(async () => saveFile(calls, row));
  const open = () => {
    if (kind === 'pdf') void run(async () => openInTab(calls, row));
    else if (isShown) onOpen(file.id);
    else save();
  };
  const detail = problem || (note ?? fileSize(file.size));
  const named = { name: `${name}, ${detail}` };
  const tabs = isTabStop ? undefined : { tabIndex: -1 };
  return (
    <div className={styles.row}>
      <button
        type="button"
        className={styles.file}
        {...tabs}
        disabled={busy}
        title={name}
        aria-label={isShown ? t('files.open', named) : t('files.downloadThis', named)}
        onClick={open}
      >
        <FileLabel file={file} note={detail} isBad={problem !== ''} />
      </button>
      {isShown && (
        <IconButton label={t('files.downloadThis', { name })} {...tabs} disabled={busy} onClick={save}>
          <DownloadIcon />
        </IconButton>
      )}
    </div>
  );
}
