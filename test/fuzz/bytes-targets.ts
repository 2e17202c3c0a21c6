import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScalarType, create, toBinary, toJsonString, type DescMessage } from '@bufbuild/protobuf';
import { pack } from 'msgpackr';
import { onTestFinished } from 'vitest';
import { parseSessionToken } from '../../src/chat/auth/sessions/session-token.js';
import { PayloadError } from '../../src/features/integrations/bots/payloads/payload.js';
import { postIn } from '../../src/features/integrations/webhooks/formats/read-post.js';
import { decodeChange } from '../../src/chat/delivery/feed-change.js';
import { ResumePosition } from '../../src/chat/delivery/resume-position.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { encodeHead } from '../../src/chat/membership/direct-heads.js';
import { plainMessage } from '../../src/chat/message-log/message-log.js';
import { checkText } from '../../src/chat/message-log/message-text.js';
import { makeToken } from '../../src/chat/pagination/checked-token.js';
import { Pagination } from '../../src/chat/pagination/pagination.js';
import { parseWildcard } from '../../src/chat/pagination/wildcard.js';
import { plainAccount } from '../../src/chat/tables/account-tables.js';
import { tables } from '../../src/chat/tables/tables.js';
import { partitionOf } from '../../src/chat/tables/partition-of.js';
import { readExport } from '../../src/data/export/read/read-export.js';
import { TransferError } from '../../src/data/store-io/transfer-error.js';
import { allTables } from '../../src/features/features.js';
import { ConfigError, readConfig } from '../../src/config/config.js';
import { payloadIn } from '../../src/features/integrations/webhooks/http/webhook-body.js';
import { proxyFor, useProxy } from '../../src/platform/proxy/outgoing-proxy.js';
import { networkOf } from '../../src/rpc/limits/client-address.js';
import { nodeRoutes, routes } from '../../src/server/routes.js';
import { parseBinary, parseJson } from '../../src/rpc/parse-request.js';
import { DamagedValue } from '../../src/storage/kv/damaged-value.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { fromStored, toStored } from '../../src/storage/kv/value-checksum.js';
import { chunksOf } from '../testkit/data/transfer.js';
import { anyValue, mutate, type Random } from './mutator.js';
import type { Target } from './target.js';
import { JoinError } from '../../src/node/enrolment/join-error.js';
import { formatJoinToken, parseJoinToken } from '../../src/node/enrolment/join-token.js';

/** Lets pass the errors that are an answer. */
function expecting(
  kind: typeof ChatError | typeof StoreError | typeof ConfigError | typeof JoinError,
  act: () => unknown,
): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof kind)) throw error;
    if (error.message === '' || error.message.includes('\n'))
      throw new Error('an error is not one line', { cause: error });
  }
}

const id = 'Zm9vYmFyYmF6cXV4MTIzNA';

function simple(type: ScalarType): unknown {
  if (type === ScalarType.STRING) return 'ann';
  if (type === ScalarType.BOOL) return true;
  if (type === ScalarType.BYTES) return Buffer.from('ann');
  return type === ScalarType.INT64 || type === ScalarType.UINT64 ? 3n : 3;
}

/** A request of each method with something in every field that is simple. */
export function requestOf(input: DescMessage): Buffer[] {
  const filled: Record<string, unknown> = {};
  for (const field of input.fields) {
    if (field.fieldKind === 'scalar') {
      filled[field.localName] = simple(field.scalar);
    } else if (field.fieldKind === 'list')
      filled[field.localName] = field.listKind === 'scalar' ? [simple(field.scalar)] : [];
    else if (field.fieldKind === 'map') filled[field.localName] = { [id]: 1n };
  }
  if (
    input.fields.some(({ name }) => name === 'username') &&
    input.oneofs.some(({ name }) => name === 'target')
  ) {
    filled.target = { case: 'username', value: 'ann' };
  }
  const message = create(input, filled);
  return [Buffer.from(toBinary(input, message)), Buffer.from(toJsonString(input, message))];
}

function messages(): Target[] {
  const parse = (random: Random, act: typeof parseBinary, at: number) => {
    const { input } = random.pick([...routes, ...nodeRoutes]).method;
    const corpus = [requestOf(input)[at] ?? Buffer.alloc(0), Buffer.alloc(0)];
    expecting(ChatError, () => act(input, mutate(random, corpus)));
  };
  return [
    { name: 'protobuf messages', run: (random) => parse(random, parseBinary, 0) },
    { name: 'JSON messages', run: (random) => parse(random, parseJson, 1) },
  ];
}

function tokens(): Target[] {
  const cursors = new Map([[id, 5]]);
  const resume = ResumePosition.of(cursors).token(id, id);
  const query = ['accounts', '*'];
  const request = { pageSize: 0, pageToken: '' };
  const page = new Pagination(query, request, ['text']).tokenAt(['ann']);
  const corpus = [resume, page, `hf1_${id}${'a'.repeat(43)}`, 'a*b?c'].map((text) => Buffer.from(text));
  const read = (token: string) => {
    const parsed = ResumePosition.parse(token);
    // What was taken for a position is one.
    parsed?.position.find(id);
    parsed?.position.token(id, id);
    parsed?.position.within(id, 5, 7)?.find('x');
    expecting(ChatError, () => new Pagination(query, { pageSize: 5, pageToken: token }, ['text', 'number']));
    expecting(ChatError, () => new Pagination(query, { pageSize: 5, pageToken: token }, ['text']));
  };
  return [
    {
      name: 'tokens and patterns',
      run: (random) => {
        const text = mutate(random, corpus).toString();
        read(text);
        parseSessionToken(text);
        expecting(ChatError, () => parseWildcard(text).matches('ann'));
      },
    },
    {
      name: 'forged tokens',
      run: (random) => {
        const values = Array.from({ length: random.below(5) }, () => anyValue(random));
        const owner = [makeToken('query', query).slice(0, 16), anyValue(random)];
        read(makeToken('resume', random.pick([values, [id, id, ...values], [id, id, values]])));
        read(makeToken('page', random.pick([values, owner])));
      },
    },
  ];
}

function stored(): Target[] {
  const types = allTables;
  const corpus = [
    tables.account.encode({
      ...plainAccount,
      id,
      username: 'ann',
      passwordHash: 'x',
      createTime: 1.7e12,
      state: 'active',
    }),
    tables.message.encode({
      sender: 0,
      ordinal: 1,
      createTime: 1.7e12,
      clientMessageId: 'a',
      text: 'hi',
      appended: null,
      mentions: [2],
      event: '',
      subjects: [],
      ...plainMessage,
    }),
    encodeHead({ seq: 3, lastTime: 1.7e12, closed: false, counts: [1, 2], deletions: 0 }),
    tables.logins.encode({
      names: ['a'],
      known: [true],
      failures: [3],
      times: [1.7e12],
      strangersDue: 1.7e12,
    }),
    tables.deletion.encode({ seqs: [3], changed: true }),
    tables.annotation.encode({
      entry: 1,
      versions: 1,
      edits: ['x'],
      pinned: true,
      emojis: ['👍'],
      counts: [2],
    }),
    tables.info.encode({ memberIds: [id], memberNames: ['ann'], memberDeleted: [false] }),
  ].map((bytes) => Buffer.from(bytes));
  const keysKnown = [
    tables.account.key('ann'),
    tables.session.key(id, 'x'),
    tables.entry.key(id, id),
    tables.hidden.key(id, id, 7),
    tables.info.key(id),
    tables.message.key(id, 3),
    tables.deletion.key(id, 1),
    tables.annotation.key(id, 3),
    tables.reaction.key(id, 3, '👍', 1, id),
  ].map((bytes) => Buffer.from(bytes));
  return [
    {
      name: 'stored records',
      run: (random) => {
        const bytes =
          random.below(3) === 0
            ? pack([1, ...Array.from({ length: 1 + random.below(6) }, () => anyValue(random))])
            : mutate(random, corpus);
        const type: { decode: (bytes: Uint8Array) => unknown } = random.pick(types);
        expecting(StoreError, () => type.decode(bytes));
      },
    },
    {
      name: 'stored keys and changes',
      run: (random) => {
        const change = {
          type: 'put' as const,
          key: mutate(random, keysKnown),
          value: mutate(random, corpus),
        };
        expecting(StoreError, () => decodeKey(change.key));
        expecting(StoreError, () => {
          const partition = partitionOf(change);
          if (partition) decodeChange(change, partition);
        });
      },
    },
  ];
}

function checksums(): Target {
  return {
    name: 'checksummed records',
    run(random) {
      const key = mutate(random, [Buffer.from('a key')]);
      const value = mutate(random, [pack([1, 'ann']), Buffer.from([0xc1, 1, 2, 3, 4, 5])]);
      assert.deepEqual(Buffer.from(fromStored(key, toStored(key, value, false))), value);
      const stored = Buffer.from(toStored(key, value, true));
      assert.deepEqual(Buffer.from(fromStored(key, stored)), value);
      const at = random.below(stored.length);
      stored.writeUInt8(stored.readUInt8(at) ^ (1 << random.below(8)), at);
      assert.throws(() => fromStored(key, stored), DamagedValue);
    },
  };
}

function configuration(): Target {
  const corpus = [
    {
      host: '127.0.0.1',
      port: 1,
      web_port: 2,
      server_addresses: ['a:1'],
      web_addresses: ['https://a.example'],
      limits: { calls: { burst: 7, per_minute: 8 }, sends: false, streams: 9, slow_reader_seconds: 1.5 },
      trusted_proxies: ['10.0.0.7', 'fd00::/8'],
    },
    {
      outgoing_proxy: {
        url: 'http://a:b%40@proxy.example:3128',
        except: ['*.a.example', '10.0.0.0/8', 'fd00::1'],
      },
    },
    {
      distributed_mode: true,
      peers: { node1: 'localhost:9888', node2: '[::1]:9889' },
      store_quota_bytes: 1e9,
    },
  ].map((config) => Buffer.from(JSON.stringify(config)));
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-fuzz-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'config.json');
  return {
    name: 'configuration',
    run: (random) => {
      writeFileSync(path, mutate(random, corpus));
      const env = {
        CHAT_PORT: random.pick([undefined, '', '1', mutate(random, [Buffer.from('8888')]).toString()]),
      };
      expecting(ConfigError, () => {
        try {
          readConfig(path, env, random.pick([undefined, 'node1', 'x']));
          assert.equal(proxyFor('localhost'), undefined);
          for (const host of ['b.example', '192.0.2.7', '[2001:db8::1]']) proxyFor(host);
        } finally {
          useProxy(undefined);
        }
      });
    },
  };
}

/** All but the last line, which is checked for what it says and not for how it is written. */
function bodyOf(text: string): string {
  return text.trimEnd().split('\n').slice(0, -1).join('\n');
}

/** `text`: an export. */
function exports(text: string): Target {
  const corpus = [Buffer.from(text), ...text.split('\n').map((line) => Buffer.from(`${line}\n`))];
  const whole = [Buffer.from(text)];
  return {
    name: 'import files',
    run: async (random) => {
      const bytes = mutate(random, random.below(4) === 0 ? corpus : whole);
      try {
        let lines = 0;
        for await (const { number } of readExport(chunksOf(bytes, 1 + random.below(500)))) lines = number;
        if (lines === 0) throw new Error('nothing was read, and nothing was said');
        if (bodyOf(bytes.toString()) !== bodyOf(text)) throw new Error('another file was taken for whole');
      } catch (error) {
        if (!(error instanceof TransferError)) throw error;
      }
    },
  };
}

function webhooks(): Target {
  const fields = [{ type: 'mrkdwn', text: '*a*\n<https://a.example|b> :x:' }];
  const card = { title: '[FIRING:2] a (b c)', color: '#f00', blocks: [{ type: 'section', fields }] };
  const alerts = [{ status: 'firing', labels: { a: 'b' }, startsAt: '2026-01-01T00:00:00Z' }];
  const json = [
    { text: 'a', attachments: [card] },
    { status: 'firing', groupKey: 'k', alerts },
  ].map((one) => JSON.stringify(one));
  const corpus = [...json, ...json.map((one) => `payload=${encodeURIComponent(one)}`)].map((one) =>
    Buffer.from(one),
  );
  return {
    name: 'webhooks',
    async run(random) {
      try {
        checkText((await postIn(payloadIn(mutate(random, corpus)))).text);
      } catch (error) {
        if (!(error instanceof PayloadError)) throw error;
      }
    },
  };
}

function addresses(): Target {
  const corpus = ['192.0.2.7', '::ffff:192.0.2.7', '2001:db8::1', '[::1]:80', 'fe80::1%eth0'].map((text) =>
    Buffer.from(text),
  );
  return { name: 'addresses', run: (random) => networkOf(mutate(random, corpus).toString()) };
}

function joinTokens(): Target {
  const fields = { pin: 'ab'.repeat(32), secret: Buffer.alloc(16, 7) };
  const nodes = 'alpha.example:9889,[2001:db8::1]:9889';
  const corpus = [Buffer.from(formatJoinToken({ ...fields, nodes: [nodes] }))];
  return {
    name: 'join tokens',
    run: (random) => {
      expecting(JoinError, () => parseJoinToken(mutate(random, corpus).toString()));
      // Damage behind a correct checksum.
      const damaged = mutate(random, [Buffer.from(nodes)])
        .toString()
        .slice(0, 10_000);
      expecting(JoinError, () => parseJoinToken(formatJoinToken({ ...fields, nodes: [damaged] })));
    },
  };
}

/** What parses within one call. */
export function bytesTargets(exported: string): Target[] {
  return [
    ...messages(),
    ...tokens(),
    joinTokens(),
    ...stored(),
    configuration(),
    checksums(),
    exports(exported),
    addresses(),
    webhooks(),
  ];
}
