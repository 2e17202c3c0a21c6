import { isTyping } from '../ui/input/typing.js';

/** Pixels. With less, banners make room for the messages. */
const lowHeight = 560;
/** Milliseconds between looks while a field has the focus, because WebKit's events can be early or missing. */
const interval = 250;

/**
 * Fits the app above the keyboard of a touch screen, until the returned function is called. Most browsers shrink the page
 * for `interactive-widget` in index.html. Safari shrinks only the visual viewport, and pushes the top of the page out of it.
 */
export function followKeyboard(): () => void {
  const root = document.getElementById('root');
  if (!root || !visualViewport || !matchMedia('(pointer: coarse)').matches) return () => undefined;
  const view = visualViewport;
  const page = document.documentElement;
  const stop = new AbortController();
  const { signal } = stop;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const update = (): void => {
    // After the keyboard has closed, WebKit can still report its offset. Zooming shrinks the viewport too.
    const hasField = !signal.aborted && isTyping(document.activeElement);
    const isCovered = hasField && view.scale < 1.01 && view.height < page.clientHeight - 1;
    root.style.height = isCovered ? `${view.height}px` : '';
    root.style.top = isCovered ? `${view.pageTop}px` : '';
    root.toggleAttribute('data-keyboard', hasField && view.height * view.scale < lowHeight);
    clearTimeout(timer);
    if (hasField) timer = setTimeout(update, interval);
  };
  // Not for a lost focus: the tap that took it would miss its target if the page moved at once.
  addEventListener('focusin', ({ target }) => isTyping(target) && update(), { signal });
  view.addEventListener('resize', update, { signal });
  view.addEventListener('scroll', update, { signal });
  update();
  return () => {
    stop.abort();
    update();
  };
}
