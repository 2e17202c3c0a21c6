import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { AdminClient } from '../../../client/rpc/admin-client.js';
import { announcedConditions } from '../../../client/rules/conditions.js';
import { LiveList, type ListModel } from '../../../client/state/live-list.js';
import type { ClusterCondition } from '../../../client/types.js';
import type { Row } from '../../render/row.js';

/** Milliseconds between requests for the status. */
const interval = 60_000;

/** Shows owners and admins the worst announced condition. Other people's clients ask only for the role, once per connection. */
export class HealthLine {
  private readonly closing = new AbortController();
  private readonly list: LiveList<ClusterCondition>;
  private isStaff = false;
  private polling: Promise<void> | undefined;

  constructor(
    private readonly client: ChatClient,
    private readonly model: ListModel,
  ) {
    const { signal } = this.closing;
    this.list = new LiveList(async () => this.load(), { signal, clock: client.clock });
  }

  /** Undefined without conditions. The number comes first, because a narrow screen cuts the end. */
  get row(): Row | undefined {
    const { items = [], error } = this.list.getSnapshot();
    if (this.isStaff && error?.reason === 'STORE_UNAVAILABLE')
      return [
        {
          text: ' Critical: The database is unavailable. Run "holdfast doctor" on a server.',
          bold: true,
          tone: 'bad',
        },
      ];
    const [worst, ...others] = items;
    if (!worst) return undefined;
    const isCritical = worst.severity === 'critical';
    const label = `${isCritical ? 'Critical' : 'Warning'}${others.length > 0 ? ` (+${others.length} more)` : ''}`;
    const text = ` ${label}: ${printable(worst.message)}`;
    return [isCritical ? { text, bold: true, tone: 'bad' } : { text }];
  }

  start(redraw: () => void): void {
    this.list.subscribe(redraw);
    this.list.start(this.model, () => false);
  }

  close(): void {
    this.closing.abort();
  }

  private async load(): Promise<readonly ClusterCondition[]> {
    const { signal } = this.closing;
    const { role } = await AdminClient.of(this.client).standing({ signal });
    this.isStaff = role === 'owner' || role === 'administrator';
    if (!this.isStaff) return [];
    this.polling ??= this.poll();
    return announcedConditions(await this.client.status({ signal }));
  }

  private async poll(): Promise<void> {
    const { signal } = this.closing;
    while (!signal.aborted) {
      await this.client.clock.wait(interval, signal);
      if (this.isStaff) this.list.refresh();
    }
  }
}
