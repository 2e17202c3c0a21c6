import type { Row } from './report/row.js';
import type { Size, Testbed } from './testbed/testbed.js';

export type FigureOptions = {
  readonly rounds: number;
  readonly size: Size;
  /** For the full load of `long-run`: how many messages, how many in flight per sender, and its longest duration. */
  readonly messages?: number;
  readonly inFlight?: number;
  readonly minutes?: number;
  /** For figures that have cases: the ones to run, and a folder for the nodes' logs. */
  readonly cases?: readonly string[];
  readonly logs?: string;
  /** Prints a finished row at once, and keeps it even if the figure fails later. Don't also return it. */
  readonly report: (row: Row) => void;
};

export interface Figure {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  /** Whether it is measured only if it is named, because it takes long. Default: false. */
  readonly onlyWhenNamed?: boolean;
  /** Stops everything that it has started. Only the testbed's servers continue. */
  measure(testbed: Testbed, options: FigureOptions): Promise<readonly Row[]>;
}

/** The cases that `--cases` names, in full or by a part between slashes. Throws for an unknown name. */
export function chooseCases<Case extends { readonly name: string }>(
  all: readonly Case[],
  names: readonly string[] | undefined,
): readonly Case[] {
  if (!names) return all;
  return names.flatMap((wanted) => {
    const found = all.filter(({ name }) => `/${name}/`.includes(`/${wanted}/`));
    if (found.length > 0) return found;
    throw new Error(`--cases: ${wanted} is none of ${all.map(({ name }) => name).join(', ')}`);
  });
}
