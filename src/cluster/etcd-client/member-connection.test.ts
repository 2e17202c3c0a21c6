import { once } from 'node:events';
import {
  createServer,
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type ServerHttp2Session,
} from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { toFrame } from './grpc-frames.js';
import { MemberConnection } from './member-connection.js';

it('ends its calls at once when it is closed, but resets nothing while input is being parsed', async () => {
  const server = createServer().on('stream', (stream) => {
    stream.on('error', () => undefined).respond();
    stream.write(toFrame(Uint8Array.of(1)));
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const connection = new MemberConnection(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  const closed = new Promise((resolve) =>
    server.once('session', (session: ServerHttp2Session) => session.once('close', resolve)),
  );
  const method = { name: 'Watch', parent: { typeName: 'Watch' } };
  const seen = await new Promise((resolve) => {
    const call = connection.start(
      { method, message: new Uint8Array(), staysOpen: true },
      {
        onMessage: () => connection.close(),
        onEnd(error) {
          const { session } = connection as unknown as { session: ClientHttp2Session };
          const { stream } = call as unknown as { stream: ClientHttp2Stream };
          resolve({ code: error?.code, isReset: session.destroyed || stream.closed });
        },
      },
    );
  });
  expect(seen).toEqual({ code: 'OUTCOME_UNKNOWN', isReset: false });
  expect(connection.takesCalls).toBe(false);
  await closed;
});
