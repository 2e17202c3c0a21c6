import { backOffDelay } from '../../../../src/platform/retry/back-off.js';
import type { Description } from './signal.js';

/** The part of RTCPeerConnection that the protocol needs. Descriptions contain all ICE candidates. */
export interface PeerConnection {
  readonly isConnected: boolean;
  /** Each further offer restarts ICE. */
  offer(): Promise<string>;
  answer(offer: string): Promise<string>;
  accept(answer: string): Promise<void>;
  /** Sends a signal to the other device without the servers, if it can. */
  tell(content: string): void;
  close(): void;
}

/**
 * - `connecting`: the devices have not reached each other yet.
 * - `connected`: sound and pictures can flow.
 * - `reconnecting`: they could, and now cannot.
 * - `unreachable`: they could not for a long time. The attempts go on.
 */
export type LinkState = 'connecting' | 'connected' | 'reconnecting' | 'unreachable';

export type PeerLinkDependencies<C> = {
  /** Of two devices, exactly one makes all offers, so offers never cross. */
  readonly offers: boolean;
  readonly now: () => number;
  readonly nextRound: () => number;
  readonly connect: () => C;
  readonly send: (description: Omit<Description, 'device' | 'to'>) => void;
};

/** In milliseconds. */
const times = {
  repeat: { first: 2_000, longest: 8_000 },
  heals: 2_000,
  attempt: 12_000,
  unreachable: 20_000,
};

/**
 * The connection to one other device. An offer is repeated until it is answered, and each repetition gets the same answer.
 * A connection that breaks gets an ICE restart, and if that was answered and does not help, it is replaced.
 */
export class PeerLink<C extends PeerConnection> {
  connection: C | undefined;
  private first = 0;
  private round = 0;
  private roundTime = 0;
  /** The round's latest step: its beginning, its first sending or its answer. Each side can take seconds to find candidates. */
  private stepTime = 0;
  /** The own description of this round, once it is complete. */
  private sdp: string | undefined;
  private isAnswered = false;
  private repeat = { at: 0, count: 0 };
  private wasConnected = false;
  /** When it was last connected, or created. */
  private goodTime: number;

  constructor(private readonly parts: PeerLinkDependencies<C>) {
    this.goodTime = parts.now();
  }

  get state(): LinkState {
    if (this.connection?.isConnected) return 'connected';
    if (this.brokenFor >= times.unreachable) return 'unreachable';
    return this.wasConnected ? 'reconnecting' : 'connecting';
  }

  /** Milliseconds without a connection. */
  get brokenFor(): number {
    return this.connection?.isConnected ? 0 : this.parts.now() - this.goodTime;
  }

  /** `isOnline`: signals can be sent. */
  tick(isOnline: boolean): void {
    const now = this.parts.now();
    const isConnected = this.connection?.isConnected === true;
    if (isConnected) {
      this.goodTime = now;
      this.wasConnected = true;
    }
    if (!this.parts.offers || !isOnline) return;
    const hasWorked = this.isAnswered && this.goodTime > this.roundTime;
    if (!this.connection) void this.offer(true);
    else if (hasWorked && this.brokenFor >= times.heals) void this.offer(false);
    else if (!isConnected && !hasWorked && now - this.stepTime >= times.attempt)
      void this.offer(this.isAnswered || this.sdp === undefined);
    else if (!this.isAnswered && now >= this.repeat.at) this.send();
  }

  receive(description: Description): void {
    if (this.parts.offers !== (description.type === 'answer')) return;
    if (this.parts.offers) this.accept(description);
    else if (description.round === this.round) this.send();
    else if (description.round > this.round) void this.answer(description);
  }

  close(): void {
    this.connection?.close();
    this.connection = undefined;
  }

  private async offer(isNew: boolean): Promise<void> {
    const round = this.parts.nextRound();
    await this.describe(round, isNew ? round : this.first, async (connection) => connection.offer());
  }

  private async answer({ round, first, sdp }: Description): Promise<void> {
    await this.describe(round, first, async (connection) => connection.answer(sdp));
  }

  private accept({ round, sdp }: Description): void {
    if (round !== this.round || this.isAnswered) return;
    this.isAnswered = true;
    this.stepTime = this.parts.now();
    // An answer that the browser refuses leaves the link unconnected, and the next attempt replaces it.
    this.connection?.accept(sdp).catch(() => undefined);
  }

  private async describe(round: number, first: number, make: (connection: C) => Promise<string>) {
    if (first !== this.first) this.close();
    this.first = first;
    this.round = round;
    this.roundTime = this.parts.now();
    this.stepTime = this.roundTime;
    this.sdp = undefined;
    this.isAnswered = false;
    this.repeat = { at: 0, count: 0 };
    try {
      this.connection ??= this.parts.connect();
      const sdp = await make(this.connection);
      if (round !== this.round) return;
      this.sdp = sdp;
      this.stepTime = this.parts.now();
      this.send();
    } catch {
      // The browser refuses the description. People see that the link stays unconnected, and another attempt follows.
    }
  }

  private send(): void {
    const { round, first, sdp, parts } = this;
    if (sdp === undefined || !this.connection) return;
    const { count } = this.repeat;
    this.repeat = { at: parts.now() + backOffDelay(count, times.repeat), count: count + 1 };
    parts.send({ type: parts.offers ? 'offer' : 'answer', round, first, sdp });
  }
}
