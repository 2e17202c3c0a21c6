import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { Button } from '../../ui/controls/button.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { t } from '../../i18n/translate.js';
import { CanvasRefused } from '../pictures/canvas-blob.js';
import { isUncropped, croppedPixels, turned, turnedSize, uncropped } from './crop.js';
import styles from './crop-dialog.module.css';
import { CropFrame } from './crop-frame.js';
import { croppedPicture, drawCrop, sizeOf } from './cropped-picture.js';
import { RotateIcon } from '../../ui/icons/icons.js';

type CropDialogProps = {
  /** Loaded. */
  readonly image: HTMLImageElement;
  readonly original: Pick<File, 'name' | 'type'>;
  /** Not called if nothing was changed. */
  readonly onCropped: (file: File) => void;
  readonly onClose: () => void;
};

/** Pixels of the longer side of the picture in the dialog. */
const shownSide = 1_200;

/** Crops and rotates a picture before it is sent. */
export function CropDialog({ image, original, onCropped, onClose }: CropDialogProps) {
  const [crop, setCrop] = useState(uncropped);
  const [state, setState] = useState<'open' | 'busy' | 'failed' | 'refused'>('open');
  const isOpen = useRef(true);
  useEffect(() => {
    isOpen.current = true;
    return () => {
      isOpen.current = false;
    };
  }, []);

  const finish = async () => {
    if (isUncropped(crop)) return onClose();
    setState('busy');
    const file = await croppedPicture(image, crop, original).catch((error: unknown) =>
      error instanceof CanvasRefused ? error : undefined,
    );
    if (!isOpen.current) return undefined;
    if (file instanceof CanvasRefused) return setState('refused');
    if (!file) return setState('failed');
    onCropped(file);
    return onClose();
  };

  const whole = turnedSize(sizeOf(image), crop.turns);
  const ratio = whole.width / whole.height;
  const kept = croppedPixels(sizeOf(image), crop);
  return (
    <Dialog title={t('files.crop.title')} onClose={onClose}>
      <div className={styles.stage}>
        <div
          className={styles.picture}
          style={{ aspectRatio: ratio, width: `min(100cqw, ${100 * ratio}cqh)` }}
        >
          <TurnedPicture image={image} turns={crop.turns} />
          <CropFrame frame={crop.frame} onChange={(frame) => setCrop({ ...crop, frame })} />
        </div>
      </div>
      {state === 'failed' && <Notice look="bad">{t('files.crop.failed')}</Notice>}
      {state === 'refused' && <Notice look="bad">{t('files.canvasRefused')}</Notice>}
      <div className={styles.tools}>
        <IconButton label={t('files.crop.rotate')} onClick={() => setCrop(turned)}>
          <RotateIcon size={22} />
        </IconButton>
        <output className={styles.size}>
          <bdi dir="ltr">{`${kept.width} × ${kept.height}`}</bdi>
        </output>
        <span className={styles.ends}>
          <Button onClick={() => setCrop(uncropped)}>{t('files.crop.reset')}</Button>
          <Button look="main" busy={state === 'busy'} onClick={() => void finish()}>
            {t('common.done')}
          </Button>
        </span>
      </div>
    </Dialog>
  );
}

function TurnedPicture({ image, turns }: { readonly image: HTMLImageElement; readonly turns: number }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    if (canvas.current) drawCrop(canvas.current, image, { ...uncropped, turns }, shownSide);
  }, [image, turns]);
  return <canvas ref={canvas} aria-hidden="true" />;
}
