import { createClient } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import { pino } from 'pino';
import { expect, it, onTestFinished } from 'vitest';
import { uncheckedNode } from '../../../test/testkit/server/stub-policy.js';
import { NodeService } from '../../api/holdfast/internal/v1/node_pb.js';
import { blockBytes } from '../../storage/blobs/blob-store.js';
import { defaultLimits } from '../../config/limits-config.js';
import { RequestLimits } from '../../rpc/limits/request-limits.js';
import { generatorStream } from '../../rpc/generator-stream.js';
import type { ServerContext } from '../../rpc/request-context.js';
import { RequestLog } from '../../rpc/request-log.js';
import { stream } from '../../rpc/route.js';
import { dataBytes } from '../../rpc/codec/data-bytes.js';
import { GrpcServer } from './grpc-server.js';

const count = 12;

async function* blocksFrom(first: number): AsyncGenerator<Buffer, undefined> {
  for (let i = 0; i < count; i += 1) yield await Promise.resolve(Buffer.alloc(blockBytes, first + i));
}

it('gives each of several readers its own blocks, from a few buffers', async () => {
  const buffers = new Set<Buffer>();
  const route = stream(
    NodeService.method.readPiece,
    uncheckedNode,
    (_, { from }) => Promise.resolve({ items: generatorStream(blocksFrom(from)) }),
    (data: Buffer) => ({ data }),
    (data) => {
      const message = dataBytes(data);
      buffers.add(message);
      return message;
    },
  );
  const base = { limits: new RequestLimits(defaultLimits, Date.now) } as unknown as ServerContext;
  const server = new GrpcServer([route], base, new RequestLog(pino({ level: 'silent' })));
  onTestFinished(() => server.close(0));
  const baseUrl = `http://127.0.0.1:${await server.listen('127.0.0.1', 0)}`;
  // Its window is smaller than a block, so each block waits in the server.
  const sessionManager = new Http2SessionManager(baseUrl);
  onTestFinished(() => sessionManager.abort());
  const client = createClient(NodeService, createGrpcTransport({ baseUrl, sessionManager }));
  const countIntact = async (from: number): Promise<number> => {
    let intact = 0;
    for await (const { data } of client.readPiece({ from }))
      if (Buffer.alloc(blockBytes, from + intact).equals(data)) intact += 1;
    return intact;
  };
  expect(await Promise.all([0, 50, 100].map(countIntact))).toEqual([count, count, count]);
  expect(buffers.size).toBeLessThan(count);
});
