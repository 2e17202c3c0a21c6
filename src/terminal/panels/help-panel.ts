import type { Key } from '../input/key-parser.js';
import { messageHelp } from '../input/message-keys.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { row, type Row } from '../render/row.js';
import { wrap } from '../render/text.js';
import type { Panel, PanelHost, View } from '../widgets/panel.js';

type Line = readonly [keys: string, does: string] | string;

/** Also the source of the table in docs/user/terminal.md. */
export const helpLines: readonly Line[] = [
  'Everywhere',
  ['F1, or ? when not typing', 'show this help'],
  ['Tab, Shift-Tab', 'switch between the conversation list, messages and the message box'],
  ['Esc', 'go from the message box to the messages, then to the conversation list'],
  ['Alt-↑ Alt-↓', 'open the previous or next conversation'],
  ['Ctrl-N', 'find people, or channels you have joined'],
  ['Ctrl-R', 'search all conversations'],
  ['Ctrl-F', 'search this conversation'],
  ['Ctrl-G', 'show conversation details: members, notifications, leave'],
  ['Ctrl-O', 'open the menu: channels, settings, quiet hours, devices, cluster, sign out'],
  ['Ctrl-L', 'redraw the screen'],
  ['Ctrl-Z', 'suspend to the shell (run fg to return)'],
  ['Ctrl-C', 'quit (drafts and unsent messages are saved)'],
  'Conversation list',
  ['↑ ↓ PgUp PgDn', 'choose a conversation'],
  ['Enter', 'open the conversation'],
  ['g', 'browse, join or create channels'],
  ['t', 'show threads you follow'],
  ['u', 'mark as unread on all your devices'],
  ['x', 'mark all conversations as read'],
  ['p', 'pin to the top, or unpin'],
  ['e', 'archive or unarchive'],
  ['i', 'show activity: mentions, replies and keyword matches'],
  ['m', 'show saved messages'],
  ['l', 'show scheduled messages'],
  ['n', 'find people'],
  ['s', 'open settings'],
  ['d', 'show your devices'],
  ['c', 'show the cluster'],
  ['q', 'quit'],
  'Messages',
  ['↑ ↓', 'choose a message'],
  ['PgUp PgDn Home End', 'scroll (End jumps to the newest message)'],
  ['/', 'search, then press n for an older match or N for a newer one'],
  ['Enter', 'vote in a poll or close it, check off your tasks, or view acknowledgments'],
  ...messageHelp,
  ['r', 'mark the whole conversation as read'],
  'Thread',
  ['Esc when not typing', 'go back to the channel'],
  ['Ctrl-G', 'follow, unfollow or rename the thread'],
  ['Alt-G', 'also send your next reply to the channel'],
  'Message box',
  ['Enter', 'send'],
  ['Alt-Enter, Ctrl-J', 'add a new line'],
  ['Ctrl-S', 'send later (if the box is empty, show scheduled messages)'],
  ['Ctrl-P', 'attach files and send them with your message'],
  ['Alt-P', 'create a poll'],
  ['Alt-U', 'send your message as urgent'],
  ['Alt-A', 'acknowledge an urgent message (also works outside the message box)'],
  ['Ctrl-T', 'view a newer draft from another device'],
  ['Tab after @ or #', 'autocomplete a member or channel name (press again for the next match)'],
  ['PgUp PgDn', 'scroll the messages (End jumps to the newest if the cursor is at the end of a line)'],
  ['Ctrl-A Ctrl-E', 'move to the start or end of the line'],
  ['Ctrl-W', 'cut the previous word'],
  ['Ctrl-U Ctrl-K', 'cut to the start or end of the line'],
  ['Ctrl-Y', 'paste the text you last cut'],
  'Formatting',
  ['*bold*  _italic_', 'bold and italic (**bold** works too)'],
  ['~strike~  `code`', 'strikethrough and code (~~strike~~ works too)'],
  ['```', 'code block (type it before and after the code)'],
  ['> text', 'quote'],
  ['- item  1. item', 'list (two or more lines)'],
  ['- [ ] text', 'task'],
  ['## text', 'heading'],
  ['[label](URL)', 'link'],
  ['| a | b |', 'table (two or more lines)'],
];

const keyColumns = 28;

/** Every key. */
export class HelpPanel implements Panel {
  readonly title = 'Keyboard shortcuts';
  readonly hints: readonly Hint[] = [
    ['↑↓', 'scroll'],
    ['Esc', 'back'],
  ];
  private top = 0;
  private height = 1;
  private count = 0;

  constructor(private readonly host: PanelHost) {}

  onKey(key: Key): boolean {
    const steps: Readonly<Record<string, number>> = {
      down: 1,
      up: -1,
      pagedown: this.height - 1,
      pageup: 1 - this.height,
      home: -this.count,
      end: this.count,
    };
    const step = steps[shortcut(key)];
    if (step === undefined) this.host.back();
    else this.top = Math.max(0, Math.min(this.count - this.height, this.top + step));
    return true;
  }

  view(columns: number, height: number): View {
    const isWide = columns >= 64;
    const rows: Row[] = [];
    for (const line of helpLines) {
      if (typeof line === 'string') {
        rows.push(...(rows.length > 0 ? [row('')] : []), row(` ${line}`, { bold: true, underline: true }));
        continue;
      }
      const [keys, does] = line;
      const indent = isWide ? keyColumns : 4;
      const told = wrap(does, columns - indent - 1);
      if (!isWide) rows.push(row(` ${keys}`, { bold: true }));
      told.forEach((part, i) => {
        const before = isWide && i === 0 ? ` ${keys.padEnd(indent - 1)}` : ' '.repeat(indent);
        rows.push([{ text: before, bold: true }, { text: part }]);
      });
    }
    this.height = height;
    this.count = rows.length;
    this.top = Math.max(0, Math.min(this.top, rows.length - height));
    return { rows: rows.slice(this.top, this.top + height) };
  }
}
