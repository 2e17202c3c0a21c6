import { EventEmitter, on } from 'node:events';
import type { DescMessage, DescMethod, MessageShape } from '@bufbuild/protobuf';
import { ConnectError, type Transport } from '@connectrpc/connect';
import type { Channel, EncodedCall } from '../../robustness/clients/transports/channel.js';
import { decodeBinary, encodeBinary } from '../../src/platform/protobuf/binary.js';
import type { RouteFailure } from './route-channel.js';

const noHeaders = { header: new Headers(), trailer: new Headers() };

/** Lets the client library use a channel. */
export function routeTransport(channel: Channel): Transport {
  const start = (
    method: DescMethod,
    signal: AbortSignal | undefined,
    headers: unknown,
    call: Pick<EncodedCall, 'body' | 'onBody'>,
    onEnd: (error?: ConnectError) => void,
  ): void => {
    signal?.throwIfAborted();
    const { authorization = '' } = (headers ?? {}) as { authorization?: string };
    const cancel = channel.start({
      ...call,
      method: `${method.parent.typeName}/${method.name}`,
      token: authorization.replace('Bearer ', ''),
      onEnd(failure) {
        signal?.removeEventListener('abort', cancel);
        onEnd(failure && errorOf(failure));
      },
    });
    signal?.addEventListener('abort', cancel);
  };
  return {
    unary: (method, signal, _timeout, headers, input) =>
      new Promise((resolve, reject) => {
        const onBody = (body: Uint8Array): void =>
          resolve({
            stream: false,
            service: method.parent,
            method,
            message: decodeBinary(method.output, body),
            ...noHeaders,
          });
        start(method, signal, headers, { body: encodeBinary(method.input, input), onBody }, (error) => {
          if (error) reject(error);
        });
      }),
    async stream(method, signal, _timeout, headers, inputs) {
      const events = new EventEmitter();
      const message = decodeAll(method.output, on(events, 'item'));
      const pass = (item?: Uint8Array | ConnectError): void => void events.emit('item', item);
      for await (const input of inputs)
        start(method, signal, headers, { body: encodeBinary(method.input, input), onBody: pass }, pass);
      return { stream: true, service: method.parent, method, message, ...noHeaders };
    },
  };
}

async function* decodeAll<O extends DescMessage>(
  schema: O,
  items: AsyncIterable<unknown[]>,
): AsyncGenerator<MessageShape<O>> {
  for await (const [item] of items) {
    if (item instanceof Error) throw item;
    if (!(item instanceof Uint8Array)) return;
    yield decodeBinary(schema, item);
  }
}

function errorOf({ code, reason, refusal }: RouteFailure): ConnectError {
  const cause = reason === 'NOT_CONNECTED' ? { code: 'ECONNREFUSED' } : undefined;
  return refusal?.toConnectError() ?? new ConnectError('no response', code, undefined, undefined, cause);
}
