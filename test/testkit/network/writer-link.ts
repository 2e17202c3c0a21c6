import { onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import type { WriterOptions } from '../../../src/chat/writer/forwarding/remote-writer.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { ForwardingWriter } from '../../../src/node/forwarding/forwarding-writer.js';
import { CommitWire } from './commit-wire.js';

/** Lets a chat forward its operations to another one, over a stream that the test controls. */
export class WriterLink {
  /** The status of each forwarded operation. */
  readonly outcomes: string[] = [];
  /** For `startChat`. */
  readonly options: WriterOptions = {
    remote: () => (this.remote?.line.taking && this.remote.line.takesOperations ? this.remote : undefined),
    onForwarded: (status) => this.outcomes.push(status),
  };
  /** Milliseconds until an operation expires. */
  lifetime = 600_000;
  readonly inFlight = new Set<AbortController>();
  private remote: ForwardingWriter | undefined;

  /** Later operations take the new stream. The old one stays open. */
  open(writer: Chat): CommitWire {
    const refuse = () => Promise.reject(new Error('only operations are forwarded here'));
    const wire = new CommitWire(refuse, undefined, writer.executeForwarded);
    onTestFinished(() => wire.line.cancel());
    this.remote = new ForwardingWriter(wire.line, async (request) => {
      const call = new AbortController();
      this.inFlight.add(call);
      const expires = performance.now() + this.lifetime;
      return request({ expires, signal: call.signal }).finally(() => this.inFlight.delete(call));
    });
    return wire;
  }

  async connect(writer: Chat): Promise<CommitWire> {
    const wire = this.open(writer);
    await eventually('the stream is open', () => wire.line.takesOperations);
    return wire;
  }

  /** The node commits later operations by itself. */
  disconnect(): void {
    this.remote = undefined;
  }

  /** Ends the wait for the operations in flight, which may still arrive. */
  giveUp(): void {
    for (const call of this.inFlight) call.abort('given up');
  }
}
