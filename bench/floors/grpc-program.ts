// A bare grpc-js server with the options of the real one. Its only method sends one message and keeps the
// stream open. After the message { bytes } over the channel of node:child_process, it sends a message of this
// size to every stream.
import { createServer, type AddressInfo } from 'node:net';
import { Server, ServerCredentials, type ServerWritableStream } from '@grpc/grpc-js';

type Call = ServerWritableStream<Buffer, Buffer>;

const same = (bytes: Buffer) => bytes;
const message = Buffer.alloc(75, 1);
const calls = new Set<Call>();
const server = new Server({
  'grpc.keepalive_time_ms': 30_000,
  'grpc.keepalive_timeout_ms': 10_000,
  'grpc.enable_channelz': 0,
});
server.addService(
  {
    Subscribe: {
      path: '/holdfast.v1.MessageService/Subscribe',
      requestStream: false,
      responseStream: true,
      requestSerialize: same,
      requestDeserialize: same,
      responseSerialize: same,
      responseDeserialize: same,
    },
  },
  {
    Subscribe: (call: Call) => {
      call.on('error', () => undefined);
      call.write(message);
      calls.add(call);
      call.on('cancelled', () => calls.delete(call));
    },
  },
);
const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
const port = createServer({ noDelay: true }, (socket) => injector.injectConnection(socket));
port.listen(0, '127.0.0.1', () => {
  process.stdout.write(`listens on 127.0.0.1:${(port.address() as AddressInfo).port}\n`);
});
process.on('message', ({ bytes }: { readonly bytes?: number }) => {
  if (bytes === undefined) return;
  const event = Buffer.alloc(bytes, 1);
  for (const call of calls) call.write(event);
});
process.once('SIGTERM', () => process.exit(0));
