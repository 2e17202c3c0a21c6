import { useEffect, useState } from 'react';
import { IconButton } from '../../ui/controls/icon-button.js';
import { LazyComponent } from '../../ui/lazy/lazy-component.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { t } from '../../i18n/translate.js';
import type { ChosenFile } from './chosen-files.js';
import { CropIcon } from '../../ui/icons/icons.js';
import { isAnimation } from '../crop/is-animation.js';

type CropButtonProps = {
  readonly file: ChosenFile;
  /** The file, as the browser has decoded it. */
  readonly image: HTMLImageElement;
  readonly className: string | undefined;
  readonly onCropped: (file: File) => void;
};

const { Component: CropDialog } = new LazyComponent(
  async () => (await import('../crop/crop-dialog.js')).CropDialog,
);

/** Opens the dialog that crops a chosen picture. An animation has no such button, because it would stop moving. */
export function CropButton({ file: { name, content }, image, className, onCropped }: CropButtonProps) {
  const [isStill, setStill] = useState(false);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    isAnimation(content).then(
      (moves) => setStill(!moves),
      () => undefined,
    );
  }, [content]);
  if (!isStill) return null;
  return (
    <>
      <IconButton label={t('files.crop.open', { name })} className={className} onClick={() => setOpen(true)}>
        <CropIcon size={16} />
      </IconButton>
      {isOpen && (
        <LazyBoundary>
          <CropDialog
            image={image}
            onCropped={onCropped}
            original={{ name, type: content.type }}
            onClose={() => setOpen(false)}
          />
        </LazyBoundary>
      )}
    </>
  );
}
