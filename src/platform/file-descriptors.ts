import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';

/** Whether this process can't open another file or connection. */
export function isOutOfDescriptors(): boolean {
  try {
    closeSync(openSync(devNull, 'r'));
    return false;
  } catch (error) {
    return ['EMFILE', 'ENFILE'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}
