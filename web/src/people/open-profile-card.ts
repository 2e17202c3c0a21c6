import { Observable } from '../../../src/client/async/observable.js';

export type CardRequest = {
  readonly username: string;
  /** The element next to which the card opens. */
  readonly anchor: HTMLElement;
  /** Tells one opening from the next. */
  readonly turn: number;
};

let current: CardRequest | undefined;
let turn = 0;

/** The page's only profile card. `Overlays` renders it. */
export const profileCard = new Observable(() => current);

/** Closes the card instead if it is already open at this element. */
export function openProfileCard(username: string, anchor: HTMLElement): void {
  turn += 1;
  current = current?.anchor === anchor ? undefined : { username, anchor, turn };
  profileCard.changed();
}

/** Leaves a card open that has replaced this one. */
export function closeProfileCard(request: CardRequest): void {
  if (current !== request) return;
  current = undefined;
  profileCard.changed();
}
