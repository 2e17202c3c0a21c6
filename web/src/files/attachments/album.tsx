import { useMemo } from 'react';
import { isPhone } from '../../browser/use-media.js';
import { t } from '../../i18n/translate.js';
import styles from './album.module.css';
import { PlayIcon } from '../../ui/icons/icons.js';
import type { FileInMessage } from '../transfer/file-source.js';
import { Picture } from '../pictures/picture.js';
import { picturesInRows, shownRatio } from './picture-rows.js';

type AlbumProps = {
  readonly files: readonly FileInMessage[];
  /** A text or other files follow, which need some width. */
  readonly isWide: boolean;
  readonly onOpen: (fileId: string) => void;
};

/** In CSS pixels: the most that pictures take, and the least. */
const most = { width: 420, height: 400 };
const onPhone = { width: 300, height: 360 };
const least = { width: 130, height: 60, wide: 270 };

/** Pictures and videos in their proportions. Their place is known before they are loaded. */
export function Album({ files, isWide, onOpen }: AlbumProps) {
  const { width, boxes } = useMemo(() => boxesOf(files, isWide), [files, isWide]);
  return (
    <div className={styles.album} style={{ width }}>
      {boxes.map((row, from) => (
        <div key={from} className={styles.row}>
          {row.map(({ file, at, ratio, width: pixels, isSmall }) => (
            <button
              key={file.file.id}
              type="button"
              className={styles.picture}
              // With less than 1 in all, a row would not be filled.
              style={{ flexGrow: ratio * 100, aspectRatio: ratio }}
              tabIndex={-1}
              aria-label={labelOf(file, at, files.length)}
              onClick={() => onOpen(file.file.id)}
            >
              <Picture picture={file} width={pixels} isSmall={isSmall} />
              {file.file.type.startsWith('video/') && (
                <span className={styles.play}>
                  <PlayIcon size={26} />
                </span>
              )}
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}

type Box = {
  readonly file: FileInMessage;
  readonly at: number;
  readonly ratio: number;
  readonly width: number;
  /** The picture is smaller than its box. */
  readonly isSmall: boolean;
};

function boxesOf(files: readonly FileInMessage[], isWide: boolean) {
  const limits = isPhone() ? onPhone : most;
  const ratios = files.map(({ file }) => shownRatio(file.width, file.height));
  const [only, second] = files;
  if (only && !second) {
    const [ratio = 1] = ratios;
    const own = only.file.width || limits.width;
    const shown = Math.min(own, limits.width, limits.height * ratio);
    const width = Math.max(shown, isWide ? least.wide : least.width);
    const height = Math.max(shown / ratio, least.height);
    const isSmall = own < width || shown / ratio < height;
    return { width, boxes: [[{ file: only, at: 0, ratio: width / height, width: shown, isSmall }]] };
  }
  const boxes: Box[][] = [];
  let from = 0;
  for (const count of picturesInRows(ratios)) {
    const sum = ratios.slice(from, from + count).reduce((all, ratio) => all + ratio);
    const row = files.slice(from, from + count).map((file, i): Box => {
      const ratio = ratios[from + i] ?? 1;
      return { file, at: from + i, ratio, width: (limits.width * ratio) / sum, isSmall: false };
    });
    boxes.push(row);
    from += count;
  }
  return { width: limits.width, boxes };
}

function labelOf({ file }: FileInMessage, at: number, count: number): string {
  const what = file.type.startsWith('video/') ? t('files.video') : t('files.picture');
  return `${count > 1 ? t('files.oneOf', { what, place: at + 1, count }) : what}: ${file.name}`;
}
