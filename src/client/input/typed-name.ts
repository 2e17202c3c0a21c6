import { beforeName } from '../../model/markup/mentions.js';

const unfinished = new RegExp(
  String.raw`(?:(?=[@＠])${beforeName}|(?=[#＃])(?<![\w.@＠#＃&\/\-]))([@＠#＃])([\p{L}\p{M}\p{N}_.\-]{0,32})$`,
  'u',
);

/**
 * The beginning of a member's name after `@`, or of a group's after `#`. `from`: the position of the sign, which
 * can be a wide one in the text.
 */
export type TypedName = { readonly from: number; readonly sign: '@' | '#'; readonly query: string };

/** The beginning of a slash command's name, if the text before the cursor is nothing else. */
export function typedCommand(before: string): string | undefined {
  return /^\/([\w-]*)$/.exec(before)?.[1];
}

/** The name that is being typed at the cursor. */
export function typedName(text: string, cursor: number | undefined): TypedName | undefined {
  if (cursor === undefined) return undefined;
  // Names have at most 32 characters.
  const before = text.slice(Math.max(0, cursor - 40), cursor);
  const [, sign, query] = unfinished.exec(before) ?? [];
  if (sign === undefined || query === undefined) return undefined;
  return { from: cursor - query.length - 1, sign: '#＃'.includes(sign) ? '#' : '@', query };
}
