import { useEffect, useEffectEvent, useState, type RefObject } from 'react';

/** Calls `onSeen` once the element has stayed in view for so many milliseconds. */
export function useSeen(element: RefObject<Element | null>, time: number, onSeen: () => void): void {
  const [isInView, setInView] = useState(false);
  const seen = useEffectEvent(onSeen);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => setInView((entries.at(-1)?.intersectionRatio ?? 0) >= 0.5),
      { threshold: 0.5 },
    );
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  useEffect(() => {
    const timer = isInView ? setTimeout(seen, time) : undefined;
    return () => clearTimeout(timer);
  }, [isInView, time]);
}
