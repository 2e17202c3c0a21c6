import { useEffect, useEffectEvent, useState, type RefObject } from 'react';
import { activePane } from '../../ui/input/focus.js';

/**
 * Takes files that are dragged onto the page or pasted anywhere in it. Returns whether files are being dragged over the
 * page. Beside a thread, only the active pane takes them: the one with `place`.
 */
export function useFileDrop(
  place: RefObject<Element | null>,
  onFiles: (files: readonly File[]) => void,
): boolean {
  const [isOver, setOver] = useState(false);
  const take = useEffectEvent(onFiles);
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    const isOwn = () => activePane().contains(place.current);
    const onDrag = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      // Otherwise the browser would open the file in place of the page.
      event.preventDefault();
      const isFree = !isCovered();
      event.dataTransfer.dropEffect = isFree ? 'copy' : 'none';
      setOver(isFree && isOwn());
    };
    const onDrop = (event: DragEvent) => {
      setOver(false);
      const files = [...(event.dataTransfer?.files ?? [])];
      if (files.length === 0) return;
      event.preventDefault();
      if (!isCovered() && isOwn()) take(files);
    };
    const onLeave = ({ relatedTarget }: DragEvent) => {
      if (relatedTarget === null) setOver(false);
    };
    const onPaste = (event: ClipboardEvent) => {
      const data = event.clipboardData;
      const files = [...(data?.files ?? [])];
      // Office programs add a picture of the text that was copied.
      const isText = data?.types.includes('text/html') === true && data.getData('text/plain').trim() !== '';
      if (files.length === 0 || isText || isCovered() || !isOwn()) return;
      event.preventDefault();
      take(files);
    };
    addEventListener('dragenter', onDrag, { signal });
    addEventListener('dragover', onDrag, { signal });
    addEventListener('dragleave', onLeave, { signal });
    addEventListener('drop', onDrop, { signal });
    addEventListener('paste', onPaste, { signal });
    return () => stop.abort();
  }, [place]);
  return isOver;
}

function isCovered(): boolean {
  return document.querySelector('[role="dialog"]') !== null;
}
