import { useRef, useState } from 'react';
import { moods } from '../../../../src/model/content/moods.js';
import type { FileInMessage } from '../transfer/file-source.js';
import { useCachedThumbnail } from '../pictures/use-cached-thumbnail.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';
import { usePicture } from '../pictures/use-picture.js';
import { t } from '../../i18n/translate.js';
import styles from './sticker.module.css';

/** A sticker in a conversation. Its place is known before it is loaded. */
export function Sticker({ sticker }: { readonly sticker: FileInMessage }) {
  const place = useRef<HTMLDivElement>(null);
  const isNear = useNearViewport(place);
  const [isBroken, setBroken] = useState(false);
  const { url: loaded, problem } = usePicture(sticker, undefined, isNear);
  const kept = useCachedThumbnail(sticker, loaded, isNear && problem !== 'gone');
  const url = loaded ?? kept;
  const { width, height, kind } = sticker.file;
  const mood = moods.find((one) => kind?.type === 'sticker' && kind.mood === one);
  const label = mood ? `${t('conversation.sticker')}: ${t(`files.pack.${mood}`)}` : t('conversation.sticker');
  return (
    <div
      ref={place}
      className={styles.sticker}
      style={{ aspectRatio: Math.min(Math.max(width / height || 1, 1), 3) }}
      role="img"
      aria-label={label}
    >
      {url !== undefined && !isBroken && (
        <img src={url} alt="" draggable={false} onError={() => setBroken(true)} />
      )}
      {(isBroken || (problem && url === undefined)) && <span>{label}</span>}
    </div>
  );
}
