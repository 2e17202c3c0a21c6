import type { Time } from '../../client/types.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import type { Layout } from '../navigation/layout.js';
import type { Focus } from '../navigation/navigation.js';
import { dayName } from '../render/dates.js';
import { row, rule, type Row, type Span } from '../render/row.js';
import type { CursorPosition } from '../render/screen.js';
import { around } from '../widgets/panel.js';
import type { Workspace } from '../workspace/workspace.js';

/** The messages, a line with the recipient, and the draft. */
export function conversationView(
  workspace: Workspace,
  { messages, text, rows }: Layout,
):
  | { readonly rows: readonly Row[]; readonly columns: number; readonly cursor: CursorPosition | undefined }
  | undefined {
  const { open, focus } = workspace.navigation;
  if (!open || !messages || !text) return undefined;
  const blocks = workspace.blocksOf(open);
  const part = open.scroll.part(blocks, messages.rows);
  const timeOf = (index: number) => blocks.messageOf(blocks.idAt(index))?.createTime;
  const blank = Array.from({ length: messages.rows - part.rows.length }, () => row(''));
  if (open.search.isOpen && focus === 'messages') {
    const { rows: field, cursor } = open.search.view(messages.columns);
    const status: Span = { text: open.search.status === '' ? '' : ` ─ ${open.search.status}` };
    const line = rule([{ text: 'search here', bold: true }, status], messages.columns);
    const place = cursor && { ...cursor, row: messages.rows + 1 + cursor.row };
    return { rows: [...blank, ...part.rows, line, ...field], columns: messages.columns, cursor: place };
  }
  const view = open.editor.view(text.columns);
  const { part: seen, from } = around(view.rows, view.row, text.rows);
  const hasFocus = focus === 'text';
  const written = seen.map((line, i): Row => [
    { text: i === 0 && hasFocus ? '▌ ' : '  ', bold: true },
    { text: line },
  ]);
  const cursor = hasFocus
    ? { row: messages.rows + 1 + view.row - from, column: Math.min(view.column, text.columns - 1) + 2 }
    : undefined;
  const all = [
    ...blank,
    ...part.rows,
    rule(lineOf(open, focus, timeOf(part.first)), messages.columns),
    ...written,
  ];
  return { rows: all.slice(0, rows - 2), columns: messages.columns, cursor };
}

/** `time`: the time of the first visible message. */
function lineOf(open: OpenConversation, focus: Focus, time: Time | undefined): Row {
  const { loading, messages } = open.timeline.getSnapshot();
  const unseen =
    open.unseen > 0
      ? `${open.unseen} new below`
      : open.scroll.followsEnd || time === undefined
        ? ''
        : dayName(time);
  const isLoading = loading && messages.length > 0 && !open.scroll.followsEnd;
  const after: Span[] = unseen === '' ? [] : [{ text: ` ─ ${unseen} (End)`, bold: open.unseen > 0 }];
  if (isLoading) after.push({ text: ' ─ loading…', dim: true });
  const { closedBecause, company } = open;
  if (closedBecause !== undefined) return [{ text: closedBecause, bold: true }, ...after];
  if (company !== '') after.unshift({ text: ` ─ ${company}`, dim: true });
  return [{ text: open.purposeText, bold: focus === 'text' }, ...after];
}
