import { once } from 'node:events';
import { constants, createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { DeferringSessionManager } from './deferring-session-manager.js';

it.each(['close', 'destroy', 'abort'] as const)(
  'delays %s until the input has been parsed',
  async (action) => {
    const server = createServer().on('stream', (stream) => stream.on('error', () => undefined).respond());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const manager = new DeferringSessionManager(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    onTestFinished(() => {
      manager.abort();
      server.close();
    });
    const stream = (await manager.request('GET', '/', {}, {})).on('error', () => undefined);
    const closed = new Promise((resolve) => stream.once('close', resolve));
    await once(stream, 'response');
    if (action === 'close') stream.close(constants.NGHTTP2_INTERNAL_ERROR);
    else if (action === 'destroy') stream.destroy(new Error('failed'));
    else manager.abort();
    expect(stream.closed).toBe(false);
    await closed;
  },
);
