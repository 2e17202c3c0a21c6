import { useCallback, useSyncExternalStore } from 'react';

// The styles contain the same widths.
const phone = matchMedia('(max-width: 720px)');
const narrow = matchMedia('(max-width: 1140px)');
const touch = matchMedia('(pointer: coarse)');

/** The current value, without updates. */
export function isPhone(): boolean {
  return phone.matches;
}

export function usePhone(): boolean {
  return useMedia(phone);
}

/** Whether there is no space for a pane beside the conversation. */
export function useNarrow(): boolean {
  return useMedia(narrow);
}

export function useTouch(): boolean {
  return useMedia(touch);
}

function useMedia(media: MediaQueryList): boolean {
  const subscribe = useCallback(
    (listener: () => void) => {
      media.addEventListener('change', listener);
      return () => media.removeEventListener('change', listener);
    },
    [media],
  );
  return useSyncExternalStore(subscribe, () => media.matches);
}
