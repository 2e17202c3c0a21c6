import { randomUUID } from 'node:crypto';
import type { WebSocket } from 'ws';
import { isOutage, type EventLoss } from '../../../features/integrations/bots/event-queue/event-losses.js';
import type { EventQueue } from '../../../features/integrations/bots/event-queue/event-queue.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { QueuedEventRecord } from '../../../features/integrations/bots/event-queue/bot-event-tables.js';
import { fieldsOf } from '../../../chat/tables/stored-content.js';
import type { Chat } from '../../../features/create-chat.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import { congestedBytes, silenceTimeout } from '../../exchange/exchange-limits.js';
import { MeteredWebSocket, normalClosure } from '../../exchange/metered-websocket.js';
import { textSize } from '../../../rpc/request-size.js';
import type { MemoryHold } from '../../../rpc/limits/request-memory.js';
import { maxRequestBytes } from '../../../rpc/parse-request.js';
import { Refusal } from '../../../rpc/refusal.js';
import { RequestContext, type ServerContext } from '../../../rpc/request-context.js';
import type { RequestLog } from '../../../rpc/request-log.js';
import { parseJson } from '../arguments.js';
import { errorName } from '../error-names.js';
import { appId } from '../ids.js';
import { SlackError } from '../method.js';
import { Warnings } from '../warnings.js';
import { envelopeOf, lossEnvelope } from './envelopes.js';
import { hasContent, respond } from './responses.js';

/** Milliseconds between looks for overdue events. Each begins with a ping. */
const idleInterval = 3_000;

export type ConnectionContext = {
  readonly base: ServerContext<Chat>;
  readonly log: RequestLog;
  readonly address: string;
  readonly bot: Caller;
  /** As the bot reaches the service. */
  readonly origin: string;
};

/** `ticket`: for a command's answer. */
type Sent = {
  readonly event: QueuedEventRecord;
  readonly ticket: string | undefined;
  isConfirmed: boolean;
};

/** Sends a token's events over one WebSocket, and stores the confirmations (docs/api/socket-mode.md). */
export class Connection extends MeteredWebSocket {
  private readonly ended = new AbortController();
  private readonly queue: EventQueue;
  private readonly sent = lruCache<string, Sent>(2_000);
  /** Confirmed or given up, which the store does not know yet. */
  private readonly finished = new Map<string, QueuedEventRecord>();
  private saving: Promise<void> | undefined;
  private hasNews = false;
  private resume: (() => void) | undefined;
  private ping: { readonly text: string; readonly done: () => void } | undefined;

  constructor(
    webSocket: WebSocket,
    hold: MemoryHold,
    private readonly context: ConnectionContext,
  ) {
    super(webSocket, hold);
    this.queue = context.base.chat.botEvents.queue(context.bot, (loss) => this.sendLoss(loss));
    webSocket.on('pong', (data) => {
      if (data.toString() === this.ping?.text) this.ping.done();
    });
  }

  /** The subscription wakes the connection, and ends it with its token or its node. Never throws. */
  async run(): Promise<void> {
    const { base, bot } = this.context;
    const request = {
      cursors: new Map<string, number>(),
      resumeToken: '',
      kinds: ['direct', 'group'],
      changes: true,
      personal: true,
      threads: true,
    } as const;
    let sending: Promise<void> | undefined;
    let unfollow: (() => void) | undefined;
    try {
      unfollow = base.chat.botReads.follow(bot);
      for await (const { body } of base.chat.delivery.subscribe(bot, request, {
        signal: this.ended.signal,
      })) {
        sending ??= this.sendAll().catch((error: unknown) => this.onError(error));
        this.queue.notice(body);
        this.wake();
      }
    } catch (error) {
      this.onError(error);
    } finally {
      unfollow?.();
    }
  }

  onMessage(data: Buffer): void {
    if (data.length > maxRequestBytes) {
      this.onError(new ChatError('REQUEST_TOO_LARGE'));
      return;
    }
    const { base, bot } = this.context;
    base.limits.parsed
      .run(bot.sessionId, textSize(data), async () => this.take(data))
      .catch((error: unknown) => this.onError(error));
  }

  private async take(data: Buffer): Promise<void> {
    try {
      const { envelope_id: id, payload } = fieldsOf(parseJson(data.toString()));
      const sent = typeof id === 'string' ? this.sent.get(id) : undefined;
      if (sent && !sent.isConfirmed) await this.confirm(sent, payload);
    } catch {
      this.onError(new ChatError('REQUEST_MALFORMED'));
    }
  }

  onError(error: unknown): void {
    if (!this.isOpen()) return;
    const { reason, code } = this.report(error);
    if (reason === 'SHUTTING_DOWN') this.send({ type: 'disconnect', reason: 'refresh_requested' });
    if (code === 'UNAUTHENTICATED') this.send({ type: 'disconnect', reason: 'link_disabled' });
    this.webSocket.close(normalClosure, reason);
    this.onClose();
  }

  onClose(): void {
    this.ended.abort();
    this.ping?.done();
    this.wake();
  }

  private isOpen(): boolean {
    return !this.ended.signal.aborted;
  }

  private async sendAll(): Promise<void> {
    const greet = (resumed: boolean): void =>
      this.send({ type: 'hello', connection_info: { app_id: appId }, resumed });
    await withReadBarrier(async () => this.queue.start(greet));
    while (await this.isListening()) {
      this.hasNews = false;
      try {
        await this.save();
        if (await withReadBarrier(async () => this.sendNext())) continue;
      } catch (error) {
        // An election is no reason to lose the confirmations that are not stored yet.
        if (Refusal.from(error).error.code !== 'UNAVAILABLE') throw error;
        this.report(error);
      }
      await this.idle();
    }
  }

  /** False if there was nothing to do. */
  private async sendNext(): Promise<boolean> {
    const events = await this.queue.take();
    for (const event of events ?? []) {
      await this.sendEvent(event).catch(async (error: unknown) => {
        if (isOutage(error) || Refusal.from(error).error.code === 'UNAUTHENTICATED') throw error;
        await this.queue.fail(event, error);
      });
      if (this.webSocket.bufferedAmount > congestedBytes && !(await this.isListening())) break;
    }
    return events !== undefined;
  }

  private async sendEvent(event: QueuedEventRecord): Promise<void> {
    const { base, bot, origin } = this.context;
    const before = this.sent.get(event.id);
    const visible = before?.isConfirmed ? undefined : await this.queue.read(event);
    if (!visible) {
      this.finished.set(event.id, event);
      return;
    }
    const { envelope, ticket } = await envelopeOf({ chat: base.chat, bot, origin }, visible);
    if (!before) this.sent.set(event.id, { event, ticket, isConfirmed: false });
    // The confirmation may have come during the reads.
    if (!before?.isConfirmed) this.send(envelope);
    this.queue.hold(event);
  }

  private sendLoss(loss: EventLoss): void {
    const { cause } = loss;
    const name = cause instanceof SlackError ? cause.message : errorName(Refusal.from(cause).error);
    this.send(lossEnvelope(this.context.bot, loss, Date.now(), cause === undefined ? undefined : name));
  }

  /** A pong proves that the bot has read all before it. So nothing piles up, and a dead connection takes no events. */
  private async isListening(): Promise<boolean> {
    if (!this.isOpen()) return false;
    const timer = setTimeout(() => this.webSocket.terminate(), silenceTimeout);
    await new Promise<void>((done) => {
      this.ping = { text: randomUUID(), done };
      this.webSocket.ping(this.ping.text);
    });
    clearTimeout(timer);
    return this.isOpen();
  }

  private async confirm(sent: Sent, payload: unknown): Promise<void> {
    const { base, address, origin } = this.context;
    const { event, ticket } = sent;
    sent.isConfirmed = true;
    const answer = fieldsOf(payload);
    if (ticket !== undefined && hasContent(answer)) {
      const call = new RequestContext(base, undefined, undefined, () => address);
      const request = { call, origin, warnings: new Warnings() };
      const { conversationId } = event;
      await withReadBarrier(async () =>
        respond(request, ticket, () => ({ ...answer, client_msg_id: event.id })),
      )
        .catch(async (cause: unknown) => {
          this.report(cause);
          await withReadBarrier(async () =>
            this.queue.report({ reason: 'response_rejected', conversationId, events: [event], cause }),
          );
        })
        .catch((error: unknown) => this.report(error));
    }
    this.finished.set(event.id, event);
    await this.save().catch((error: unknown) => this.report(error));
    this.wake();
  }

  /** One commit at a time, for all that has been finished meanwhile. */
  private async save(): Promise<void> {
    while (this.finished.size > 0) {
      this.saving ??= withReadBarrier(async () => {
        const events = [...this.finished.values()];
        await this.queue.confirm(events);
        for (const { id } of events) this.finished.delete(id);
      }).finally(() => {
        this.saving = undefined;
      });
      await this.saving;
    }
  }

  private async idle(): Promise<void> {
    if (this.hasNews) return;
    const timer = setTimeout(() => this.wake(), idleInterval);
    await new Promise<void>((resolve) => {
      this.resume = resolve;
    });
    clearTimeout(timer);
  }

  private wake(): void {
    this.hasNews = true;
    this.resume?.();
  }

  private send(frame: object): void {
    if (this.isOpen()) this.webSocket.send(JSON.stringify(frame));
  }

  private report(error: unknown): ChatError {
    const { log, address } = this.context;
    return log
      .begin('Slack')
      .fail(error instanceof SlackError ? new ChatError('REQUEST_MALFORMED') : error, () => address).error;
  }
}
