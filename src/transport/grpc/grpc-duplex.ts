import type { ServerDuplexStream } from '@grpc/grpc-js';
import type { RunningRequest } from '../../rpc/request-log.js';
import type { DuplexHandler } from '../../rpc/route.js';
import { toStatus } from './grpc-status.js';

/** Serves a bidirectional stream that another node has opened. */
export class GrpcDuplex {
  private handler: DuplexHandler | undefined;
  private over = false;
  private leaving = false;

  constructor(
    private readonly call: ServerDuplexStream<Buffer, Buffer>,
    private readonly running: RunningRequest,
    private readonly onOver: () => void,
  ) {}

  /** `open`: creates the handler of the stream. It gets a function that sends bytes to the caller. */
  async begin(open: (answer: (bytes: Buffer) => void) => Promise<DuplexHandler>): Promise<void> {
    const { call } = this;
    const answer = (bytes: Buffer) => {
      if (!this.over) call.write(bytes);
    };
    call.on('cancelled', () => this.end(() => this.running.succeed()));
    call.on('error', () => this.end(() => this.running.succeed()));
    try {
      this.handler = await open(answer);
      if (this.over) this.handler.close?.();
    } catch (error) {
      this.fail(error);
    }
    // Until now, the caller's messages have waited in the stream.
    call.on('data', (bytes: Buffer) => this.attempt(() => this.handler?.take(bytes)));
    call.on('end', () => void this.finish());
    if (this.leaving) this.leave();
  }

  /** Asks the caller to end the stream. */
  leave(): void {
    this.leaving = true;
    this.attempt(() => this.handler?.leave());
  }

  private async finish(): Promise<void> {
    await this.handler?.finish();
    this.end(() => {
      this.running.succeed();
      this.call.end();
    });
  }

  private attempt(act: () => void): void {
    if (this.over) return;
    try {
      act();
    } catch (error) {
      this.fail(error);
    }
  }

  private fail(error: unknown): void {
    this.end(() => this.call.emit('error', toStatus(this.running.fail(error))));
  }

  private end(how: () => void): void {
    if (this.over) return;
    this.over = true;
    this.handler?.close?.();
    this.onOver();
    how();
  }
}
