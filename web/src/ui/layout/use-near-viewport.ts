import { useEffect, useState, type RefObject } from 'react';

/** How far from the visible part something counts as near. */
const margin = '800px 0px';
type Listener = (isNear: boolean) => void;
const listeners = new WeakMap<Element, Listener>();
/** One for each element that scrolls. `null`: the window. */
const observers = new Map<Element | null, { readonly observer: IntersectionObserver; users: number }>();

/** Whether an element is in sight, or will be soon. */
export function useNearViewport(element: RefObject<Element | null>): boolean {
  const [isNear, setNear] = useState(false);
  useEffect(() => (element.current ? watch(element.current, setNear) : undefined), [element]);
  return isNear;
}

function watch(element: Element, listener: Listener): () => void {
  const root = scrollerOf(element);
  const known = observers.get(root) ?? { observer: observe(root), users: 0 };
  observers.set(root, known);
  known.users += 1;
  listeners.set(element, listener);
  known.observer.observe(element);
  return () => {
    known.observer.unobserve(element);
    known.users -= 1;
    if (known.users === 0) observers.delete(root);
  };
}

function observe(root: Element | null): IntersectionObserver {
  const tell = (entries: readonly IntersectionObserverEntry[]) => {
    for (const { target, isIntersecting } of entries) listeners.get(target)?.(isIntersecting);
  };
  return new IntersectionObserver(tell, { root, rootMargin: margin });
}

function scrollerOf(element: Element): Element | null {
  for (let at = element.parentElement; at; at = at.parentElement) {
    if (/auto|scroll/.test(getComputedStyle(at).overflowY)) return at;
  }
  return null;
}
