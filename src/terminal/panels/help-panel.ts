import type { Key } from '../input/key-parser.js';
import { messageHelp } from '../input/message-keys.js';
import { shortcut } from '../input/shortcut.js';
import type { Hint } from '../input/shortcut.js';
import { row } from '../render/row.js';
import type { Row } from '../render/row.js';
import { wrap } from '../render/text.js';
import type { Panel, PanelHost, View } from '../widgets/panel.js';

type Line = readonly [keys: string, does: string] | string;

/** Also the source of the table in docs/user/terminal.md. */
export const helpLines: readonly Line[] = [
  'Everywhere',
  ['F1, or ? outside of a text', 'these keys'],
  ['Tab, Shift-Tab', 'conversations, messages, the text'],
  ['Esc', 'from the text to the messages, and from there to the conversations'],
  ['Alt-↑ Alt-↓', 'the conversation above or below'],
  ['Ctrl-N', 'find people and your groups'],
  ['Ctrl-R', 'search the messages of all conversations'],
  ['Ctrl-F', 'search the open conversation'],
  ['Ctrl-G', 'details of the open conversation: members, notifications, leaving it'],
  ['Ctrl-O', 'groups, settings, quiet hours, devices, cluster, log out'],
  ['Ctrl-L', 'draw the screen again'],
  ['Ctrl-Z', 'back to the shell; fg returns'],
  ['Ctrl-C', 'quit; drafts and unsent messages are kept'],
  'Conversations',
  ['↑ ↓ PgUp PgDn', 'choose'],
  ['Enter', 'open'],
  ['g', 'find and join groups, make one'],
  ['t', 'threads that you follow'],
  ['u', 'mark it as unread, on all your devices'],
  ['x', 'mark all conversations as read'],
  ['p  e', 'pin it to the top, archive it; again: put it back'],
  ['i', 'activity: mentions, replies and keyword hits'],
  ['m', 'messages that you have saved'],
  ['l', 'scheduled messages'],
  ['n  s  d  c  q', 'find people, settings, devices, cluster, quit'],
  'Messages',
  ['↑ ↓', 'choose a message'],
  ['PgUp PgDn Home End', 'scroll; End: the newest message'],
  ['/', 'search them; n: the next older match, N: the next newer one'],
  ['Enter', 'vote in a poll or close it; tick your own tasks; see acknowledgements'],
  ...messageHelp,
  ['r', 'mark the whole conversation as read'],
  'A thread',
  ['Esc in its messages', 'back to the group'],
  ['Ctrl-G', 'follow it or stop, change its title'],
  ['Alt-G', 'show the next reply in the group, too'],
  'The text',
  ['Enter', 'send'],
  ['Alt-Enter, Ctrl-J', 'a new line'],
  ['Ctrl-S', 'send later; without a text: scheduled messages'],
  ['Ctrl-P', 'send files, with what is written'],
  ['Alt-P', 'create a poll'],
  ['Alt-U', 'send what is written as an urgent message'],
  ['Alt-A', 'acknowledge an urgent message; also outside the text'],
  ['Ctrl-T', 'look at the draft of another device, where there is one'],
  ['Tab after @, #', 'in a group: a member; a group. Again: the next one'],
  ['PgUp PgDn', 'scroll the messages; End at the end of a line: the newest'],
  ['Ctrl-A Ctrl-E', 'the beginning, the end of the line'],
  ['Ctrl-W Ctrl-U Ctrl-K', 'cut a word, to the beginning, to the end of the line'],
  ['Ctrl-Y', 'insert the last cut text'],
  'Formatting',
  ['*bold*  _italic_', 'also **bold**'],
  ['~strike~  `code`', 'also ~~strike~~'],
  ['```', 'before and after lines of code'],
  ['>', 'and a space before a line: a quote'],
  ['-  1.', 'and a space before two or more lines: a list'],
  ['- [ ]  ##', 'and a space before a line: a task, a heading'],
  ['[label](address)', 'a link'],
  ['| a | b |', 'on two or more lines: a table'],
];

const keyColumns = 28;

/** Every key. */
export class HelpPanel implements Panel {
  readonly title = 'Keys';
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
