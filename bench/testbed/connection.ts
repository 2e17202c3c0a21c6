// One person's connection, over any of the transports.
import { Client, credentials, type Metadata } from '@grpc/grpc-js';
import { call } from './api.js';
import { ExchangeClient } from './exchange-client.js';

export type Transport = 'unary gRPC' | 'gRPC exchange' | 'WebSocket';

export type Ports = { readonly address: string; readonly webAddress: string };

export type Connection = Pick<ExchangeClient, 'call' | 'close'>;

const same = (bytes: Buffer) => bytes;

export async function connect(transport: Transport, server: Ports, login: Metadata): Promise<Connection> {
  const authorization = login.get('authorization').join();
  if (transport === 'WebSocket') return ExchangeClient.overWebSocket(server.webAddress, authorization);
  if (transport === 'gRPC exchange') return ExchangeClient.overGrpc(server.address, authorization);
  const own = { 'grpc.use_local_subchannel_pool': 1 };
  const client = new Client(server.address, credentials.createInsecure(), own);
  const streams: { cancel(): void }[] = [];
  return {
    call: (method, body, onItem) => {
      const bytes = Buffer.from(body.buffer, body.byteOffset, body.length);
      if (!onItem) return call(client, `/${method}`, bytes, login);
      const stream = client.makeServerStreamRequest(`/${method}`, same, same, bytes, login);
      streams.push(stream);
      return new Promise((resolve, reject) => {
        stream.on('data', onItem).on('error', reject);
        stream.on('end', () => resolve(new Uint8Array()));
      });
    },
    close: () => {
      for (const stream of streams) stream.cancel();
      client.close();
    },
  };
}
