import type { ComponentType } from 'react';
import { t } from '../i18n/translate.js';
import { Dialog } from '../ui/layout/dialog.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { LazyComponent } from '../ui/lazy/lazy-component.js';
import { encryptionChunk } from './session-keys.js';

type Chunk = Awaited<ReturnType<typeof encryptionChunk>>;

/** A part of the encryption chunk. Unlike `lazy`, it is never prefetched. With `onClose`, a failure is shown as a dialog. */
export function onDemand<P extends object>(pick: (chunk: Chunk) => ComponentType<P>): ComponentType<P> {
  const { Component } = new LazyComponent(async () => pick(await encryptionChunk()));
  return function OnDemand(props) {
    const { onClose } = props as { readonly onClose?: () => void };
    const failed = (retry: (() => void) | undefined) =>
      onClose ? (
        <Dialog title={t('keys.title')} onClose={onClose}>
          <NotLoaded retry={retry} />
        </Dialog>
      ) : (
        <NotLoaded retry={retry} />
      );
    return (
      <LazyBoundary failed={failed} onlyWhenAsked={onClose !== undefined}>
        <Component {...props} />
      </LazyBoundary>
    );
  };
}
