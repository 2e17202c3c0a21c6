import { Observable } from '../../../../src/client/async/observable.js';

let isOpen = false;

/** Whether the dialog for the user's status is open. `Overlays` renders it. */
export const statusDialog = new Observable(() => isOpen);

export function openStatusDialog(): void {
  isOpen = true;
  statusDialog.changed();
}

export function closeStatusDialog(): void {
  isOpen = false;
  statusDialog.changed();
}
