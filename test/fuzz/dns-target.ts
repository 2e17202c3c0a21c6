import { decode } from 'dns-packet';
import { expect } from 'vitest';
import { Responder } from '../../src/node/dns/responder.js';
import { edns, queryFor, sampleSource } from '../testkit/dns/sample-zone.js';
import { mutate } from './mutator.js';
import type { Target } from './target.js';

const options = edns({
  options: [
    { code: 8, ip: '192.0.2.0', sourcePrefixLength: 24 },
    { code: 11, timeout: 5 },
    { code: 12, length: 9 },
    { code: 14, tags: [1, 2] },
  ],
});
const corpus = [
  ...['A', 'AAAA', 'NS', 'SOA', 'CAA', 'ANY', 'AXFR'].map((type) => queryFor('Chat.test', type)),
  queryFor('n1.chat.test', 'A', { additionals: [options] }),
  queryFor('chat.test', 'NS', { additionals: [edns()] }),
  queryFor('_acme-challenge.chat.test', 'TXT', { additionals: [edns()] }),
  queryFor('chat.test', 'IXFR', {
    authorities: [{ type: 'SOA', name: 'chat.test', data: { mname: 'a.test', rname: 'b.test' } }],
  }),
];

/** Damaged DNS queries, without a socket. */
export const dnsTarget: Target = {
  name: 'DNS queries',
  run: async (random) => {
    const packet = random.below(2) === 0 ? mutate(random, corpus) : Buffer.from(random.pick(corpus));
    // Most changes of length end in FORMERR, so single bytes change too.
    if (packet.length > 0) packet[random.below(packet.length)] = random.below(256);
    const response = await responder.respond(packet, { transport: 'udp', address: '192.0.2.9', port: 5_000 });
    const isQuery = packet.length >= 12 && packet.readUInt8(2) < 0x80;
    expect(response !== undefined).toBe(isQuery);
    if (!response) return;
    const { id, type, flag_aa: authoritative } = decode(response);
    expect([id, type, decode.bytes]).toEqual([packet.readUInt16BE(0), 'response', response.length]);
    expect(response.length).toBeLessThanOrEqual(authoritative ? 1_232 : packet.length);
  },
};

/** The clock runs so fast that no rate limit applies. */
let now = 0;
const responder = new Responder(
  sampleSource(),
  (error) => {
    throw error;
  },
  () => (now += 1_000),
);
