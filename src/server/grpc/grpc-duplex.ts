import type { ServerDuplexStream } from '@grpc/grpc-js';
import type { RunningRequest } from '../rpc/request-log.js';
import type { DuplexHandler } from '../rpc/route.js';
import { toStatus } from './grpc-status.js';

/** Serves a bidirectional stream that another node has opened. */
export class GrpcDuplex {
  private handler: DuplexHandler | undefined;
  private over = false;

  constructor(
    private readonly call: ServerDuplexStream<Buffer, Buffer>,
    private readonly running: RunningRequest,
    private readonly onOver: () => void,
  ) {}

  /** `open`: creates the handler of the stream. It gets a function that sends bytes to the caller. */
  begin(open: (answer: (bytes: Buffer) => void) => DuplexHandler): void {
    const { call } = this;
    const answer = (bytes: Buffer) => {
      if (!this.over) call.write(bytes);
    };
    this.attempt(() => (this.handler = open(answer)));
    call.on('data', (bytes: Buffer) => this.attempt(() => this.handler?.take(bytes)));
    call.on('end', () => void this.finish());
    call.on('cancelled', () => this.end(() => this.running.succeed()));
    call.on('error', () => this.end(() => this.running.succeed()));
  }

  /** Asks the caller to end the stream. */
  leave(): void {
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
      this.end(() => this.call.emit('error', toStatus(this.running.fail(error))));
    }
  }

  private end(how: () => void): void {
    if (this.over) return;
    this.over = true;
    this.onOver();
    how();
  }
}
