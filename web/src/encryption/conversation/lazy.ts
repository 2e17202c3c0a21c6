import type { ComponentProps } from 'react';
import { onDemand } from '../on-demand.js';
import type * as parts from './conversation-parts.js';

type Props<Name extends keyof typeof parts> = ComponentProps<(typeof parts)[Name]>;

export const EncryptedComposer = onDemand<Props<'EncryptedComposer'>>((chunk) => chunk.EncryptedComposer);
export const EncryptionDetails = onDemand<Props<'EncryptionDetails'>>((chunk) => chunk.EncryptionDetails);
export const EncryptionNote = onDemand<Props<'EncryptionNote'>>((chunk) => chunk.EncryptionNote);
