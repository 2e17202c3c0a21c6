import { useState } from 'react';
import { CloseIcon, TrashIcon } from '../../ui/icons/icons.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import type { ChosenFile } from './chosen-files.js';
import { t } from '../../i18n/translate.js';
import styles from './chosen-tile.module.css';
import { CropButton } from './crop-button.js';
import { FileLabel } from '../file-types/file-label.js';
import { useBlobUrl } from '../transfer/use-blob-url.js';
import { VoicePlayer } from '../audio/voice-player.js';

type ChosenTileProps = {
  readonly file: ChosenFile;
  readonly onRemove: () => void;
  readonly onReplace: (file: File) => void;
};

/** A small picture, or the name, of a file that will be sent. A recording can be played. */
export function ChosenTile({ file, onRemove, onReplace }: ChosenTileProps) {
  const { name, content, voice } = file;
  const [isBroken, setBroken] = useState(false);
  const [image, setImage] = useState<HTMLImageElement>();
  // Browsers run nothing in pictures, but a drawing is sent as a file, so it is shown as one.
  const isPicture = /^image\/(?!svg)/.test(content.type) && !isBroken;
  const url = useBlobUrl(isPicture ? content : undefined);
  if (voice) {
    return (
      <li className={styles.recording}>
        <VoicePlayer voice={voice} load={async () => Promise.resolve(content)} isTabStop />
        <IconButton label={t('files.discardRecording')} onClick={onRemove}>
          <TrashIcon />
        </IconButton>
      </li>
    );
  }
  return (
    <li className={styles.tile}>
      {isPicture ? (
        <img
          className={styles.picture}
          src={url}
          alt={name}
          title={name}
          onLoad={({ currentTarget }) => setImage(currentTarget)}
          onError={() => setBroken(true)}
        />
      ) : (
        <span className={styles.file} title={name}>
          <FileLabel file={{ name, size: content.size }} />
        </span>
      )}
      {isPicture && image && (
        <CropButton file={file} image={image} className={styles.crop} onCropped={onReplace} />
      )}
      <IconButton label={t('files.remove', { name })} className={styles.remove} onClick={onRemove}>
        <CloseIcon size={14} />
      </IconButton>
    </li>
  );
}
