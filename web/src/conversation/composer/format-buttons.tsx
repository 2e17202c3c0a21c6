import { Fragment, memo, useEffect, useState, type ComponentType, type RefObject } from 'react';
import { t } from '../../i18n/translate.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import {
  BoldIcon,
  CodeBlockIcon,
  CodeIcon,
  ItalicIcon,
  LinkIcon,
  ListIcon,
  NumberedListIcon,
  QuoteIcon,
  StrikeIcon,
} from '../../ui/icons/icons.js';
import { typeInto } from '../../ui/input/typing.js';
import type { Formatting, Selected } from '../../../../src/client/markup/toggle-format.js';
import styles from './composer-toolbar.module.css';
import { formatChange, hasTool, withLink, type FormatTool } from './format-change.js';
import { shortcutOf, useFormatKeys } from './format-keys.js';
import { LinkDialog } from './link-dialog.js';

type Field = RefObject<HTMLTextAreaElement | null>;

type FormatButtonsProps = { readonly field: Field; readonly hasText: boolean };

const sections: readonly (readonly FormatTool[])[] = [
  ['bold', 'italic', 'strike', 'link'],
  ['bullets', 'numbers', 'quote'],
  ['code', 'block'],
];

const icons: Readonly<Record<FormatTool, ComponentType<{ readonly size: number }>>> = {
  bold: BoldIcon,
  italic: ItalicIcon,
  strike: StrikeIcon,
  link: LinkIcon,
  bullets: ListIcon,
  numbers: NumberedListIcon,
  quote: QuoteIcon,
  code: CodeIcon,
  block: CodeBlockIcon,
};

/** Shows the formats of the selected text, and toggles them. */
export const FormatButtons = memo(function FormatButtons({ field, hasText }: FormatButtonsProps) {
  const ofSelection = useActiveFormats(field);
  // No event tells that a text has left the field because it was sent.
  const active = hasText ? ofSelection.split(' ') : [];
  const [linked, setLinked] = useState<Selected>();
  const toggle = (tool: FormatTool) => {
    if (!field.current) return;
    const selected = selectionOf(field.current);
    if (tool === 'link' && !hasTool('link', selected) && !hasTool('block', selected)) setLinked(selected);
    else apply(field.current, formatChange(tool, selected));
  };
  useFormatKeys(field, toggle);
  const closeDialog = (change?: Formatting) => {
    setLinked(undefined);
    // The dialog keeps the focus until it is gone.
    requestAnimationFrame(() => field.current && apply(field.current, change));
  };
  return (
    <div className={styles.formats}>
      {sections.map((tools) => (
        <Fragment key={tools[0]}>
          <span className={styles.line} />
          {tools.map((tool) => {
            const Icon = icons[tool];
            const label = t(`messages.formats.${tool}`);
            return (
              <IconButton
                key={tool}
                label={label}
                title={`${label} (${shortcutOf(tool)})`}
                tabIndex={-1}
                aria-pressed={active.includes(tool)}
                aria-disabled={tool !== 'block' && active.includes('block')}
                onClick={({ currentTarget }) => {
                  const hadFocus = currentTarget === document.activeElement;
                  const hasSelection = field.current?.selectionStart !== field.current?.selectionEnd;
                  toggle(tool);
                  // A selection can get further formats. At the cursor, the words come next.
                  if (hadFocus && hasSelection) currentTarget.focus();
                }}
              >
                <Icon size={18} />
              </IconButton>
            );
          })}
        </Fragment>
      ))}
      {linked && (
        <LinkDialog
          selection={linked.text.slice(linked.from, linked.to).trim()}
          onLink={(label, address) => closeDialog(withLink(linked, label, address))}
          onClose={() => closeDialog()}
        />
      )}
    </div>
  );
});

/** The formats of the selected text, separated by spaces. Without a selection nothing is parsed, so typing costs nothing. */
function useActiveFormats(field: Field): string {
  const [active, setActive] = useState('');
  useEffect(() => {
    const stop = new AbortController();
    let last = '';
    const look = () => {
      const area = field.current;
      const selected = area && area.selectionStart < area.selectionEnd && selectionOf(area);
      const found = selected
        ? sections
            .flat()
            .filter((tool) => hasTool(tool, selected))
            .join(' ')
        : '';
      if (found !== last) setActive((last = found));
    };
    for (const type of ['selectionchange', 'input'])
      document.addEventListener(type, look, { capture: true, signal: stop.signal });
    return () => stop.abort();
  }, [field]);
  return active;
}

function selectionOf({ value, selectionStart, selectionEnd }: HTMLTextAreaElement): Selected {
  return { text: value, from: selectionStart, to: selectionEnd };
}

/** It can be undone like typing. */
function apply(field: HTMLTextAreaElement, change: Formatting | undefined): void {
  field.focus();
  if (!change) return;
  field.setSelectionRange(change.from, change.to);
  if (change.from < change.to || change.text !== '') typeInto(field, change.text);
  field.setSelectionRange(change.selected.from, change.selected.to);
}
