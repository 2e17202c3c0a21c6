import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { FakeDns } from '../../../test/testkit/network/fake-dns.js';
import { SocksProxy } from './socks-proxy.js';

const field = (text: string) => [text.length, ...Buffer.from(text)];

/** A proxy, a target that echoes, and a client that has sent its greeting. */
async function start() {
  const accepted: Socket[] = [];
  const target = createServer((socket) => accepted.push(socket.on('error', () => undefined).pipe(socket)));
  await once(target.listen(0, '127.0.0.1'), 'listening');
  const { port } = target.address() as AddressInfo;
  const book = await (await FakeDns.create({ 'a.test': ['127.0.0.1'] })).readBook();
  const proxy = await SocksProxy.open(book.lookup);
  const url = new URL(proxy.url);
  const client = connect(Number(url.port), url.hostname).on('error', () => undefined);
  onTestFinished(() => {
    proxy.close();
    target.close();
  });
  const closed = new Promise<'closed'>((resolve) => client.once('close', () => resolve('closed')));
  const send = async (...bytes: number[]) => {
    client.write(Buffer.from(bytes));
    const response = new Promise<Buffer>((resolve) => client.once('data', resolve));
    return Promise.race([closed, response.then((data) => [...data.subarray(0, 2)])]);
  };
  const signIn = async (password = url.password) => send(1, ...field(url.username), ...field(password));
  const open = async (name: string) => send(5, 1, 0, 3, ...field(name), port >> 8, port & 255);
  expect(await send(5, 2, 0, 2)).toEqual([5, 2]);
  return { accepted, client, closed, send, signIn, open };
}

it.each(['client', 'target'])('connects to a name, and passes on the end of the %s', async (side) => {
  const { accepted, client, closed, send, signIn, open } = await start();
  expect(await signIn()).toEqual([1, 0]);
  expect(await open('a.test')).toEqual([5, 0]);
  expect(await send(7, 8)).toEqual([7, 8]);
  (side === 'client' ? client : accepted[0])?.resetAndDestroy();
  await closed;
  await expect.poll(() => accepted[0]?.closed).toBe(true);
});

it('reports a name without an address', async () => {
  const { closed, signIn, open } = await start();
  await signIn();
  expect(await open('b.test')).toEqual([5, 4]);
  await closed;
});

it.each(['', 'short', '0'.repeat(32)])('refuses the password %j', async (password) => {
  expect(await (await start()).signIn(password)).toBe('closed');
});
