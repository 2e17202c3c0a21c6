import { Observable } from '../../../../src/client/async/observable.js';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import type { PendingUrgent } from '../../../../src/client/rpc/urgent-client.js';
import { LiveList } from '../../../../src/client/state/live-list.js';
import type { ChatEvent, Message } from '../../../../src/client/types.js';
import type { OpenSession } from '../../session/app.js';

const lists = new WeakMap<OpenSession['model'], PendingList>();

/** The urgent messages that wait for the user. Stays current as long as the session's model lives. */
export class PendingList {
  private readonly list = new LiveList<PendingUrgent>(async (signal) => this.client.listPending({ signal }));
  /** These fall silent without waiting for the next list, and a list that was on its way cannot revive them. */
  private readonly ended = new Set<string>();
  private readonly view = new Observable(() =>
    this.listed().filter(({ message }) => !this.ended.has(keyOf(message))),
  );
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;

  private constructor(private readonly client: UrgentClient) {}

  static of({ model, session }: OpenSession): PendingList {
    const known = lists.get(model);
    if (known) return known;
    const list = new PendingList(UrgentClient.of(session.client));
    lists.set(model, list);
    list.start(model);
    return list;
  }

  async acknowledge(message: Message): Promise<void> {
    await this.client.acknowledge(message);
    this.end(message);
  }

  private start(model: OpenSession['model']): void {
    const refresh = () => {
      if (this.listed().length > 0) this.list.refresh();
    };
    this.list.subscribe(() => this.view.changed());
    this.list.start(model, 'resync');
    model.on((event) => this.apply(event));
    model.quiet.subscribe(refresh);
    model.blocked.subscribe(refresh);
  }

  private apply(event: ChatEvent): void {
    if (event.type === 'message' || event.type === 'messageChanged') {
      const { content } = event.message;
      if (content?.type !== 'urgent') return;
      if (content.state !== 'open') this.end(event.message);
      this.list.refresh();
    } else if (event.type === 'messageDeleted' || event.type === 'conversationLeft') {
      if (this.listed().some(({ message }) => message.conversationId === event.conversationId))
        this.list.refresh();
    }
  }

  private end(message: Message): void {
    this.ended.add(keyOf(message));
    this.view.changed();
  }

  private listed(): readonly PendingUrgent[] {
    return this.list.getSnapshot().items ?? [];
  }
}

/** With the time, because numbers are given again after a restore. */
function keyOf({ conversationId, seq, createTime }: Message): string {
  return `${conversationId} ${seq} ${createTime}`;
}
