import { useRef, useState } from 'react';
import { classes } from '../../ui/styles/classes.js';
import { isOwnShown, previewFor, type FileInMessage } from '../transfer/file-source.js';
import { t } from '../../i18n/translate.js';
import styles from './picture.module.css';
import { VideoFrame } from './video-frame.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';
import { useCachedThumbnail } from './use-cached-thumbnail.js';
import { usePicture } from './use-picture.js';

type PictureProps = {
  readonly picture: FileInMessage;
  /** Width in CSS pixels at which it is shown. */
  readonly width: number;
  /** It is smaller than its parent. */
  readonly isSmall?: boolean;
};

/** A picture, or one of a video. Fills its parent, and is loaded when it is nearly in sight. */
export function Picture({ picture, width, isSmall = false }: PictureProps) {
  const place = useRef<HTMLSpanElement>(null);
  const isNear = useNearViewport(place);
  const [isBroken, setBroken] = useState(false);
  const { file, seq } = picture;
  const isVideo = file.type.startsWith('video/');
  const preview = previewFor(picture, width * Math.min(devicePixelRatio, 2));
  const isOwn = isOwnShown(picture);
  const isWanted = isNear && !isBroken && (!isVideo || file.hasPreview);
  const { url: loaded, problem } = usePicture(picture, preview, isWanted);
  const kept = useCachedThumbnail(picture, loaded, isWanted && problem !== 'gone');
  const url = loaded ?? kept;
  const gone =
    problem === 'gone' ? t('files.gone') : (isBroken || problem === 'unreadable') && t('files.broken');
  return (
    <span ref={place} className={classes(styles.ground, isVideo && styles.video)}>
      {url !== undefined && !isBroken && (
        <img
          className={classes(styles.picture, isSmall && styles.small, isOwn && styles.own)}
          src={url}
          alt=""
          decoding="async"
          draggable={false}
          onError={() => setBroken(true)}
        />
      )}
      {isVideo && !file.hasPreview && seq > 0 && <VideoFrame video={picture} isNear={isNear} />}
      {gone !== false && <span className={styles.gone}>{gone}</span>}
    </span>
  );
}
