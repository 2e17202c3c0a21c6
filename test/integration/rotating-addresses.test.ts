import type { LookupAddress } from 'node:dns';
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { createClient, createRouterTransport } from '@connectrpc/connect';
import { expect, it, onTestFinished } from 'vitest';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ExchangeRequestSchema, ExchangeResponseSchema } from '../../src/api/holdfast/v1/stream_pb.js';
import { ExchangeTransport } from '../../src/client/exchange/exchange-transport.js';
import { rotatingTransport } from '../../src/client-node/rotating-transport.js';

const pong = toBinary(
  ExchangeResponseSchema,
  create(ExchangeResponseSchema, { serverTimeMs: BigInt(Date.now()) }),
);

it.each(['breaks', 'hangs'])('opens the next exchange at the next address when one %s', async (fault) => {
  const addresses = ['127.0.0.1', '127.0.0.2'];
  const tried: unknown[] = [];
  let stop = new AbortController();
  const transport = rotatingTransport(
    (lookup) => {
      const exchanges = new ExchangeTransport(
        createRouterTransport(() => undefined),
        (_, listener) => {
          lookup('chat.test', { all: true }, (_error, found) =>
            tried.push((found as LookupAddress[])[0]?.address),
          );
          queueMicrotask(() => listener.onOpen());
          const answer = (frame: Uint8Array) => {
            if (fromBinary(ExchangeRequestSchema, frame).id === 0) listener.onFrame(pong);
            else if (fault === 'breaks') listener.onClose(undefined);
            else stop.abort();
          };
          return { send: (frame) => queueMicrotask(() => answer(frame)), close: () => undefined };
        },
      );
      onTestFinished(() => exchanges.close());
      return exchanges;
    },
    (_name, _options, done) =>
      done(
        null,
        addresses.map((address) => ({ address, family: 4 })),
      ),
  );
  for (let attempt = 0; attempt < 2; attempt += 1) {
    stop = new AbortController();
    const options = { headers: { authorization: 'Bearer ann' }, signal: stop.signal };
    const events = createClient(MessageService, transport).subscribe({}, options);
    await expect(events[Symbol.asyncIterator]().next()).rejects.toThrow(/lost|abort/);
  }
  expect(tried).toEqual(addresses);
});
