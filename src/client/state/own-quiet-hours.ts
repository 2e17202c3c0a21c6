import { quietEnd } from '../../model/quiet/quiet-end.js';
import type { QuietHours } from '../../model/quiet/quiet-hours.js';
import { Observable } from '../async/observable.js';
import type { ChatClient } from '../chat-client.js';
import { QuietHoursClient, type QuietHoursUpdate } from '../rpc/quiet-hours-client.js';
import { serverClock } from '../transport/server-clock.js';
import type { Time } from '../types.js';
import { LiveList, type ListModel } from './live-list.js';

/** Milliseconds after which the periods are asked for again. They reach a week ahead. */
const freshFor = 86_400_000;

const never: QuietHours = {
  timeZone: '',
  hours: [],
  periods: [],
  people: [],
  words: [],
  mentions: false,
  conversations: [],
};

/** The user's quiet hours, as last reported by a server. Listeners are also called when quiet hours begin or end. */
export class OwnQuietHours {
  private readonly view = new Observable(() => ({ ...this.hours }));
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private hours = never;
  private readonly list: LiveList<QuietHours>;
  private planned = new AbortController();

  constructor(
    private readonly client: Pick<ChatClient, 'extend' | 'clock'>,
    private readonly signal: AbortSignal,
  ) {
    signal.addEventListener('abort', () => this.planned.abort());
    this.list = new LiveList(
      async (closing) => [await QuietHoursClient.of(client).get({ signal: closing })],
      {
        signal,
        clock: client.clock,
        onItems: ([hours = never]) => this.set(hours),
      },
    );
  }

  start(model: ListModel): void {
    this.list.start(model, 'quietChanged');
  }

  /** When the quiet hours of a conversation end; undefined if it is not quiet. Default: the user's own. */
  end(now: Time, conversationId?: string): Time | undefined {
    return quietEnd(this.hours, now, conversationId);
  }

  /** Throws ClientError. */
  async update(wish: QuietHoursUpdate): Promise<void> {
    const { signal } = this;
    this.list.set([await QuietHoursClient.of(this.client).update(wish, { signal })]);
  }

  /** Errors change nothing. */
  async load(): Promise<void> {
    await this.list.load();
  }

  private set(hours: QuietHours): void {
    this.hours = hours;
    this.view.changed();
    this.planned.abort();
    this.planned = new AbortController();
    if (!this.signal.aborted) void this.follow(this.planned.signal);
  }

  /** Tells the listeners of each beginning and end, and asks for later ones in time. */
  private async follow(signal: AbortSignal): Promise<void> {
    const { periods, conversations } = this.hours;
    const all = [periods, ...conversations.map((one) => one.periods)].flat();
    const times = all.flatMap(({ start, end }) => [start, end]);
    if (times.length === 0) return;
    const { clock } = this.client;
    const loaded = clock.now();
    while (clock.now() - loaded < freshFor) {
      const now = serverClock.time();
      const next = Math.min(...times.filter((time) => time > now)) - now;
      await clock.wait(Math.min(next, freshFor), signal);
      if (signal.aborted) return;
      this.view.changed();
    }
    await this.load();
  }
}
