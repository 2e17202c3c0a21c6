import { printable } from '../../../client/display-text/printable.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { Invitation } from '../../../client/types.js';
import { day } from '../../../platform/time/durations.js';
import type { Key } from '../../input/key-parser.js';
import { shortcut, type Hint } from '../../input/shortcut.js';
import { dateAndTime } from '../../render/dates.js';
import { row } from '../../render/row.js';
import { cut, wrap } from '../../render/text.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import { LoadedList } from '../../widgets/loaded-list.js';
import type { Panel, PanelOpener, View } from '../../widgets/panel.js';
import { askHistory, type GroupPanelDependencies } from './group-panel.js';

/** Servers allow 30 days by their own clocks, which may differ from this one. */
const month = 30 * day - 3_600_000;

/** Lists the invitations to a group with their links, creates and revokes them. */
export class InvitationsPanel implements Panel {
  readonly title = 'Invite links';
  readonly hints: readonly Hint[] = [
    ['n', 'new'],
    ['↑↓', 'choose'],
    ['x', 'revoke'],
    ['Esc', 'back'],
  ];
  private readonly list: LoadedList<Invitation>;

  constructor(
    private readonly host: PanelOpener,
    private readonly parts: Omit<GroupPanelDependencies, 'say'>,
  ) {
    const { client, conversation } = parts;
    this.list = new LoadedList(host.redraw, async (signal) =>
      client.groups.listInvitations(conversation.id, { signal }),
    );
    void this.list.load();
  }

  onKey(key: Key): boolean {
    const name = shortcut(key);
    const { chosen } = this.list;
    switch (name) {
      case 'escape':
        this.host.back();
        return true;
      case 'n':
        askHistory(this.host, this.parts.conversation, (allHistory) => this.askUse(allHistory));
        return true;
      case 'x':
      case 'delete':
        if (chosen) void this.revoke(chosen);
        return true;
      default:
        return this.list.onKey(name);
    }
  }

  view(columns: number, height: number): View {
    const { items, problem, chosen } = this.list;
    if (problem !== undefined) return { rows: [row(cut(` ${problem}`, columns), { tone: 'bad' })] };
    if (!items) return { rows: [row(' Loading…', { dim: true })] };
    if (items.length === 0) return { rows: [row(' No invite links yet. Press n to create one.')] };
    const link = wrap(chosen?.link ?? '', columns - 2).map((line) => row(` ${line}`, { bold: true }));
    const rows = this.list.rows(columns, Math.max(1, height - link.length - 1), textOf);
    return { rows: [...rows, row(''), ...link] };
  }

  close(): void {
    this.list.close();
  }

  private askUse(allHistory: boolean): void {
    const create = async (maxUses: number, time: number) => {
      const { client, conversation } = this.parts;
      const expireTime = serverClock.time() + time;
      await client.groups.createInvitation({
        conversationId: conversation.id,
        maxUses,
        expireTime,
        allHistory,
      });
      this.host.back(this);
      void this.list.load();
    };
    this.host.show(
      new ChoicePanel(this.host, 'Who can use the link?', '', [
        { key: 'o', label: 'one person (expires in a week)', run: () => create(1, 7 * day) },
        { key: 'e', label: 'anyone with the link (expires in a week)', run: () => create(0, 7 * day) },
        { key: 'm', label: 'anyone with the link (expires in a month)', run: () => create(0, month) },
      ]),
    );
  }

  private async revoke({ id: invitationId }: Invitation): Promise<void> {
    const { client, conversation } = this.parts;
    await this.list.attempt(async () => {
      await client.groups.revokeInvitation({ conversationId: conversation.id, invitationId });
      await this.list.load();
    });
  }
}

function textOf({ expireTime, uses, maxUses, creator }: Invitation): string {
  const used = maxUses === 0 ? `${uses} joined` : `${uses} of ${maxUses} joined`;
  return `expires ${dateAndTime(expireTime)} · ${used} · ${printable(creator)}`;
}
