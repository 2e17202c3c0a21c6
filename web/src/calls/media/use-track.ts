import { useCallback, type RefCallback } from 'react';

/** The `ref` of an audio or video element that plays this track. */
export function useTrack(track: MediaStreamTrack | undefined): RefCallback<HTMLMediaElement> {
  return useCallback(
    (element: HTMLMediaElement | null) => {
      if (!element || !track) return;
      element.srcObject = new MediaStream([track]);
      // Safari starts no sound by itself in a page without a microphone, only after a click.
      const play = () => void (element.paused && element.play().catch(() => undefined));
      addEventListener('click', play, true);
      return () => {
        removeEventListener('click', play, true);
        element.srcObject = null;
      };
    },
    [track],
  );
}
