// A request costs several times as much as a message on an open stream, and a busy node sends signals to every other one twice
// a second. Until a node has accepted the stream, it gets requests.
import { once } from 'node:events';
import type { MessageInitShape } from '@bufbuild/protobuf';
import type { ClientDuplexStream } from '@grpc/grpc-js';
import {
  NodeService,
  ShareLiveRequestSchema,
  StreamLiveRequestSchema,
  StreamLiveResponseSchema,
  type ShareLiveRequest,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { DuplexHandler } from '../../rpc/route.js';
import type { NodeAddress, NodeClient } from './node-client.js';

/** Milliseconds for a request, or for room in a stream. */
const deadline = 1_000;
/** Milliseconds between attempts to open a stream. */
const retryInterval = 10_000;
/** Milliseconds of delay at which a stream is replaced, and at which its signals are dropped. Drifting clocks reach only the first. */
const maxDelay = { stream: 1_500, signals: 3_000 };

/** `stream`: undefined once it has ended. `began`: on the monotonic clock. */
type Link = {
  stream: ClientDuplexStream<Buffer, Buffer> | undefined;
  isOpen: boolean;
  readonly began: number;
};

export class LiveLinks {
  /** By node id. */
  private readonly links = new Map<string, Link>();
  private closed = false;

  constructor(private readonly calls: Pick<NodeClient, 'ask' | 'duplex'>) {}

  /** Never throws. Resolves when the signals are on their way or lost. */
  async share(node: NodeAddress, share: MessageInitShape<typeof ShareLiveRequestSchema>): Promise<void> {
    if (this.closed) return;
    const link = this.links.get(node.nodeId);
    if (link?.isOpen) {
      const { stream } = link;
      const streamAge = performance.now() - link.began;
      if (stream?.write(encodeBinary(StreamLiveRequestSchema, { share, streamAge })) !== false) return;
      // A burst fills the stream's buffer too. Signals expire too soon to wait longer for a node that reads none.
      await once(stream, 'drain', { signal: AbortSignal.timeout(deadline) }).catch(() => end(link));
      return;
    }
    const bytes = encodeBinary(ShareLiveRequestSchema, share);
    const isUp = await this.calls.ask(NodeService.method.shareLive, node, bytes, deadline).then(
      () => true,
      () => false,
    );
    if (isUp && performance.now() - (link?.began ?? -Infinity) >= retryInterval) this.open(node);
  }

  close(): void {
    this.closed = true;
    for (const link of this.links.values()) end(link);
  }

  private open(node: NodeAddress): void {
    if (this.closed) return;
    end(this.links.get(node.nodeId));
    const stream = this.calls.duplex(NodeService.method.streamLive, node);
    const link: Link = { stream, isOpen: false, began: performance.now() };
    this.links.set(node.nodeId, link);
    stream.on('error', () => end(link));
    stream.on('end', () => end(link));
    stream.on('data', (bytes: Buffer) => {
      if (bytes.length === 0) link.isOpen = link.stream !== undefined;
      else end(link);
    });
  }
}

function end(link: Link | undefined): void {
  if (!link) return;
  link.stream?.cancel();
  link.stream = undefined;
  link.isOpen = false;
}

/**
 * The other end of a link, as the handler of a `duplex` route. After an outage, TCP delivers all that was sent meanwhile.
 * Both ends time the stream from its start, which shows the delay whatever their clocks say.
 */
export function acceptLive(
  receive: (share: ShareLiveRequest) => void,
  respond: (bytes: Buffer) => void,
): DuplexHandler {
  respond(encodeBinary(StreamLiveResponseSchema, {}));
  const began = performance.now();
  const leave = (): void => respond(encodeBinary(StreamLiveResponseSchema, { leaving: true }));
  return {
    take: (bytes) => {
      const { share, streamAge } = decodeBinary(StreamLiveRequestSchema, bytes);
      const delay = performance.now() - began - streamAge;
      if (share && delay < maxDelay.signals) receive(share);
      if (Math.abs(delay) >= maxDelay.stream) leave();
    },
    leave,
    finish: async () => Promise.resolve(),
  };
}
