import type { ReactNode } from 'react';
import { fileTitle } from '../../../../src/client/display-text/files-text.js';
import { fileTitles } from '../../i18n/translate.js';
import { classes } from '../../ui/styles/classes.js';
import { DownloadIcon, FileIcon, PlayIcon } from '../../ui/icons/icons.js';
import { kindOf } from './file-kind.js';
import styles from './file-label.module.css';
import { splitName } from './file-name.js';
import { fileSize } from '../../../../src/client/files/file-name.js';
import type { FileInfo } from '../../../../src/client/types.js';

type FileLabelProps = {
  readonly file: Pick<FileInfo, 'name' | 'size'> & Partial<FileInfo>;
  /** Shown instead of the size. */
  readonly note?: ReactNode;
  readonly isBad?: boolean;
  /** Shown instead of the icon. */
  readonly icon?: ReactNode;
};

/** An icon, the name and the size of a file. */
export function FileLabel({ file, note, isBad = false, icon }: FileLabelProps) {
  const { name, size } = file;
  const [stem, ending] = splitName(fileTitle(file, fileTitles()) ?? name);
  const kind = 'id' in file ? kindOf(file as FileInfo) : undefined;
  const usual = kind === 'other' ? <DownloadIcon /> : kind === 'sound' ? <PlayIcon /> : <FileIcon />;
  return (
    <span className={styles.label}>
      <span className={styles.icon}>{icon ?? usual}</span>
      <span className={styles.words}>
        <span className={styles.name} data-file-name>
          <bdi className={styles.stem}>{stem}</bdi>
          {ending}
        </span>{' '}
        <span className={classes(styles.note, isBad && styles.bad)} role={isBad ? 'alert' : undefined}>
          {note ?? fileSize(size)}
        </span>
      </span>
    </span>
  );
}
