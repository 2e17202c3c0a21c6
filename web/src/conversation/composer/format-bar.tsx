import { useState } from 'react';
import type { KeyboardEvent, ReactNode } from 'react';
import { stepOf } from '../../ui/text/direction.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { modName } from '../../ui/input/use-hotkeys.js';
import { t } from '../../i18n/translate.js';
import styles from './format-bar.module.css';
import {
  BoldIcon,
  CodeBlockIcon,
  CodeIcon,
  ItalicIcon,
  ListIcon,
  NumberedListIcon,
  QuoteIcon,
  StrikeIcon,
} from '../../ui/icons/icons.js';
import { formatKeys, toggleFormat } from './format-keys.js';
import { hasFormat } from '../../../../src/client/markup/toggle-format.js';
import type { Format, Selected } from '../../../../src/client/markup/toggle-format.js';

type FormatBarProps = { readonly field: HTMLTextAreaElement; readonly selected: Selected };

const formats: readonly Format[] = [
  'bold',
  'italic',
  'strike',
  'code',
  'block',
  'quote',
  'bullets',
  'numbers',
];

const icons: Readonly<Record<Format, ReactNode>> = {
  bold: <BoldIcon />,
  italic: <ItalicIcon />,
  strike: <StrikeIcon />,
  code: <CodeIcon />,
  block: <CodeBlockIcon />,
  quote: <QuoteIcon />,
  bullets: <ListIcon />,
  numbers: <NumberedListIcon />,
};

/** Shows the formats of the selected text, and toggles them. Tab leads here from the field, and Escape back. */
export function FormatBar({ field, selected }: FormatBarProps) {
  const [tabStop, setTabStop] = useState(0);
  const isInBlock = hasFormat('block', selected);

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const { key, currentTarget } = event;
    const step = { Home: -tabStop, End: -tabStop - 1 }[key] ?? (stepOf(key) || undefined);
    if (key === 'Escape') field.focus();
    else if (step === undefined) return;
    else [...currentTarget.querySelectorAll('button')].at((tabStop + step) % formats.length)?.focus();
    event.preventDefault();
  };

  return (
    <div
      className={styles.bar}
      role="toolbar"
      aria-label={t('messages.formatting')}
      onKeyDown={onKeyDown}
      // Keep the focus in the field, so that its selection stays in sight, and phones keep the keyboard open.
      onMouseDown={(event) => event.preventDefault()}
    >
      {formats.map((format, i) => (
        <IconButton
          key={format}
          label={t(`messages.formats.${format}`)}
          title={titleOf(format)}
          className={styles.format}
          tabIndex={i === tabStop ? 0 : -1}
          aria-pressed={hasFormat(format, selected)}
          aria-disabled={isInBlock && format !== 'block'}
          onFocus={() => setTabStop(i)}
          onClick={({ currentTarget }) => {
            const hadFocus = currentTarget === document.activeElement;
            toggleFormat(field, format);
            if (hadFocus) currentTarget.focus();
          }}
        >
          {icons[format]}
        </IconButton>
      ))}
    </div>
  );
}

function titleOf(format: Format): string {
  const name = t(`messages.formats.${format}`);
  const [keys] = [...formatKeys].find(([, one]) => one === format) ?? [];
  if (keys === undefined) return name;
  return `${name} (${modName}+${keys.toUpperCase().replace('SHIFT', '⇧')})`;
}
