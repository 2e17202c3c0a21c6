import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatModel } from '../../../client/chat-model.js';
import { ScheduledClient } from '../../../client/rpc/scheduled-client.js';
import type { Look } from '../../render/row.js';

export type UnsentScheduledNoticeDependencies = {
  readonly client: ChatClient;
  readonly model: ChatModel;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** Tells of scheduled messages that were not sent: after connecting, and whenever there is a further one. */
export class UnsentScheduledNotice {
  private readonly end = new AbortController();
  private told: readonly string[] = [];
  private unsubscribe: readonly (() => void)[] = [];

  constructor(private readonly dependencies: UnsentScheduledNoticeDependencies) {}

  start(): void {
    const { model } = this.dependencies;
    let wasConnected = false;
    this.unsubscribe = [
      model.subscribe(() => {
        const isConnected = model.getSnapshot().connection.state === 'connected';
        if (isConnected && !wasConnected) void this.check();
        wasConnected = isConnected;
      }),
      model.on((event) => {
        const isStale = event.type === 'resync' && event.conversationId === undefined;
        if (isStale || event.type === 'scheduledChanged') void this.check();
      }),
    ];
  }

  close(): void {
    for (const stop of this.unsubscribe) stop();
    this.end.abort();
  }

  private async check(): Promise<void> {
    const { client, say } = this.dependencies;
    // The next connection asks again.
    const messages = await ScheduledClient.of(client)
      .list({ signal: this.end.signal })
      .catch(() => undefined);
    if (!messages) return;
    const ids = messages.filter(({ refusal }) => refusal).map(({ id }) => id);
    const what = ids.length === 1 ? 'A scheduled message was' : `${ids.length} scheduled messages were`;
    if (ids.some((id) => !this.told.includes(id))) say(`${what} not sent: Ctrl-O, then l.`, 'bad');
    this.told = ids;
  }
}
