import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import type { ClientDuplexStream } from '@grpc/grpc-js';
import type { Destination } from '../../adapters/outbound-http/dial.js';
import { TunnelRequestSchema, TunnelResponseSchema } from '../../api/holdfast/internal/v1/node_pb.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';

export type TunnelStream = ClientDuplexStream<Buffer, Buffer>;

/** A TCP connection that another node has opened for this one. */
export class Tunnel {
  private local: Duplex | undefined;
  /** What has arrived before `join`. */
  private readonly early: Uint8Array[] = [];
  private isOver = false;

  private constructor(private readonly stream: TunnelStream) {
    stream.on('data', (bytes: Buffer) => this.take(bytes));
    for (const event of ['error', 'end']) stream.on(event, () => this.destroy());
  }

  /** `stream`: a new call of `Tunnel`. Throws if that node can't connect, or is too old. */
  static async open(
    stream: TunnelStream,
    { host, port, guard }: Destination,
    signal: AbortSignal,
  ): Promise<Tunnel> {
    const tunnel = new Tunnel(stream);
    stream.write(
      encodeBinary(TunnelRequestSchema, {
        host,
        port,
        guard: guard?.name ?? '',
        protocol: guard?.protocol ?? '',
      }),
    );
    try {
      await once(stream, 'data', { signal });
      if (tunnel.isOver) throw new Error('the other node cannot connect');
      return tunnel;
    } catch (error) {
      tunnel.destroy();
      throw error;
    }
  }

  /** Passes bytes in both directions until one side ends. */
  join(local: Duplex): void {
    this.local = local;
    for (const data of this.early.splice(0)) local.write(data);
    local.on('data', (data: Buffer) => {
      if (!this.isOver) this.stream.write(encodeBinary(TunnelRequestSchema, { data }));
    });
    for (const event of ['end', 'close']) local.on(event, () => this.destroy());
    if (this.isOver) local.end();
    if (local.destroyed) this.destroy();
  }

  destroy(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.stream.cancel();
    this.local?.end();
  }

  private take(bytes: Buffer): void {
    if (this.isOver) return;
    try {
      const { data, closed } = decodeBinary(TunnelResponseSchema, bytes);
      if (closed) this.destroy();
      else if (this.local) this.local.write(data);
      else this.early.push(data);
    } catch {
      this.destroy();
    }
  }
}
