import { useEffect, useEffectEvent, type RefObject } from 'react';
import { t } from '../../i18n/translate.js';
import { isConverting, isMac, shortcutKey } from '../../ui/input/typing.js';
import type { FormatTool } from './format-change.js';

/** With ⌘ or Ctrl. */
const tools: ReadonlyMap<string, FormatTool> = new Map([
  ['b', 'bold'],
  ['i', 'italic'],
  ['shift+x', 'strike'],
  ['shift+u', 'link'],
  ['shift+7', 'numbers'],
  ['shift+8', 'bullets'],
  ['shift+9', 'quote'],
  ['e', 'code'],
  ['alt+shift+c', 'block'],
]);

/** As in the list of keyboard shortcuts. */
export function shortcutOf(tool: FormatTool): string {
  return t(`shortcuts.keys.${tool}`, { mod: isMac ? '⌘' : t('shortcuts.ctrl') });
}

export function useFormatKeys(
  field: RefObject<HTMLElement | null>,
  toggle: (tool: FormatTool) => void,
): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { key, code, shiftKey, altKey, ctrlKey, metaKey } = event;
    // With AltGr, keys produce characters. On some keyboards Shift+7 is the slash, which shows the list of shortcuts.
    if (!(isMac ? metaKey : ctrlKey) || isConverting(event) || key === '/') return;
    if (!isMac && event.getModifierState('AltGraph')) return;
    const pressed = /^Digit(\d)$/.exec(code)?.[1] ?? shortcutKey(event);
    const tool = tools.get(`${altKey ? 'alt+' : ''}${shiftKey ? 'shift+' : ''}${pressed}`);
    if (tool === undefined) return;
    event.preventDefault();
    toggle(tool);
  });
  useEffect(() => {
    const { current } = field;
    current?.addEventListener('keydown', onKey);
    return () => current?.removeEventListener('keydown', onKey);
  }, [field]);
}
