import { useEffect, type RefObject } from 'react';
import { go } from '../../navigation/route.js';

let isWanted = false;
const arrived = new Set<() => void>();

/** Opens the settings at the quiet hours. */
export function openQuietSettings(): void {
  isWanted = true;
  go({ page: 'settings' });
  // They may be open already.
  for (const arrive of arrived) arrive();
}

/** Moves the focus to this element when somebody opens the quiet hours. */
export function useQuietSettingsLink(place: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const arrive = () => {
      if (!isWanted) return;
      isWanted = false;
      place.current?.scrollIntoView();
      // The dialog gives the focus back when it is closed.
      setTimeout(() => place.current?.focus({ preventScroll: true }), 50);
    };
    arrived.add(arrive);
    arrive();
    return () => {
      arrived.delete(arrive);
    };
  }, [place]);
}
