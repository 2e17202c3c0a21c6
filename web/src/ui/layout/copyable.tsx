import { t } from '../../i18n/translate.js';
import { copyText } from '../feedback/copy-text.js';
import { CopyIcon } from '../icons/icons.js';
import styles from './copyable.module.css';
import { IconButton } from '../controls/icon-button.js';

type CopyableProps = {
  readonly name: string;
  readonly text: string;
  /** Shows the name above the text. Otherwise, only screen readers get it. */
  readonly isLabeled?: boolean;
};

/** A URL, a key or a piece of configuration, with a button that copies it. */
export function Copyable({ name, text, isLabeled = false }: CopyableProps) {
  return (
    <div role="group" aria-label={name} className={styles.copyable}>
      {isLabeled && <p className={styles.label}>{name}</p>}
      <code dir="ltr">{text}</code>
      <IconButton label={t('bots.copyThis', { what: name })} onClick={() => void copyText(text)}>
        <CopyIcon size={18} />
      </IconButton>
    </div>
  );
}
