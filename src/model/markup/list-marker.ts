/**
 * The beginning of a list item: the spaces before its sign, the sign, and the space behind it. Word processors copy
 * lists with a tab behind the sign, and have more signs: letters, and characters of fonts for symbols.
 */
export const listMarker =
  /^([ \t]*)([-*•]|\d{1,9}[.)]|(?:[·◦▪‣–§o\uF0A7\uF0B7]|(?:[a-z]|[ivx]{1,5})[.)])(?=\t))([ \t]+)(?=\S)/;

/** Whether the only tabs of a line belong to the sign of a list item, so that the line is no row of a table. */
export function isListItem(line: string): boolean {
  return listMarker.test(line) && !line.replace(listMarker, '').trim().includes('\t');
}
