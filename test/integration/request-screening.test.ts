import { once } from 'node:events';
import { connect } from 'node:http2';
import zlib, { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { maxAnonymousBytes } from '../../src/rpc/parse-request.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import { RawExchange, frameOf } from '../testkit/client/raw-exchange.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { replaceBuiltin } from '../testkit/replace-builtin.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

/** The limits with which requests were decompressed. */
const outputLimits: number[] = [];
replaceBuiltin(
  zlib,
  'gunzip',
  (gunzip) => (bytes: Buffer, options: zlib.ZlibOptions, done: zlib.CompressCallback) => {
    outputLimits.push(options.maxOutputLength ?? Infinity);
    gunzip(bytes, options, done);
  },
);

const forged = `Bearer hf1_${'a'.repeat(65)}`;
const large = 2 * maxAnonymousBytes;
const [getAccount, login] = ['/holdfast.v1.AccountService/GetAccount', '/holdfast.v1.SessionService/Login'];

type Protocol = 'grpc' | 'grpc-web' | 'proto' | 'json';

/** A request with Ann's name in its first field, filled up with an unknown one. */
function padded(protocol: Protocol, bytes: number): Buffer {
  if (protocol === 'json') return Buffer.from('{"username":"ann"}'.padEnd(bytes));
  return Buffer.concat([Buffer.from('\x0a\x03ann', 'latin1'), Buffer.alloc(bytes, '\x78\x00')]);
}

/** Only decoding shows that it is no request. */
const garbage = (bytes: number) => Buffer.alloc(bytes, 0xff);

function envelope(bytes: Buffer, isCompressed: boolean): Buffer {
  const head = Buffer.of(Number(isCompressed), 0, 0, 0, 0);
  head.writeUInt32BE(bytes.length, 1);
  return Buffer.concat([head, bytes]);
}

function reasonIn(details = ''): string {
  return /[A-Z]+(_[A-Z]+)+/.exec(Buffer.from(details, 'base64').toString('latin1'))?.[0] ?? 'OK';
}

async function start() {
  const inner = new MemoryStore();
  const counts = { barriers: 0 };
  const counting = storeOver(inner, {
    read: async (requests, options) => {
      if (options?.atLeast === undefined) counts.barriers += 1;
      return inner.read(requests, options);
    },
  });
  const { chat } = await startChat({ store: new BarrierStore(counting) });
  await chat.accounts.create({ username: 'ann', password });
  const { token } = await chat.sessions.login({ username: 'ann', password, deviceName: '' });
  const ports = await openPorts(() => chat);
  const session = connect(`http://${ports.address}`);
  onTestFinished(() => session.destroy());
  const send = async (
    protocol: Protocol,
    path: string,
    authorization: string,
    given: Buffer,
    gzip = false,
  ) => {
    const isEnveloped = protocol.startsWith('grpc');
    const bytes = gzip ? gzipSync(given) : given;
    const body = isEnveloped ? envelope(bytes, gzip) : bytes;
    const headers = {
      'content-type': `application/${protocol}`,
      ...(authorization !== '' && { authorization }),
      ...(gzip && { [isEnveloped ? 'grpc-encoding' : 'content-encoding']: 'gzip' }),
    };
    if (protocol !== 'grpc') {
      const response = await fetch(ports.webAddress + path, {
        method: 'POST',
        headers,
        body: new Uint8Array(body),
      });
      const [, json, trailer] = /"value": ?"([^"]+)"|details-bin: (\S+)/.exec(await response.text()) ?? [];
      return reasonIn(json ?? trailer);
    }
    const stream = session.request({ ':method': 'POST', ':path': path, te: 'trailers', ...headers });
    let details: string | undefined;
    const take = (fields: Record<string, string>) => (details ??= fields['grpc-status-details-bin']);
    await once(stream.on('response', take).on('trailers', take).end(body).resume(), 'end');
    return reasonIn(details);
  };
  outputLimits.length = 0;
  return { ...ports, counts, send, authorization: `Bearer ${token}` };
}

describe.each(['grpc', 'grpc-web', 'proto', 'json'] as const)('a request in %s', (protocol) => {
  it('is not decoded or decompressed for a stranger', async () => {
    const { send, metrics } = await start();
    expect(await send(protocol, getAccount, '', garbage(10))).toBe('TOKEN_MISSING');
    expect(await metrics()).toContain('holdfast_calls_total{method="GetAccount",status="UNAUTHENTICATED"} 1');
    expect(await send(protocol, getAccount, 'Bearer x', garbage(10), true)).toBe('TOKEN_MALFORMED');
    expect(outputLimits).toEqual([]);
    for (const gzip of [false, true]) {
      expect(await send(protocol, getAccount, forged, garbage(large), gzip)).toBe('SESSION_ENDED');
      expect(await send(protocol, login, '', garbage(large), gzip)).toBe('REQUEST_TOO_LARGE');
      expect(await send(protocol, login, '', padded(protocol, 60_000), gzip)).toMatch(
        /^(PASSWORD|CREDENTIALS)_/,
      );
    }
    expect(Math.max(...outputLimits)).toBe(maxAnonymousBytes);
  });

  it('of any size takes one read barrier, and is refused as before with a session', async () => {
    const { send, counts, authorization } = await start();
    for (const gzip of [false, true]) {
      for (const bytes of [20, large]) {
        const measure = async () => {
          counts.barriers = 0;
          return [
            await send(protocol, getAccount, authorization, padded(protocol, bytes), gzip),
            counts.barriers,
          ];
        };
        // The chat's jobs also read now and then, which can only add to a count.
        await expect.poll(measure).toEqual(['OK', 1]);
        expect(await send(protocol, getAccount, authorization, garbage(bytes), gzip)).toMatch(
          /^REQUEST_.*MALFORMED/,
        );
      }
      const huge = padded(protocol, 2_000_000);
      expect(await send(protocol, getAccount, authorization, huge, gzip)).toBe('REQUEST_TOO_LARGE');
    }
  });
});

it.each(['MessageService/Subscribe', 'FileService/Upload', 'StreamService/Exchange'])(
  'decompresses no large message of %s for a stranger',
  async (method) => {
    const { send } = await start();
    expect(await send('grpc', `/holdfast.v1.${method}`, forged, garbage(large), true)).toBe('SESSION_ENDED');
    expect(Math.max(0, ...outputLimits)).toBeLessThanOrEqual(maxAnonymousBytes);
  },
);

it.each(['grpc', 'websocket'] as const)(
  'decodes no large call of a stranger in an exchange over %s',
  async (name) => {
    const ports = await start();
    const outcomeFor = async (authorization: string) => {
      const exchange = await RawExchange.open(name, ports, authorization);
      exchange.send({ ...frameOf(1, AccountService.method.getAccount, {}), body: garbage(large) });
      return exchange.outcome(1);
    };
    expect(await outcomeFor(forged)).toBe('SESSION_ENDED');
    expect(await outcomeFor(ports.authorization)).toBe('REQUEST_MALFORMED');
  },
);
