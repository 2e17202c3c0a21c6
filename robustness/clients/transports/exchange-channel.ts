import { create, fromBinary, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import { status } from '@grpc/grpc-js';
import { ExchangeRequestSchema, ExchangeResponseSchema } from '../../../src/api/holdfast/v1/stream_pb.js';
import type { Channel, EncodedCall, Failure, Link, LinkListener } from './channel.js';

type OpenLink = (token: string, listener: LinkListener) => Link;

/** Keeps an exchange for each token until the node or a fault ends it. It shares no code with the client library. */
export class ExchangeChannel implements Channel {
  private readonly exchanges = new Map<string, Exchange>();

  constructor(private readonly open: OpenLink) {}

  start(call: EncodedCall): () => void {
    let exchange = this.exchanges.get(call.token);
    if (!exchange || exchange.ended) {
      exchange = new Exchange(call.token, this.open);
      this.exchanges.set(call.token, exchange);
    }
    return exchange.start(call);
  }

  close(): void {
    for (const exchange of this.exchanges.values()) exchange.end({ code: status.CANCELLED, reason: '' });
  }
}

class Exchange {
  ended = false;
  private readonly calls = new Map<number, EncodedCall & { readonly timer: NodeJS.Timeout | undefined }>();
  private readonly link: Link;
  private lastId = 0;

  constructor(token: string, open: OpenLink) {
    this.link = open(token, {
      onFrame: (frame) => this.receive(frame),
      onEnd: (failure) => this.end(failure),
    });
    this.write({ authorization: `Bearer ${token}` });
  }

  start(call: EncodedCall): () => void {
    const { method, body, deadline } = call;
    this.lastId += 1;
    const id = this.lastId;
    const expire = () => this.cancel(id, status.DEADLINE_EXCEEDED);
    this.calls.set(id, { ...call, timer: deadline === undefined ? undefined : setTimeout(expire, deadline) });
    this.write({ id, method, body, timeoutMs: deadline ?? 0 });
    return () => this.cancel(id, status.CANCELLED);
  }

  end(failure: Failure): void {
    if (this.ended) return;
    this.ended = true;
    this.link.close();
    for (const id of this.calls.keys())
      this.finish(id, { ...failure, unanswered: failure.reason !== 'NOT_CONNECTED' });
  }

  private receive(frame: Uint8Array): void {
    const { id, body, error, more, closing } = fromBinary(ExchangeResponseSchema, frame);
    const failure = error && { code: error.code, reason: error.reason };
    if (closing && failure) return this.end(failure);
    const call = this.calls.get(id);
    if (more || (!failure && call?.deadline !== undefined)) call?.onBody(body);
    if (!more) this.finish(id, failure);
  }

  private cancel(id: number, code: number): void {
    if (this.calls.has(id)) this.write({ id, cancel: true });
    this.finish(id, { code, reason: '' });
  }

  private finish(id: number, failure: Failure | undefined): void {
    const call = this.calls.get(id);
    this.calls.delete(id);
    clearTimeout(call?.timer);
    call?.onEnd(failure);
  }

  private write(frame: MessageInitShape<typeof ExchangeRequestSchema>): void {
    this.link.write(toBinary(ExchangeRequestSchema, create(ExchangeRequestSchema, frame)));
  }
}
