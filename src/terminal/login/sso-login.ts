import { openBrowser } from '../../client-node/open-browser.js';
import type { ChatClient } from '../../client/chat-client.js';
import { printable } from '../../client/display-text/printable.js';
import { SignInClient, type SignInWay } from '../../client/login/sign-in-client.js';
import { logInWithSso, type ShownCode } from '../../client/login/sso-login.js';
import type { SavedSession } from '../../client/types.js';
import type { Key } from '../input/key-parser.js';
import { shortcut, type Hint } from '../input/shortcut.js';
import { row, type Row } from '../render/row.js';
import { wrap } from '../render/text.js';
import { sentence } from '../widgets/form.js';
import type { View } from '../widgets/panel.js';

type Parts = {
  readonly client: ChatClient;
  readonly deviceName: string;
  readonly redraw: () => void;
  readonly requireWritable: (username: string) => Promise<void>;
  readonly onLoggedIn: (saved: SavedSession) => Promise<void>;
};

/** Logging in through an organisation's provider: in a browser, here or on another device. */
export class SsoLogin {
  private ways: readonly SignInWay[] = [];
  private way: SignInWay | undefined;
  private code: ShownCode | undefined;
  private problem = '';
  private stop = new AbortController();

  constructor(private readonly parts: Parts) {
    // The servers may not answer yet.
    SignInClient.of(parts.client)
      .ways()
      .then(
        ({ providers }) => {
          this.ways = providers.slice(0, 9);
          parts.redraw();
        },
        () => undefined,
      );
  }

  get isOpen(): boolean {
    return this.way !== undefined;
  }

  get hints(): readonly Hint[] {
    return [
      ['Esc', 'back'],
      ['^C', 'quit'],
    ];
  }

  /** What the page for logging in says about it. */
  get offers(): readonly string[] {
    return this.ways.map(({ name }, i) => ` Press Alt-${i + 1} to sign in with ${printable(name)}.`);
  }

  /** Returns whether the key is for this. */
  onKey(key: Key): boolean {
    const pressed = shortcut(key);
    if (this.isOpen) {
      if (pressed === 'escape') this.leave();
      return true;
    }
    const way = this.ways[Number(/^alt\+([1-9])$/.exec(pressed)?.[1] ?? 0) - 1];
    if (way) void this.begin(way);
    return way !== undefined;
  }

  view(columns: number): View {
    const { way, code, problem } = this;
    const lines = (text: string): Row[] => wrap(text, columns - 2).map((line) => row(` ${line}`));
    const rows: Row[] = [row(` ${printable(way?.name ?? '')}`, { bold: true }), row('')];
    if (problem !== '')
      rows.push(...wrap(problem, columns - 2).map((line) => row(` ${line}`, { tone: 'bad' })));
    else if (code) {
      rows.push(
        ...lines("Finish signing in with your browser. If it didn't open, go to this address on any device:"),
      );
      rows.push(row(''), ...lines(printable(code.url)), row(''), ...lines('Then enter this code:'), row(''));
      rows.push(row(` ${printable(code.code)}`, { bold: true }));
    } else rows.push(...lines('Contacting the server…'));
    return { rows, cursor: undefined };
  }

  private leave(): void {
    this.stop.abort();
    this.way = undefined;
    this.parts.redraw();
  }

  private async begin(way: SignInWay): Promise<void> {
    const { client, deviceName, redraw, requireWritable, onLoggedIn } = this.parts;
    const stop = new AbortController();
    Object.assign(this, { way, stop, code: undefined, problem: '' });
    redraw();
    const show = (code: ShownCode) => {
      this.code = code;
      openBrowser(code.urlWithCode);
      redraw();
    };
    try {
      await requireWritable('');
      const device = { deviceName, client: 'terminal' as const };
      const request = { provider: way.id, device, username: '', show, signal: stop.signal };
      const { saved } = await logInWithSso(client, request);
      await onLoggedIn(saved);
    } catch (error) {
      if (stop.signal.aborted) return;
      this.problem = sentence(error);
      redraw();
    }
  }
}
