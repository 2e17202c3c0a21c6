// A call costs several times as much as a message on an open stream, and every node asks every other one twice a second. So
// only the first question is a call.
import type { ClientDuplexStream } from '@grpc/grpc-js';
import { AskReadinessResponseSchema, NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { answerTime, apiReadiness, askReadiness, decodeReadiness } from './ask-readiness.js';
import type { Readiness } from './readiness-view.js';

const question = Buffer.alloc(0);
/** On one stream. It limits the responses that pile up for a caller that reads none. */
export const maxQuestions = 10_000;

/** Asks the other nodes whether they are ready. */
export class ReadinessLinks {
  /** By node id. */
  private readonly links = new Map<string, Link>();
  private closed = false;

  constructor(
    private readonly calls: Pick<NodeClient, 'ask' | 'duplex'>,
    private readonly addressOf: (nodeId: string) => NodeAddress | undefined,
  ) {}

  /** One question at a time for each node. Throws if the node does not respond. */
  async ask(nodeId: string): Promise<Readiness> {
    const link = this.links.get(nodeId);
    if (link) return link.ask();
    const address = this.addressOf(nodeId);
    if (!address) throw new Error('the node has not announced an address');
    const readiness = await askReadiness(this.calls, address);
    if (readiness !== 'leaving' && !this.closed) {
      const stream = this.calls.duplex(NodeService.method.askReadiness, address);
      this.links.set(nodeId, new Link(stream, () => this.links.delete(nodeId)));
    }
    return readiness;
  }

  close(): void {
    this.closed = true;
    for (const link of this.links.values()) link.end();
  }
}

class Link {
  private settle: ((readiness: Readiness | undefined) => void) | undefined;
  private questions = 0;
  private isOver = false;

  constructor(
    private readonly stream: ClientDuplexStream<Buffer, Buffer>,
    private readonly onOver: () => void,
  ) {
    stream.on('data', (bytes: Buffer) => this.take(bytes));
    stream.on('error', () => this.end());
    stream.on('end', () => this.end());
  }

  async ask(): Promise<Readiness> {
    const timer = setTimeout(() => this.end(), answerTime).unref();
    const readiness = await new Promise<Readiness | undefined>((resolve) => {
      this.settle = resolve;
      this.stream.write(question);
    });
    clearTimeout(timer);
    this.questions += 1;
    if (this.questions >= maxQuestions) this.end();
    if (readiness === undefined) throw new Error('the node is not responding');
    return readiness;
  }

  end(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.stream.cancel();
    this.settle?.(undefined);
    this.onOver();
  }

  private take(bytes: Buffer): void {
    try {
      const readiness = decodeReadiness(decodeBinary(AskReadinessResponseSchema, bytes).readiness);
      this.settle?.(readiness);
      // A node that stops waits for its streams.
      if (readiness === 'leaving') this.end();
    } catch {
      this.end();
    }
  }
}

/** The other end of a link, as the handler of a `duplex` route. */
export function answerReadiness(own: () => Readiness, answer: (bytes: Buffer) => void) {
  const tell = (readiness: Readiness): void =>
    answer(encodeBinary(AskReadinessResponseSchema, { readiness: apiReadiness[readiness] }));
  let questions = 0;
  const take = (): void => {
    questions += 1;
    if (questions > maxQuestions) throw new ChatError('CALLS_TOO_MANY');
    tell(own());
  };
  return { take, leave: () => tell('leaving'), finish: async () => Promise.resolve() };
}
