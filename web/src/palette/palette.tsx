// The frame and the field are a part of the first page, so they take keys at once. The list loads later.
import {
  useEffect,
  useId,
  useRef,
  useState,
  useSyncExternalStore,
  type KeyboardEvent,
  type ReactElement,
} from 'react';
import { createPortal } from 'react-dom';
import { t } from '../i18n/translate.js';
import { useBackToClose } from '../navigation/history.js';
import { formatRoute, go } from '../navigation/route.js';
import { useLeaving } from '../navigation/use-leaving.js';
import { closePalette, paletteState } from '../search/open-palette.js';
import { IconButton } from '../ui/controls/icon-button.js';
import { CloseIcon, SearchIcon } from '../ui/icons/icons.js';
import { focusWriting } from '../ui/input/focus.js';
import { forNames, isConverting } from '../ui/input/typing.js';
import { hotkeyOf } from '../ui/input/use-hotkeys.js';
import { LazyBoundary, NotLoaded } from '../ui/lazy/lazy-boundary.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import type { PaletteAction } from './palette-row.js';
import styles from './palette.module.css';

const PaletteList = lazy(async () => (await import('./palette-list.js')).PaletteList);

/** Number of addresses that are remembered for the recent conversations. */
const mostVisited = 30;

/** Goes to conversations and runs commands by name. `openPalette` opens it. */
export function Palette({ onShortcuts }: { readonly onShortcuts: () => void }) {
  const isOpen = useSyncExternalStore(paletteState.subscribe, paletteState.getSnapshot);
  const [dialog, setDialog] = useState<ReactElement>();
  const visited = useRef<readonly string[]>([]);
  useEffect(() => {
    const note = () => {
      const { hash } = location;
      visited.current = [hash, ...visited.current.filter((one) => one !== hash)].slice(0, mostVisited);
    };
    note();
    addEventListener('hashchange', note);
    return () => {
      removeEventListener('hashchange', note);
      closePalette();
    };
  }, []);
  const perform = (action: PaletteAction) => {
    if ('route' in action) go(action.route);
    else if ('run' in action) action.run();
    else void Promise.resolve(action.dialog(() => setDialog(undefined))).then(setDialog);
  };
  return (
    <>
      {isOpen && <OpenPalette visited={visited.current} perform={perform} onShortcuts={onShortcuts} />}
      {dialog && <LazyBoundary>{dialog}</LazyBoundary>}
    </>
  );
}

type OpenPaletteProps = {
  readonly visited: readonly string[];
  readonly perform: (action: PaletteAction) => void;
  readonly onShortcuts: () => void;
};

function OpenPalette({ visited, perform, onShortcuts }: OpenPaletteProps) {
  // `entered`: Enter was pressed, and no key since. It waits for the list, and for a row to choose.
  const [{ text, entered }, setTyped] = useState({ text: '', entered: false });
  const [activeId, setActiveId] = useState<string>();
  const [opener] = useState(document.activeElement);
  const field = useRef<HTMLInputElement>(null);
  const isClosed = useRef(false);
  const listId = useId();

  const close = (action?: PaletteAction) => {
    if (isClosed.current) return;
    isClosed.current = true;
    closePalette();
    // On the way to another page, the next keys must not reach the message field of this one.
    const route = action && 'route' in action ? formatRoute(action.route) : undefined;
    if (route === location.hash) focusWriting();
    else if (route === undefined && opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    if (action) perform(action);
  };
  const choose = (action: PaletteAction) => {
    if ('run' in action && action.staysOpen) {
      setTyped({ text, entered: false });
      action.run();
    } else close(action);
  };
  useLeaving(closePalette);
  useBackToClose(true, close);
  useEffect(() => {
    // A conversation that has just loaded focuses its message field.
    const keepFocus = ({ target }: FocusEvent) => {
      if (!isClosed.current && !(target as Element).closest('[role="dialog"]')) field.current?.focus();
    };
    addEventListener('focusin', keepFocus);
    return () => removeEventListener('focusin', keepFocus);
  }, []);

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const { key, target, currentTarget, nativeEvent } = event;
    if (isConverting(nativeEvent)) return;
    if (key === 'Escape' || hotkeyOf(nativeEvent) === 'mod+k') close();
    else if (key === 'Enter' && target === field.current) setTyped({ text, entered: true });
    else if (key === 'Tab') {
      const stops = [...currentTarget.querySelectorAll<HTMLElement>('input, button')];
      stops.at((stops.indexOf(target as HTMLElement) + (event.shiftKey ? -1 : 1)) % stops.length)?.focus();
    } else return;
    // The focus can reach the message field before the browser types the key.
    event.preventDefault();
    event.stopPropagation();
  };
  return createPortal(
    <div
      className={styles.scrim}
      onClick={({ target, currentTarget }) => target === currentTarget && close()}
    >
      <div
        role="dialog"
        aria-modal="true"
        aria-label={t('palette.title')}
        tabIndex={-1}
        className={styles.palette}
        onKeyDown={onKeyDown}
      >
        <div className={styles.head}>
          <SearchIcon size={18} />
          <input
            ref={field}
            role="combobox"
            className={styles.field}
            aria-label={t('palette.title')}
            aria-autocomplete="list"
            aria-expanded="true"
            aria-controls={listId}
            aria-activedescendant={activeId}
            placeholder={t('palette.placeholder')}
            enterKeyHint="go"
            autoFocus
            {...forNames}
            maxLength={500}
            value={text}
            onChange={({ target }) => setTyped({ text: target.value, entered: false })}
          />
          <IconButton label={t('common.close')} onClick={() => close()}>
            <CloseIcon size={18} />
          </IconButton>
        </div>
        <LazyBoundary failed={(retry) => <NotLoaded retry={retry} />}>
          <PaletteList
            id={listId}
            text={text.trim()}
            field={field}
            entered={entered}
            visited={visited}
            onShortcuts={onShortcuts}
            onActive={setActiveId}
            onChosen={choose}
          />
        </LazyBoundary>
      </div>
    </div>,
    document.body,
  );
}
