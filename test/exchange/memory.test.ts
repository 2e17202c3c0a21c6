import { expect, it, onTestFinished, vi } from 'vitest';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { unary } from '../../src/rpc/route.js';
import { frameOf } from '../testkit/client/raw-exchange.js';
import { uncheckedSession } from '../testkit/server/stub-policy.js';
import { getAccount, startService } from './service.js';

const { getMessages, listMessages } = MessageService.method;

function gate() {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  onTestFinished(() => release());
  return { released, release };
}

it('keeps no unknown fields of a request, also over Connect', async () => {
  const kept: unknown[] = [];
  const route = unary(getAccount, 'read', uncheckedSession, (_, { $unknown }) => {
    kept.push($unknown);
    return Promise.resolve({});
  });
  const { open, webAddress, authorization } = await startService('websocket', { routes: [route] });
  const exchange = await open();
  const frame = { ...frameOf(1, getAccount, {}), body: Buffer.of(0x78, 0) };
  exchange.send(frame);
  await exchange.next(1);
  const headers = { 'content-type': 'application/proto', authorization };
  await fetch(`${webAddress}/${frame.method}`, { method: 'POST', headers, body: frame.body });
  expect(kept).toEqual([undefined, undefined]);
});

it('lets long lists wait while others take the memory, and serves short ones', async () => {
  const { released, release } = gate();
  const started = gate();
  const lengths: number[] = [];
  const route = unary(getMessages, 'read', uncheckedSession, (_, { seqs }) => {
    lengths.push(seqs.length);
    started.release();
    return released.then(() => ({}));
  });
  const exchange = await (await startService('websocket', { routes: [route] })).open();
  const send = (id: number, seqs: number) => {
    const head = Buffer.of(0x12, seqs | 0x80, (seqs >> 7) | 0x80, seqs >> 14);
    exchange.send({ ...frameOf(id, getMessages, {}), body: Buffer.concat([head, Buffer.alloc(seqs)]) });
  };
  send(0, 1_000_001);
  send(1, 999_900);
  // Large requests wait for the check of their session.
  await started.released;
  send(2, 10_000);
  send(3, 200);
  await exchange.ping();
  expect(lengths).toEqual([999_900, 200]);
  release();
  const outcomes = await Promise.all([0, 1, 2, 3].map((id) => exchange.outcome(id)));
  expect(outcomes).toEqual(['REQUEST_TOO_LARGE', 'OK', 'OK', 'OK']);
});

it('reads 16 pages of an account at a time, and the others afterwards', async () => {
  const { released, release } = gate();
  const { chat, open } = await startService('websocket');
  const list = vi
    .spyOn(chat.messages, 'list')
    .mockImplementation(() => released.then(() => ({ items: [], nextPageToken: '' })));
  const exchange = await open();
  const ids = Array.from({ length: 40 }, (_, id) => id);
  for (const id of ids)
    exchange.send(frameOf(id, listMessages, { target: { case: 'username', value: 'ben' } }));
  await exchange.call(getAccount, { username: 'ben' });
  expect(list).toHaveBeenCalledTimes(16);
  release();
  for (const id of ids) expect(await exchange.outcome(id)).toBe('OK');
});
