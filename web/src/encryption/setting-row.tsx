import type { ReactNode } from 'react';
import { classes } from '../ui/styles/classes.js';
import rows from '../ui/styles/settings-row.module.css';
import styles from './keys.module.css';

type SettingRowProps = {
  readonly name: ReactNode;
  readonly note: string;
  /** Buttons. */
  readonly children?: ReactNode;
};

export function SettingRow({ name, note, children }: SettingRowProps) {
  return (
    <li className={classes(rows.row, styles.row)}>
      <div className={rows.text}>
        <p className={rows.name}>{name}</p>
        <p className={rows.note}>{note}</p>
      </div>
      {children && <div className={styles.buttons}>{children}</div>}
    </li>
  );
}
