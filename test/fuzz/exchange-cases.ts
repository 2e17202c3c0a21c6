import { create, fromBinary, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import { exchangePath, type Link, type LinkListener } from '../../robustness/clients/transports/channel.js';
import { ExchangeRequestSchema, ExchangeResponseSchema } from '../../src/api/holdfast/v1/stream_pb.js';
import { mutate, type Random } from './mutator.js';

type Method = { readonly path: string; readonly binary: Buffer };

/** Of the ping that follows the frames of a case. */
const lastId = 987_654_321;

function encode(frame: MessageInitShape<typeof ExchangeRequestSchema>): Buffer {
  return Buffer.from(toBinary(ExchangeRequestSchema, create(ExchangeRequestSchema, frame)));
}

/** A login, and then calls, cancellations and pings. Their ids collide, and some frames or bodies are damaged. */
export function randomFrames(random: Random, methods: readonly Method[], authorization: string): Buffer[] {
  const frames = Array.from({ length: 1 + random.below(8) }, (_, i) => {
    const { path, binary } = random.pick(methods);
    const id = random.below(4) === 0 ? random.pick([0, 1, 2 ** 32 - 1]) : i;
    if (random.below(4) === 0) return encode({ id: random.below(i + 1), cancel: random.below(4) > 0 });
    return encode({
      id,
      method: path.slice(1),
      body: random.below(2) === 0 ? binary : mutate(random, [binary]),
      timeoutMs: random.pick([0, 0, 1, 1_000, 2 ** 32 - 1]),
      ...(random.below(8) === 0 && { generation: random.pick([0n, 1n, 2n ** 64n - 1n]) }),
    });
  });
  return [encode({ authorization }), ...frames].map((frame) =>
    random.below(6) === 0 ? mutate(random, [frame]) : frame,
  );
}

/** Resolves once the server has responded to a ping after the frames, or has ended the exchange with a reason. */
export async function sendFrames(
  open: (listener: LinkListener) => Link,
  frames: readonly Buffer[],
): Promise<void> {
  let link: Link | undefined;
  await new Promise<void>((resolve, reject) => {
    const judge = (reason: string | undefined) => {
      if (reason === '' || reason === 'INTERNAL' || reason === 'NOT_CONNECTED')
        reject(new Error(`an error has the reason "${reason}"`));
    };
    link = open({
      onFrame: (frame) => {
        const { id, error, closing } = fromBinary(ExchangeResponseSchema, frame);
        judge(error?.reason);
        if (closing || id === lastId) resolve();
      },
      onEnd: ({ reason }) => {
        judge(reason);
        resolve();
      },
    });
    for (const frame of [...frames, encode({ id: lastId })]) link.write(frame);
  }).finally(() => link?.close());
}

/** A WebSocket's handshake and frames as they are on the wire, one of the two damaged. */
export function damagedWebSocket(random: Random, frames: readonly Buffer[]): Buffer {
  const handshake = Buffer.from(
    `GET ${exchangePath} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${'A'.repeat(22)}==\r\n\r\n`,
  );
  const wire = Buffer.concat(
    frames.flatMap((frame) => {
      // RFC 6455, 5.2: mostly binary, else text, a fragment, its end, or a ping. A mask of zeros changes nothing.
      const kind = random.below(4) > 0 ? 0x82 : random.pick([0x81, 0x02, 0x80, 0x89]);
      const length = frame.length < 126 ? [0x80 | frame.length] : [0xfe, frame.length >> 8, frame.length];
      return [Buffer.from([kind, ...length, 0, 0, 0, 0]), frame];
    }),
  );
  return Buffer.concat(
    random.below(4) === 0 ? [mutate(random, [handshake]), wire] : [handshake, mutate(random, [wire])],
  );
}
