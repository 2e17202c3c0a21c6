import { useEffect, useSyncExternalStore, type ReactNode } from 'react';
import { printable } from '../../client/display-text/printable.js';
import { serverClock } from '../../client/transport/server-clock.js';
import type { Hint } from '../input/shortcut.js';
import type { LoginPage } from '../login/login-page.js';
import { lineRow } from '../navigation/conversation-lines.js';
import { smallest, type Layout } from '../navigation/layout.js';
import { clockTime } from '../render/dates.js';
import { Box, Text } from '../render/ink.js';
import { columnsOfRow, cutRow, row, rule, type Row, type Span } from '../render/row.js';
import type { CursorPosition } from '../render/screen.js';
import { columnsOf, cut, cutName, fit, splitSigns, wrap } from '../render/text.js';
import { around } from '../widgets/panel.js';
import type { App } from '../workspace/app.js';
import type { Workspace } from '../workspace/workspace.js';
import { conversationView } from './conversation-view.js';

export type ViewDependencies = {
  readonly app: App;
  /** NO_COLOR is not set. */
  readonly hasColors: boolean;
  readonly placeCursor: (place: CursorPosition | undefined) => void;
};

/** Colours of the terminal's own palette that are readable on light and on dark backgrounds. */
const colors = {
  own: 'magenta',
  bad: 'red',
  good: 'green',
  keyword: 'magenta',
  string: 'green',
  value: 'cyan',
};

/** The whole screen. */
export function Root({ app, hasColors, placeCursor }: ViewDependencies): ReactNode {
  useSyncExternalStore(app.subscribe, app.getSnapshot);
  const { columns, rows } = app.size;
  useEffect(() => app.workspace?.settle());
  const isSmall = columns < smallest.columns || rows < smallest.rows;
  useEffect(() => {
    if (isSmall || !(app.workspace ?? app.login)) placeCursor(undefined);
  });
  const paint = { hasColors, placeCursor };
  if (isSmall) return <Text>{cut('Window too small', columns)}</Text>;
  if (app.workspace)
    return <WorkspaceView workspace={app.workspace} layout={app.workspace.layout} {...paint} />;
  if (app.login) return <LoginView page={app.login} columns={columns} rows={rows} {...paint} />;
  return <Text> </Text>;
}

type Paint = Omit<ViewDependencies, 'app'>;

function LoginView(props: Paint & { page: LoginPage; columns: number; rows: number }): ReactNode {
  const { page, columns, rows, hasColors, placeCursor } = props;
  const view = page.view(columns);
  useCursor(placeCursor, view.cursor, 1, 0);
  return (
    <Box flexDirection="column">
      <Rows rows={[bar(' Holdfast', '', columns)]} columns={columns} height={1} hasColors={hasColors} />
      <Rows rows={view.rows} columns={columns} height={rows - 2} hasColors={hasColors} />
      <Rows rows={[hintRow(page.hints, columns)]} columns={columns} height={1} hasColors={hasColors} />
    </Box>
  );
}

function WorkspaceView({
  workspace,
  layout,
  hasColors,
  placeCursor,
}: Paint & { workspace: Workspace; layout: Layout }): ReactNode {
  const { columns, rows } = layout;
  const lines = { columns, hasColors };
  return (
    <Box flexDirection="column">
      <Rows rows={[header(workspace, layout)]} height={1} {...lines} />
      <Box height={rows - 2}>
        {workspace.navigation.panel ? (
          <PanelView workspace={workspace} layout={layout} hasColors={hasColors} placeCursor={placeCursor} />
        ) : (
          <Panes workspace={workspace} layout={layout} hasColors={hasColors} placeCursor={placeCursor} />
        )}
      </Box>
      {workspace.noticeRow && <Rows rows={[workspace.noticeRow]} height={1} {...lines} />}
      <Rows rows={[footer(workspace, columns)]} height={1} {...lines} />
    </Box>
  );
}

function PanelView({
  workspace,
  layout,
  hasColors,
  placeCursor,
}: Paint & { workspace: Workspace; layout: Layout }): ReactNode {
  const { columns, rows } = layout.panel;
  const view = workspace.navigation.panel?.view(columns, rows);
  useCursor(placeCursor, view?.cursor, 2, 0);
  const title = rule([{ text: workspace.navigation.panel?.title ?? '', bold: true }], columns);
  return (
    <Rows rows={[title, ...(view?.rows ?? [])]} columns={columns} height={rows + 1} hasColors={hasColors} />
  );
}

function Panes({
  workspace,
  layout,
  hasColors,
  placeCursor,
}: Paint & { workspace: Workspace; layout: Layout }): ReactNode {
  const { list, isWide, rows, columns } = layout;
  const divider = Array.from({ length: rows - 2 }, () => row('│', { dim: true }));
  const right = columns - (list?.columns ?? 0) - 1;
  const left = isWide && list ? list.columns + 1 : 0;
  const view = conversationView(workspace, layout);
  useCursor(placeCursor, view?.cursor, 1, left);
  return (
    <>
      {list && (
        <Rows
          rows={listRows(workspace, list)}
          columns={list.columns}
          height={list.rows}
          hasColors={hasColors}
        />
      )}
      {isWide && <Rows rows={divider} columns={1} height={rows - 2} hasColors={hasColors} />}
      {view && <Rows rows={view.rows} columns={view.columns} height={rows - 2} hasColors={hasColors} />}
      {!view && isWide && (
        <Rows rows={welcome(workspace, right)} columns={right} height={rows - 2} hasColors={hasColors} />
      )}
    </>
  );
}

function useCursor(
  placeCursor: ViewDependencies['placeCursor'],
  cursor: CursorPosition | undefined,
  below: number,
  rightOf: number,
): void {
  useEffect(() => placeCursor(cursor && { row: cursor.row + below, column: cursor.column + rightOf }));
}

/** As many rows as fit, each cut to the width. */
function Rows(props: {
  rows: readonly Row[];
  columns: number;
  height: number;
  hasColors: boolean;
}): ReactNode {
  const { rows, columns, height, hasColors } = props;
  return (
    <Box flexDirection="column" width={columns} height={height} flexShrink={0}>
      {rows.slice(0, height).map((spans, i) => (
        <Text key={i} wrap="truncate">
          {cutRow(spans, columns).map((span, j) => (
            <Piece key={j} span={span} hasColors={hasColors} />
          ))}
          {spans.length === 0 || columnsOfRow(spans) === 0 ? ' ' : ''}
        </Text>
      ))}
    </Box>
  );
}

function Piece({ span, hasColors }: { span: Span; hasColors: boolean }): ReactNode {
  const { text, bold = false, dim = false, inverse = false, underline = false, tone } = span;
  const { italic = false, strike = false, found = false } = span;
  const color = tone && hasColors ? { color: colors[tone] } : {};
  return (
    <Text
      bold={bold || found}
      dimColor={dim}
      inverse={inverse || found}
      underline={underline}
      italic={italic}
      strikethrough={strike}
      {...color}
    >
      {splitSigns(text)}
    </Text>
  );
}

/** A row over the whole width, with text at both ends. */
function bar(left: string, right: string, columns: number): Row {
  const end = cut(right, Math.max(0, columns - 12));
  const room = Math.max(0, columns - columnsOf(end) - 1);
  return [{ text: `${fit(cutName(left, room), room)}${end} `, inverse: true }];
}

function header(workspace: Workspace, { columns, isWide, messages }: Layout): Row {
  const { text: whole, short, isGood } = workspace.data.connection;
  const text = isWide ? whole : short;
  const others = workspace.navigation.unreadElsewhere;
  const elsewhere = others > 0 ? ` · ${others} new elsewhere` : '';
  const quietEnd = workspace.data.model.quiet.end(serverClock.time());
  const quiet = quietEnd === undefined ? '' : ` · quiet until ${clockTime(quietEnd)}`;
  const title =
    !isWide && messages
      ? `${workspace.navigation.open?.title ?? ''}${elsewhere}`
      : `Holdfast · ${printable(workspace.username)}${quiet}`;
  const room = columns - columnsOf(title) - 5;
  return bar(` ${title}`, cut(isGood ? `● ${text}` : `○ ${text}`, Math.max(16, room)), columns);
}

function footer(workspace: Workspace, columns: number): Row {
  if (!workspace.notice) return hintRow(workspace.hints, columns, workspace.lastHints);
  const { text, tone } = workspace.notice;
  return cutRow([{ text: ` ${text}`, bold: true, tone }], columns);
}

function listRows(
  workspace: Workspace,
  { columns, rows }: { readonly columns: number; readonly rows: number },
): readonly Row[] {
  const { lines, marks, focus, open } = workspace.navigation;
  const { loaded, hasMore } = workspace.data.model.getSnapshot();
  if (lines.length === 0) {
    if (!loaded) return [row(' Loading…', { dim: true })];
    const lines = wrap('No conversations yet.', columns - 1).map((line) => row(` ${line}`));
    return [...lines, row(' n: find people', { dim: true }), row(' g: find channels', { dim: true })];
  }
  // A heading stands wherever the folder changes.
  const items = lines.flatMap((line, at) =>
    line.folder === lines[at - 1]?.folder
      ? [{ line, at }]
      : [line.folder ?? 'Other conversations', { line, at }],
  );
  const chosen = items.findIndex((item) => typeof item !== 'string' && item.at === marks.at);
  const { part } = around(items, chosen, rows);
  const hasFocus = focus === 'list';
  const shown = part.map((item) => {
    if (typeof item === 'string') return cutRow(row(` ─ ${item}`, { dim: true }), columns);
    const { line, at } = item;
    const isOpen = at === marks.open;
    // Visible messages count as read, before the servers confirm it.
    const isAtEnd = isOpen && open?.scroll.followsEnd && !open.hasSkipped && !open.thread;
    const isSeen = isAtEnd && workspace.layout.messages && workspace.isWatched;
    const shownLine = isSeen ? { ...line, unread: 0, mentions: 0, counted: 0 } : line;
    return lineRow(shownLine, columns, { isHere: at === marks.at, isOpen, hasFocus });
  });
  return hasMore ? [...shown, row(' more…', { dim: true })] : shown;
}

function welcome(workspace: Workspace, columns: number): readonly Row[] {
  const { waiting, refused } = workspace.data.model.getSnapshot();
  const lines: Row[] = [
    row(''),
    ...wrap('Choose a conversation, or press n to find people or g to find channels.', columns - 3).map(
      (line) => row(`  ${line}`, { dim: true }),
    ),
  ];
  if (waiting > 0) lines.push(row(`  Waiting to be sent: ${waiting}`));
  if (refused > 0) lines.push(row(`  Not sent: ${refused} (marked with ! in the list)`, { tone: 'bad' }));
  return lines;
}

/** As many hints as fit, and `last` at the right end. */
function hintRow(hints: readonly Hint[], columns: number, last: readonly Hint[] = []): Row {
  const end = hintSpans(last, columns);
  if (end.length === 0) return hintSpans(hints, columns);
  const start = hintSpans(hints, columns - columnsOfRow(end) - 2);
  const between = columns - columnsOfRow(start) - columnsOfRow(end) - 1;
  return [...start, { text: ' '.repeat(Math.max(0, between)) }, ...end];
}

function hintSpans(hints: readonly Hint[], columns: number): Row {
  const spans: Span[] = [];
  let used = 0;
  for (const [key, does] of hints) {
    const before = used === 0 ? ' ' : '   ';
    const width = before.length + columnsOf(key) + 1 + columnsOf(does);
    if (used + width > columns) break;
    spans.push({ text: before }, { text: key, bold: true }, { text: ` ${does}` });
    used += width;
  }
  return spans;
}
