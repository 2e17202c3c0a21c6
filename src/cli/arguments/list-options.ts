import { Option, type Command } from 'commander';
import type { Part } from './pages.js';
import { countFrom1 } from './whole-number.js';

/** Options of commands that print a long list in parts. */
export type ListOptions = { readonly limit: number; readonly all?: boolean; readonly page?: string };

/** Adds these options. `limit`: the default of --limit, which `what` explains. */
export function withListOptions(
  command: Command,
  limit: number,
  what = 'maximum number of results',
): Command {
  return command
    .option('--limit <count>', what, countFrom1, limit)
    .addOption(new Option('--all', 'show all results').conflicts('limit'))
    .option('--page <page>', 'show more results, starting from this page token');
}

export function partOf({ limit, all, page }: ListOptions): Part {
  return { limit: all ? Infinity : limit, page };
}
