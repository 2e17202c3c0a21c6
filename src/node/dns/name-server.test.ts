import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { decode } from 'dns-packet';
import { pino } from 'pino';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { queryFor, sampleSource } from '../../../test/testkit/dns/sample-zone.js';
import { NameServer, type NameServerOptions } from './name-server.js';
import { tcpLimits } from './tcp-clients.js';

async function start(options: Partial<NameServerOptions> = {}): Promise<NameServer> {
  const defaults = { source: sampleSource(), port: 0, listen: ['127.0.0.1'], interval: 10 };
  const server = new NameServer({ ...defaults, log: pino({ level: 'silent' }), ...options });
  onTestFinished(async () => server.close());
  await server.start();
  return server;
}

/** Returns the address that the response came from. */
async function askOverUdp(server: NameServer, address: string): Promise<string> {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void socket.close());
  socket.send(queryFor('chat.test', 'A'), server.status().port, address);
  const [packet, sender] = (await once(socket, 'message')) as [Buffer, AddressInfo];
  expect(decode(packet).answers).toHaveLength(3);
  return sender.address;
}

function framed(id: number, name = 'chat.test', type = 'A'): Buffer {
  const query = queryFor(name, type, { id });
  return Buffer.concat([Buffer.from([0, query.length]), query]);
}

/** `ids`: those of the responses so far. */
async function open(server: NameServer, localAddress = '127.0.0.1') {
  const socket = connect({ port: server.status().port, host: '127.0.0.1', localAddress, noDelay: true });
  onTestFinished(() => void socket.destroy());
  const ids: number[] = [];
  let rest = Buffer.alloc(0);
  socket.on('error', () => undefined);
  socket.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length > 1 && rest.length >= 2 + rest.readUInt16BE(0)) {
      ids.push(rest.readUInt16BE(2));
      rest = rest.subarray(2 + rest.readUInt16BE(0));
    }
  });
  await once(socket, 'connect');
  const ask = async (id: number) => {
    socket.write(framed(id));
    await eventually('the response', () => ids.includes(id), 5_000);
  };
  const closed = async () => eventually('the end of the connection', () => socket.closed, 5_000);
  return { socket, ids, ask, closed };
}

describe('listening', () => {
  it('responds from the address that was asked, and follows the addresses of the machine', async () => {
    let addresses = ['127.0.0.1', '127.0.0.2'];
    const interfaces = () => ({ lo: addresses.map((address) => ({ address })) });
    const server = await start({ listen: ['0.0.0.0'], interfaces });
    for (const address of addresses) expect(await askOverUdp(server, address)).toBe(address);
    addresses = ['127.0.0.2', '127.0.0.3'];
    await eventually('the new address', () => server.status().listening.includes('127.0.0.3'));
    expect(server.status()).toMatchObject({ listening: addresses, problems: [] });
    expect(await askOverUdp(server, '127.0.0.3')).toBe('127.0.0.3');
  });

  it.each(['udp', 'tcp'])(
    'says that the %s port is taken, serves the other addresses, and retries',
    async (kind) => {
      const { port } = (await start({ listen: ['127.0.0.4'] })).status();
      const other =
        kind === 'udp'
          ? createSocket('udp4').bind(port, '127.0.0.5')
          : createServer().listen(port, '127.0.0.5');
      await once(other, 'listening');
      const warnings: unknown[] = [];
      const log = pino({ level: 'warn' }, { write: (line) => void warnings.push(line) });
      const server = await start({ port, listen: ['127.0.0.5', '127.0.0.6'], log });
      expect(server.status().problems).toEqual([expect.stringMatching(/127.0.0.5, because another program/)]);
      expect(await askOverUdp(server, '127.0.0.6')).toBe('127.0.0.6');
      other.close();
      await eventually('the retry', () => server.status().problems.length === 0);
      expect(await askOverUdp(server, '127.0.0.5')).toBe('127.0.0.5');
      expect(warnings).toHaveLength(1);
    },
  );

  it('says so if the machine has no address, or does not tell', async () => {
    const none = await start({ listen: undefined, interfaces: () => ({}) });
    expect(none.status().problems).toEqual([expect.stringContaining('no usable network address')]);
    const interfaces = () => {
      throw new Error('not permitted');
    };
    const hidden = await start({ listen: undefined, interfaces });
    expect(hidden.status().problems).toEqual([expect.stringContaining('not permitted. List them')]);
  });

  it('ends its connections when it closes, even while it starts', async () => {
    const server = await start();
    const client = await open(server);
    await client.ask(1);
    await server.close();
    await client.closed();
    const early = new NameServer({
      source: sampleSource(),
      port: 0,
      listen: ['127.0.0.1'],
      log: pino({ level: 'silent' }),
    });
    await Promise.all([early.start(), early.close()]);
    expect(early.status().listening).toEqual([]);
  });
});

describe('TCP', () => {
  it('answers queries that arrive together or in pieces, also after the client has ended its side', async () => {
    const { socket, ids, closed } = await open(await start());
    const split = framed(3);
    socket.write(Buffer.concat([framed(1), framed(2), split.subarray(0, 1)]));
    await eventually('two responses', () => ids.length === 2);
    socket.end(Buffer.concat([split.subarray(1), framed(4, '_acme-challenge.chat.test', 'TXT'), framed(5)]));
    await closed();
    expect(ids).toEqual([1, 2, 3, 4, 5]);
  });

  it.each([
    ['too long', [0xff, 0xff]],
    ['empty', [0, 0]],
  ])('closes a connection whose packet is %s', async (_, bytes) => {
    const { socket, ids, closed } = await open(
      await start({ tcpLimits: { ...tcpLimits, idleTimeout: 600_000 } }),
    );
    socket.write(Buffer.from(bytes));
    await closed();
    expect(ids).toEqual([]);
  });

  it('closes a connection that never completes its query', async () => {
    const server = await start({ tcpLimits: { ...tcpLimits, idleTimeout: 200 } });
    const { socket } = await open(server);
    socket.write(Buffer.from([0x0f, 0xff]));
    await eventually('the timeout', () => socket.closed || !socket.write('x'), 5_000);
    await eventually('the cleanup', () => server.status().connections === 0);
    expect(server.status().counts.tcp).toEqual({});
  });

  it('makes room by closing the connection that was idle the longest, first in the same network', async () => {
    const server = await start({ tcpLimits: { connections: 3, perNetwork: 2, idleTimeout: 600_000 } });
    const opened = async (address: string) => {
      const client = await open(server, address);
      await client.ask(1);
      return client;
    };
    const [far, first, second] = [
      await opened('127.0.1.1'),
      await opened('127.0.0.1'),
      await opened('127.0.0.2'),
    ];
    await first.ask(2);
    await opened('127.0.0.3');
    await second.closed();
    expect(far.socket.closed).toBe(false);
    await opened('127.0.2.1');
    await far.closed();
    await first.ask(3);
    expect(server.status().connections).toBe(3);
  });
});
