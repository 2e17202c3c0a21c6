import type { ComponentProps, ComponentType } from 'react';
import { LazyBoundary, NotLoaded } from '../../ui/lazy/lazy-boundary.js';
import { LazyComponent } from '../../ui/lazy/lazy-component.js';
import { encryptionChunk } from '../session-keys.js';
import type * as parts from './conversation-parts.js';

type Props<Name extends keyof typeof parts> = ComponentProps<(typeof parts)[Name]>;

/** Like `onDemand`, whose dialog would make the first page too large. */
function part<P extends object>(pick: (chunk: typeof parts) => ComponentType<P>): ComponentType<P> {
  const { Component } = new LazyComponent(async () => pick(await encryptionChunk()));
  return function Part(props) {
    return (
      <LazyBoundary failed={(retry) => <NotLoaded retry={retry} />}>
        <Component {...props} />
      </LazyBoundary>
    );
  };
}

export const EncryptedComposer = part<Props<'EncryptedComposer'>>((chunk) => chunk.EncryptedComposer);
export const EncryptionDetails = part<Props<'EncryptionDetails'>>((chunk) => chunk.EncryptionDetails);
export const EncryptionNote = part<Props<'EncryptionNote'>>((chunk) => chunk.EncryptionNote);
