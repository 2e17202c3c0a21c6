import type { ReactElement, ReactNode } from 'react';
import type { Route } from '../navigation/route.js';

/** What choosing a row does. */
export type PaletteAction =
  | { readonly route: Route }
  | { readonly run: () => void; readonly staysOpen?: boolean }
  /** The dialog stays after the palette has closed. */
  | { readonly dialog: (onClose: () => void) => ReactElement | Promise<ReactElement | undefined> };

export type PaletteRow = {
  readonly key: string;
  readonly icon: ReactNode;
  readonly label: string;
  /** Follow the label. */
  readonly mark?: ReactNode;
  readonly note?: string;
  /** At the end of the row, such as a shortcut or an unread count. */
  readonly end?: ReactNode;
  /** The heading above the row. Rows with the same heading follow each other. */
  readonly section?: string;
  readonly action: PaletteAction;
};

/** Puts the rows with these keys first, in this order, so that late results appear below them. */
export function keepInPlace<Row extends Pick<PaletteRow, 'key'>>(
  keys: readonly string[],
  rows: readonly Row[],
): readonly Row[] {
  const fixed = keys.flatMap((key) => rows.find((row) => row.key === key) ?? []);
  return [...fixed, ...rows.filter((row) => !fixed.includes(row))];
}
