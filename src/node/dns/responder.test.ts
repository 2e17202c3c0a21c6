import { decode, type Answer } from 'dns-packet';
import { describe, expect, it } from 'vitest';
import { edns, queryFor, sampleNode, sampleSource } from '../../../test/testkit/dns/sample-zone.js';
import { Responder, type Client } from './responder.js';
import { responseRates } from './response-limit.js';

/** Time stands still until `clock.now` is changed. */
function start(source = sampleSource()) {
  const [errors, clock] = [[] as unknown[], { now: 0 }];
  const responder = new Responder(
    source,
    (error) => errors.push(error),
    () => clock.now,
  );
  const send = async (packet: Buffer, client: Partial<Client> = {}) =>
    responder.respond(packet, { transport: 'udp', address: '198.51.100.1', port: 5_000, ...client });
  const exchange = async (packet: Buffer, client?: Partial<Client>) => {
    const bytes = await send(packet, client);
    if (!bytes) throw new Error('no response');
    const { answers = [], authorities = [], additionals = [], ...header } = decode(bytes);
    return {
      ...header,
      rcode: (header as { rcode?: string }).rcode,
      answers,
      authorities,
      additionals,
      bytes,
    };
  };
  const ask = async (name: string, type: string) => exchange(queryFor(name, type));
  return { responder, errors, clock, send, exchange, ask };
}

const dataOf = (records: readonly Answer[]) =>
  records.map((record) => ('data' in record ? record.data : undefined));
const failure = { rcode: 'SERVFAIL', flag_aa: false, answers: [], authorities: [] };
const empty = (rcode: string, ttl: number) => ({
  rcode,
  flag_aa: true,
  answers: [],
  authorities: [{ type: 'SOA', name: 'chat.test', ttl, data: { minimum: 10 } }],
});

describe("the chat's name", () => {
  it('has the addresses of the ready nodes, in changing order', async () => {
    const { ask } = start();
    const { answers } = await ask('chat.test', 'AAAA');
    expect(new Set(dataOf(answers))).toEqual(new Set(['2001:db8::3', '2001:db8::4', '2001:db8::5']));
    expect(answers[0]).toMatchObject({ name: 'chat.test', ttl: 10 });
    const firsts = new Set();
    for (let count = 0; count < 100; count += 1) firsts.add(dataOf((await ask('chat.test', 'A')).answers)[0]);
    expect(firsts).toEqual(new Set(['192.0.2.3', '192.0.2.4', '192.0.2.5']));
  });

  it.each([
    ['the view is outdated', { current: false }],
    ['no node is ready', { nodes: [sampleNode(1, { ready: false })] }],
    [
      'no ready node has an address',
      { nodes: [sampleNode(1, { ready: false }), sampleNode(2, { addresses: [] })] },
    ],
  ])('fails if %s, while the other records stay', async (_, changes) => {
    const { ask } = start(sampleSource(changes));
    for (const type of ['A', 'AAAA']) expect(await ask('chat.test', type)).toMatchObject(failure);
    expect(dataOf((await ask('n1.chat.test', 'A')).answers)).toEqual(['192.0.2.1']);
    for (const type of ['SOA', 'NS', 'CAA'])
      expect((await ask('chat.test', type)).answers[0]?.type).toBe(type);
    expect(await ask('chat.test', 'UNKNOWN_65')).toMatchObject(empty('NOERROR', 10));
  });

  it('lets resolvers cache the lack of IPv6 only if no node has it', async () => {
    const second = sampleNode(2, { addresses: ['192.0.2.2'] });
    const never = start(sampleSource({ nodes: [second] }));
    expect(await never.ask('chat.test', 'AAAA')).toMatchObject(empty('NOERROR', 10));
    const forNow = start(sampleSource({ nodes: [sampleNode(1, { ready: false }), second] }));
    expect(await forNow.ask('chat.test', 'AAAA')).toMatchObject(empty('NOERROR', 0));
  });

  it('lists the members that serve DNS as name servers, ready or not', async () => {
    const nodes = [
      sampleNode(1, { ready: false }),
      sampleNode(2, { servesDns: false }),
      sampleNode(3, { addresses: [] }),
    ];
    const { ask } = start(sampleSource({ nodes }));
    expect(await ask('chat.test', 'NS')).toMatchObject({
      answers: [{ data: 'n1.chat.test' }],
      additionals: ['192.0.2.1', '2001:db8::1'].map((data) => ({ name: 'n1.chat.test', data })),
    });
    expect(await ask('n3.chat.test', 'A')).toMatchObject(failure);
    expect(await start(sampleSource({ nodes: [] })).ask('chat.test', 'NS')).toMatchObject(failure);
  });

  it('names the certificate authority, and answers ANY with one short record', async () => {
    const { ask } = start();
    expect(dataOf((await ask('chat.test', 'CAA')).answers)).toMatchObject([
      { tag: 'issue', value: 'ca.test' },
    ]);
    expect(dataOf((await ask('chat.test', 'ANY')).answers)).toEqual([{ cpu: 'RFC8482', os: '' }]);
  });
});

describe('other names', () => {
  it.each(['chat.test', 'n1.chat.test', '_acme-challenge.chat.test'])(
    '%s exists for every type',
    async (name) => {
      const { ask } = start();
      for (const type of ['UNKNOWN_64', 'UNKNOWN_65', 'DS', 'DNSKEY', 'MX', 'CNAME'])
        expect(await ask(name, type)).toMatchObject(empty('NOERROR', 10));
    },
  );

  it('denies a name only if no node can have it', async () => {
    for (const name of ['n6.chat.test', 'a.n1.chat.test', '*.chat.test'])
      expect(await start().ask(name, 'A')).toMatchObject(empty('NXDOMAIN', 10));
    expect(await start(sampleSource({ current: false })).ask('n6.chat.test', 'A')).toMatchObject(failure);
  });

  it('refuses other zones, other classes and transfers', async () => {
    const { ask, exchange } = start();
    const refused = { rcode: 'REFUSED', flag_aa: false, flag_ra: false, answers: [], authorities: [] };
    for (const name of ['.', 'test', 'xchat.test', 'chat.test.other'])
      expect(await ask(name, 'NS')).toMatchObject(refused);
    for (const type of ['AXFR', 'IXFR']) expect(await ask('chat.test', type)).toMatchObject(refused);
    const chaos = queryFor('', '', { questions: [{ name: 'chat.test', type: 'A', class: 'CH' }] });
    expect(await exchange(chaos)).toMatchObject(refused);
  });

  it('repeats the question byte for byte, and takes a dot in a label for no separator', async () => {
    const { exchange } = start();
    for (const [labels, rcode] of [
      [['N1', 'cHaT', 'TesT'], 'NOERROR'],
      [['chat.test'], 'REFUSED'],
      [['n1.chat', 'test'], 'REFUSED'],
      [['n1.', 'chat', 'test'], 'NXDOMAIN'],
      [['\xff\0\xc0.', 'chat', 'test'], 'NXDOMAIN'],
    ] as const) {
      const name = labels.map((label) => String.fromCodePoint(label.length) + label).join('');
      const question = Buffer.from(`${name}\0\0\x01\0\x01`, 'latin1');
      const response = await exchange(Buffer.concat([queryFor('a', 'A').subarray(0, 12), question]));
      expect([response.rcode, response.bytes.subarray(12, 12 + question.length)]).toEqual([rcode, question]);
    }
  });
});

describe("ACME's challenge", () => {
  const name = '_acme-challenge.chat.test';

  it('has a record for each value, and its absence is not cached', async () => {
    expect(dataOf((await start().ask(name, 'TXT')).answers).map(String)).toEqual(['first', 'second']);
    expect(await start(sampleSource({}, async () => Promise.resolve([]))).ask(name, 'TXT')).toMatchObject(
      empty('NOERROR', 0),
    );
  });

  it('fails if the values are unknown', async () => {
    const { ask, errors } = start(sampleSource({}, async () => Promise.reject(new Error('no majority'))));
    expect(await ask(name, 'TXT')).toMatchObject(failure);
    expect(errors).toEqual([]);
  });
});

describe('sizes', () => {
  const nodes = (length: number) => Array.from({ length }, (_, index) => sampleNode(index + 1));

  it('leaves out glue that does not fit, without truncating', async () => {
    const response = await start(sampleSource({ nodes: nodes(9) })).ask('chat.test', 'NS');
    expect([response.flag_tc, response.answers.length]).toEqual([false, 9]);
    expect(response.additionals.filter(({ type }) => type === 'A')).toHaveLength(9);
    expect(response.bytes.length).toBeLessThanOrEqual(512);
  });

  it.each([
    [17, undefined, false],
    [18, undefined, true],
    [17, 0, true],
    [16, 0, false],
    [42, 4_096, false],
    [43, 4_096, true],
  ])('with %i addresses and an EDNS size of %s, truncates: %s', async (count, udpPayloadSize, truncated) => {
    const { exchange } = start(sampleSource({ nodes: nodes(count) }));
    // The library writes 4,096 for 0.
    const additionals = udpPayloadSize === undefined ? [] : [edns({ udpPayloadSize: udpPayloadSize || 1 })];
    const query = queryFor('chat.test', 'AAAA', { additionals });
    const response = await exchange(query);
    expect([response.flag_tc, response.answers.length]).toEqual([truncated, truncated ? 0 : count]);
    expect(response.additionals).toHaveLength(additionals.length);
    expect((await exchange(query, { transport: 'tcp' })).answers).toHaveLength(count);
  });
});

describe('bad packets', () => {
  const query = queryFor('chat.test', 'A');
  const question = { name: 'chat.test', type: 'A' } as const;

  it.each([
    ['no question', queryFor('', '', { questions: [] })],
    ['two questions', queryFor('', '', { questions: [question, question] })],
    ['a question that is cut short', query.subarray(0, -1)],
    ['a pointer into the header', Buffer.concat([query.subarray(0, 12), Buffer.from([0xc0, 4, 0, 1, 0, 1])])],
    ['two OPT records', queryFor('chat.test', 'A', { additionals: [edns(), edns()] })],
    [
      'an option that is cut short',
      queryFor('chat.test', 'A', { additionals: [edns({ options: [{ code: 12, length: 9 }] })] }).subarray(
        0,
        -1,
      ),
    ],
  ])('reports %s', async (_, packet) => {
    expect(await start().exchange(packet)).toMatchObject({ id: 7, rcode: 'FORMERR', answers: [] });
  });

  const withOption = queryFor('chat.test', 'A', {
    additionals: [edns({ options: [{ code: 12, length: 9 }] })],
  });

  it.each([
    ['a damaged option', withOption.subarray(0, -1), [question]],
    ['two questions', queryFor('', '', { questions: [question, question], additionals: [edns()] }), []],
  ])('shows that it supports EDNS when it reports %s', async (_, packet, questions) => {
    const additionals = [{ type: 'OPT' }];
    expect(await start().exchange(packet)).toMatchObject({ rcode: 'FORMERR', questions, additionals });
  });

  it('never responds to a response, a fragment, or a port that would respond again', async () => {
    const { send, responder } = start();
    expect(await send(queryFor('chat.test', 'A', { type: 'response' }))).toBeUndefined();
    expect(await send(query.subarray(0, 11))).toBeUndefined();
    for (const port of [0, 7, 19]) expect(await send(query, { port })).toBeUndefined();
    expect(responder.counts.udp).toEqual({ dropped: 5 });
  });

  it('fails and reports it if the zone cannot be read', async () => {
    const error = new Error('broken');
    const zone = () => {
      throw error;
    };
    const { ask, errors } = start({ ...sampleSource(), zone });
    expect(await ask('chat.test', 'A')).toMatchObject(failure);
    expect(errors).toEqual([error]);
  });
});

describe('the rate limit', () => {
  const query = queryFor('chat.test', 'A', { additionals: [edns()] });

  it.each([
    ['198.51.100.1', '198.51.100.200', '198.51.101.1'],
    ['2001:db8:1:1::1', '2001:db8:1:ff::2', '2001:db8:2::1'],
  ])('sends the network of %s to TCP, and locks nobody out', async (address, neighbor, stranger) => {
    const { exchange, clock } = start();
    for (let count = 0; count < responseRates.network.burst; count += 1)
      expect((await exchange(query, { address })).flag_tc).toBe(false);
    for (let count = 0; count < 100; count += 1) {
      const { flag_tc: truncated, bytes } = await exchange(query, { address: neighbor });
      expect([truncated, bytes.length]).toEqual([true, query.length]);
    }
    expect((await exchange(query, { address, transport: 'tcp' })).answers).toHaveLength(3);
    expect((await exchange(query, { address: stranger })).answers).toHaveLength(3);
    clock.now += 100;
    expect((await exchange(query, { address })).answers).toHaveLength(3);
  });

  it('holds for a flood from many networks', async () => {
    const { send, responder } = start();
    const { burst } = responseRates.total;
    for (let count = 0; count < burst + 50; count += 1)
      await send(queryFor('n1.chat.test', 'A'), { address: `10.${count >> 8}.${count & 255}.1` });
    expect(responder.counts.udp).toEqual({ noerror: burst, limited: 50 });
  });

  it('ends a stream of errors, and still answers valid queries from their source', async () => {
    const { send, exchange, responder } = start();
    const { burst } = responseRates.malformed;
    for (let count = 0; count < burst + 5; count += 1) await send(query.subarray(0, 14));
    expect(responder.counts.udp).toEqual({ formerr: burst, dropped: 5 });
    expect((await exchange(query)).answers).toHaveLength(3);
  });
});
