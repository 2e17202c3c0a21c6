import { Observable } from '../../../src/client/async/observable.js';
import type { Message } from '../../../src/client/types.js';

export type DeclareRequest = {
  readonly kind: 'declare';
  readonly alert?: Message;
  readonly title?: string;
  /** The conversation in which the title was typed. */
  readonly typedIn?: string;
};

export type IncidentAction = 'update' | 'resolve' | 'reopen' | 'page' | 'timeline' | 'edit' | 'review';

export type DialogRequest =
  | DeclareRequest
  | { readonly kind: IncidentAction; readonly conversationId: string };

let current: DialogRequest | undefined;

/** The open dialog. The workspace renders it, so it outlives the menu, row or header that has opened it. */
export const incidentDialog = new Observable(() => current);

export function openIncidentDialog(request: DialogRequest | undefined): void {
  current = request;
  incidentDialog.changed();
}

export function closeIncidentDialog(): void {
  openIncidentDialog(undefined);
}
