import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { clientText } from '../../../client/display-text/session-text.js';
import type { RequestOptions } from '../../../client/transport/failover.js';
import type { Session } from '../../../client/types.js';
import type { Key } from '../../input/key-parser.js';
import { shortcut, type Hint } from '../../input/shortcut.js';
import { dateAndTime } from '../../render/dates.js';
import { row, type Row } from '../../render/row.js';
import { cut } from '../../render/text.js';
import { LoadedList } from '../../widgets/loaded-list.js';
import type { Panel, PanelHost, View } from '../../widgets/panel.js';

/** Lists the person's sessions, and can end them. */
export class SessionsPanel implements Panel {
  readonly title = 'Devices';
  readonly hints: readonly Hint[] = [
    ['↑↓', 'choose'],
    ['x', 'sign out'],
    ['o', 'sign out all others'],
    ['y', 'that was me'],
    ['Esc', 'back'],
  ];
  private readonly list: LoadedList<Session>;
  /** What the person has to confirm: the end of the chosen session, or of all others. */
  private asking: 'chosen' | 'others' | undefined;

  constructor(
    private readonly host: PanelHost,
    private readonly parts: {
      readonly client: ChatClient;
      readonly logOut: () => Promise<void>;
      /** Asks for a new password. */
      readonly newPassword: () => void;
    },
  ) {
    this.list = new LoadedList(host.redraw, async (signal) => parts.client.listSessions({ signal }));
    void this.list.load();
  }

  onKey(key: Key): boolean {
    const name = shortcut(key);
    const { chosen } = this.list;
    const { asking } = this;
    if (asking) {
      this.asking = undefined;
      if (asking === 'chosen' && name === 'x' && chosen) void this.end(chosen);
      if (asking === 'others' && name === 'o')
        void this.change((client, options) => client.revokeOtherSessions(options));
      return true;
    }
    if (name === 'escape') this.host.back();
    else if ((name === 'x' || name === 'delete') && chosen) this.asking = 'chosen';
    else if (name === 'o') this.asking = 'others';
    else if (name === 'y' && chosen) {
      const request = { sessionId: chosen.id, confirm: true };
      void this.change((client, options) => client.updateSession(request, options));
    } else return this.list.onKey(name);
    return true;
  }

  view(columns: number, height: number): View {
    const { items, problem, chosen } = this.list;
    const rows: Row[] = [];
    if (problem !== undefined) rows.push(row(cut(` ${problem}`, columns), { tone: 'bad' }));
    if (!items && problem === undefined) rows.push(row(' Loading…', { dim: true }));
    rows.push(...this.list.rows(columns, Math.max(1, height - 4), textOf));
    if (this.asking) {
      const question =
        this.asking === 'others'
          ? ` Sign out all other devices${items?.some((one) => one.onCallToken) ? ' and revoke your on-call tokens' : ''}? Press o to confirm.`
          : chosen?.current
            ? ' Sign out this device? Press x to confirm.'
            : ' Sign out the selected device? Press x to confirm.';
      rows.push(row(''), row(cut(question, columns), { bold: true }));
    }
    return { rows };
  }

  close(): void {
    this.list.close();
  }

  private async change(
    call: (client: ChatClient, options: RequestOptions) => Promise<unknown>,
  ): Promise<void> {
    await this.list.attempt(async () => {
      await call(this.parts.client, { signal: this.list.signal });
      await this.list.load();
    });
  }

  private async end({ id, current, isNew = false }: Session): Promise<void> {
    await this.list.attempt(async () => {
      if (current) await this.parts.logOut();
      else await this.parts.client.revokeSession(id, { signal: this.list.signal });
      // Somebody else knows the password.
      if (isNew) this.parts.newPassword();
      else if (!current) await this.list.load();
    });
  }
}

function textOf(session: Session): string {
  const { createTime, useTime, current, isNew = false } = session;
  const mark = current ? '  (this device)' : isNew ? '  (new)' : '';
  const used = current ? '' : `, last used ${dateAndTime(useTime).slice(0, 10)}`;
  return `${dateAndTime(createTime)}  ${describe(session)}${used}${mark}`;
}

/** Its name, what kind of client it is, and where it is. */
export function describe(session: Session): string {
  const { deviceName, address = '' } = session;
  const parts = [deviceName, clientText(session), address];
  return printable([...new Set(parts)].filter((part) => part !== '').join(', '));
}
