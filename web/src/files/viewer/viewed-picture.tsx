import { useState, type RefObject } from 'react';
import { isShownWhole } from '../file-types/file-kind.js';
import type { FileInMessage } from '../transfer/file-source.js';
import { usePicture } from '../pictures/use-picture.js';
import { t } from '../../i18n/translate.js';
import styles from './viewed-picture.module.css';
import { ZoomedPicture, type ZoomKeys } from './zoomed-picture.js';

type ViewedPictureProps = {
  readonly picture: FileInMessage;
  readonly zoom: RefObject<ZoomKeys | null>;
  readonly onSwipe: (to: 1 | -1 | 'away') => void;
};

/** Pixels of the larger preview. */
const previewPixels = 1_280;

/** A picture in full size. Its preview is shown until there is something better. */
export function ViewedPicture({ picture, zoom, onSwipe }: ViewedPictureProps) {
  const { file } = picture;
  const { name, width, height, hasPreview } = file;
  const [isLarge, setLarge] = useState(() => {
    const pixels = Math.max(innerWidth, innerHeight) * devicePixelRatio;
    return pixels > previewPixels * 1.2 || file.type === 'image/gif';
  });
  const [broken, setBroken] = useState('');
  const hasWhole = isShownWhole(file);
  const whole = usePicture(picture, undefined, hasWhole && (isLarge || !hasPreview));
  const preview = usePicture(picture, 'large', hasPreview);
  const url = whole.url ?? preview.url;
  const problem = (hasPreview ? preview.problem : whole.problem) ?? (broken === url ? 'broken' : undefined);
  if (url === undefined || problem === 'broken') {
    return (
      <p className={styles.note} role="status">
        {problem === undefined ? (
          <span className={styles.spinner} aria-label={t('common.loading')} />
        ) : (
          t(`files.pictureProblems.${problem}`)
        )}
      </p>
    );
  }
  return (
    <ZoomedPicture
      url={url}
      name={name}
      width={width}
      height={height}
      onSwipe={onSwipe}
      keys={zoom}
      onZoom={() => setLarge(true)}
      onError={() => setBroken(url)}
    />
  );
}

/** Loads what `ViewedPicture` shows first. */
export function PreloadedPicture({ picture }: Pick<ViewedPictureProps, 'picture'>) {
  usePicture(picture, picture.file.hasPreview ? 'large' : undefined, true);
  return null;
}
