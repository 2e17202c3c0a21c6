import { encode, type OptAnswer, type Packet, type RecordType } from 'dns-packet';
import type { Zone, ZoneNode, ZoneSource } from '../../../src/node/dns/zone.js';

export function sampleNode(number: number, changes: Partial<ZoneNode> = {}): ZoneNode {
  const addresses = [`192.0.2.${number}`, `2001:db8::${number}`];
  return { id: `n${number}`, name: `n${number}.chat.test`, addresses, ready: true, ...changes };
}

/** The zone chat.test, with five nodes of which the first two are down. */
export function sampleSource(
  changes: Partial<Zone> = {},
  challenges: ZoneSource['challenges'] = async () => Promise.resolve(['first', 'second']),
): ZoneSource {
  const nodes = [1, 2, 3, 4, 5].map((number) => sampleNode(number, { ready: number > 2 }));
  const zone = { name: 'chat.test', nodes, current: true, caa: ['ca.test'], ...changes };
  return { zone: () => zone, challenges };
}

export function edns(changes: Partial<OptAnswer> = {}): OptAnswer {
  const fields = { udpPayloadSize: 4_096, extendedRcode: 0, ednsVersion: 0, flags: 0, flag_do: false };
  return { type: 'OPT', name: '.', options: [], ...fields, ...changes };
}

/** `type`: such as `A`, or `UNKNOWN_65`. */
export function queryFor(name: string, type: string, changes: Packet = {}): Buffer {
  return encode({ type: 'query', id: 7, questions: [{ name, type: type as RecordType }], ...changes });
}
