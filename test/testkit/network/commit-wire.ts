import { EventEmitter } from 'node:events';
import type { ExecuteForwarded } from '../../../src/chat/writer/forwarding/remote-writer.js';
import { ForwardingClient, type CommitStream } from '../../../src/node/forwarding/forwarding-client.js';
import { ForwardingHandler } from '../../../src/node/forwarding/forwarding-handler.js';
import type { ForwardingTarget } from '../../../src/node/forwarding/forwarding-target.js';

export const commitSecret = 'what is never sent';

/** Milliseconds by which the clock of the node that takes the commits is ahead. */
const ahead = 1_000_000;

/**
 * A stream of commits from one node to another, without a network between them. What is said arrives in later turns of the event
 * loop, and can be held back.
 */
export class CommitWire extends EventEmitter implements CommitStream {
  readonly line: ForwardingClient;
  readonly taker: ForwardingHandler;
  /** Why the line is over, once it is. */
  outcome: { readonly error: Error | undefined } | undefined;
  /** Bytes of every message in either direction. */
  readonly said: Buffer[] = [];
  private held: { readonly requests: boolean; readonly answers: boolean } = {
    requests: false,
    answers: false,
  };
  private readonly waiting: { readonly way: 'requests' | 'answers'; readonly act: () => void }[] = [];
  private broken = false;

  constructor(
    store: ForwardingTarget['commit'],
    secrets = { giver: commitSecret, taker: commitSecret },
    writer?: ExecuteForwarded,
  ) {
    super();
    this.taker = new ForwardingHandler(
      { commit: async (commit, expires) => store(commit, expires - ahead), writer: () => writer },
      secrets.taker,
      (bytes) => this.pass('answers', bytes, () => this.emit('data', bytes)),
      () => performance.now() + ahead,
    );
    this.line = new ForwardingClient(this, secrets.giver, (error) => (this.outcome = { error }));
  }

  /** What is said from now on waits; without arguments, all that waits goes on. */
  hold(held: Partial<CommitWire['held']> = {}): void {
    this.held = { requests: false, answers: false, ...held };
    setImmediate(() => this.release());
  }

  /** Nothing that is still on its way arrives. */
  cut(): void {
    this.broken = true;
    this.emit('error', new Error('the connection is gone'));
  }

  write(bytes: Buffer): void {
    this.pass('requests', bytes, () => {
      try {
        this.taker.take(bytes);
      } catch (error) {
        this.emit('error', error);
      }
    });
  }

  end(): void {
    this.later('requests', () => {
      void this.taker.finish().then(() => this.later('answers', () => this.emit('end')));
    });
  }

  cancel(): void {
    this.broken = true;
  }

  private pass(way: 'requests' | 'answers', bytes: Buffer, act: () => void): void {
    this.said.push(bytes);
    this.later(way, act);
  }

  private later(way: 'requests' | 'answers', act: () => void): void {
    setImmediate(() => {
      this.waiting.push({ way, act });
      this.release();
    });
  }

  /** Nothing overtakes what was held back. */
  private release(): void {
    for (const one of this.waiting.splice(0)) {
      if (this.broken) return;
      if (this.held[one.way]) this.waiting.push(one);
      else one.act();
    }
  }
}
