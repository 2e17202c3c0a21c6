import { Listeners } from './async/listeners.js';
import type { ChatClient } from './chat-client.js';
import type { ClientError } from './client-error.js';
import type { EventStream, StreamOptions } from './event-stream.js';
import { Outbox } from './outbox.js';
import { ClientSender } from './outbox/client-sender.js';
import type { OutboxFiles } from './outbox/outbox-files.js';
import { OutboxHistory } from './outbox/outbox-history.js';
import type { OutboxStorage } from './outbox/outbox-storage.js';
import { SentLog } from './rewind/sent-log.js';
import { MemorySentStorage, type SentStorage } from './rewind/sent-storage.js';
import type { SavedSession, SessionIdentity } from './types.js';

export type ChatSessionOptions = {
  /** A client that is not logged in. */
  readonly client: ChatClient;
  readonly saved: SavedSession;
  /** Holds the outbox of this account only. */
  readonly storage: OutboxStorage;
  /** Holds the messages that this account has sent lately, for `LostMessages`. Default: memory. */
  readonly sent?: SentStorage | undefined;
  /** The files of this outbox. Without it, messages with files can't be sent. */
  readonly files?: (client: ChatClient) => OutboxFiles;
  /** Milliseconds after which an attempt to send a message counts as failed. Default: 5,000. */
  readonly tryFor?: number;
  /** Asks the user for a proof: see `ChatClient.as`. */
  readonly onProofNeeded?: () => Promise<boolean>;
};

/**
 * The calls, the events and the outbox of one login. The session ends when a server rejects its token. Waiting messages
 * stay in the outbox for the next login of the account.
 */
export class ChatSession {
  /** Why the session has ended; undefined while it is valid. */
  ended: ClientError | undefined;
  private readonly enders = new Listeners<ClientError>();

  private constructor(
    /** Without the token, which user interfaces do not need. */
    readonly saved: SessionIdentity,
    /** Makes calls with the token of this login. */
    readonly client: ChatClient,
    readonly outbox: Outbox,
    readonly history: OutboxHistory,
    refusals: Listeners<ClientError>,
  ) {
    refusals.add((error) => {
      if (this.ended) return;
      this.ended = error;
      this.sent.clear({ keepLost: true });
      this.enders.call(error);
    });
  }

  /** Throws errors of the storage. Sends nothing before `start`. */
  static async open(options: ChatSessionOptions): Promise<ChatSession> {
    const { client, saved, storage, tryFor = 5_000 } = options;
    const refusals = new Listeners<ClientError>();
    const { token, ...identity } = saved;
    const own = client.as(token, (error) => refusals.call(error), options.onProofNeeded);
    const { clock, random } = client;
    const sender = new ClientSender(own, tryFor);
    own.rewinds.learn(saved.rewind);
    const history = new OutboxHistory(own, new SentLog(options.sent ?? new MemorySentStorage(), own.rewinds));
    const outbox = await Outbox.open({
      storage,
      sender,
      history,
      files: options.files?.(own),
      clock,
      random,
    });
    return new ChatSession(identity, own, outbox, history, refusals);
  }

  get sent(): SentLog {
    return this.history.sent;
  }

  /** Starts sending the messages in the outbox. */
  start(): void {
    this.outbox.start();
  }

  /** Calls the listener once, when the session ends. Returns a function that removes it. */
  onEnded(listener: (error: ClientError) => void): () => void {
    return this.enders.add(listener);
  }

  /**
   * Receives events from now on, or from the position of an earlier stream. Each new connection makes the outbox try
   * again.
   */
  subscribe(options: StreamOptions = {}): EventStream {
    return this.client.subscribe({
      ...options,
      onState: (state) => {
        if (state.state === 'connected') {
          this.outbox.wake();
          this.sent.prune(this.client.clock.time());
        }
        options.onState?.(state);
      },
    });
  }

  /** Stops sending. The session stays valid. Idempotent. */
  async close(): Promise<void> {
    await this.outbox.close();
    await this.sent.settled();
  }
}
