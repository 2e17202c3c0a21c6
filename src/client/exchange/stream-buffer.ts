import { Code, type ConnectError } from '@connectrpc/connect';
import type { CallReceiver } from './exchange-connection.js';
import { decodeError } from './exchange-errors.js';

const maxBytes = 8 * 1_024 * 1_024;
/** Approximate memory of an item beside its bytes. */
const itemOverhead = 256;

/** The unread items of a stream. To stop reading the socket would also stop the calls that the consumer waits for. */
export class StreamBuffer implements CallReceiver {
  onSilence: CallReceiver['onSilence'];
  private readonly items: Uint8Array[] = [];
  private bytes = 0;
  private ended = false;
  private error: ConnectError | undefined;
  private wake: (() => void) | undefined;

  constructor(private readonly onOverflow: () => void) {}

  /** Undefined at the end. An error comes after the items that arrived before it. */
  async take(): Promise<Uint8Array | undefined> {
    if (this.items.length === 0 && !this.ended) await new Promise<void>((resolve) => (this.wake = resolve));
    const item = this.items.shift();
    if (item) this.bytes -= item.length + itemOverhead;
    else if (this.error) throw this.error;
    return item;
  }

  onItem(body: Uint8Array): ConnectError | undefined {
    // The copy frees the larger buffer in which the item arrived.
    this.items.push(body.slice());
    this.bytes += body.length + itemOverhead;
    this.wake?.();
    if (this.bytes < maxBytes) return undefined;
    this.onOverflow();
    return decodeError({
      code: Code.ResourceExhausted,
      reason: 'SUBSCRIBER_SLOW',
      message: 'Events are arriving faster than the client can read them.',
      metadata: {},
      retryDelayMs: 0,
    });
  }

  resolve(): void {
    this.ended = true;
    this.wake?.();
  }

  reject(error: ConnectError): void {
    this.error = error;
    this.resolve();
  }
}
