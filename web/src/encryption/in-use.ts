import { Observable } from '../../../src/client/async/observable.js';

let isInUse = false;

/** Whether this browser has keys, or this page has asked for the library. */
export const encryptionInUse = new Observable(() => isInUse);

export function noteInUse(): void {
  if (isInUse) return;
  isInUse = true;
  encryptionInUse.changed();
}
