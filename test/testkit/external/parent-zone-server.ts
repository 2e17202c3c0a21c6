import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import {
  AUTHORITATIVE_ANSWER,
  TRUNCATED_RESPONSE,
  decode,
  encode,
  streamEncode,
  type Answer,
  type Packet,
} from 'dns-packet';
import { freePorts } from '../../../harness/free-port.js';
import { lifetime } from '../lifetime.js';

type Entry = { readonly name: string; readonly type: 'NS' | 'A' | 'AAAA'; readonly data: string };

const rcodes = { SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 };
// freePorts holds the UDP port on 127.0.0.1.
const host = '127.0.0.2';
const apex = 'example.org';
const own: readonly Entry[] = [
  { name: apex, type: 'NS', data: `ns.${apex}` },
  { name: `ns.${apex}`, type: 'A', data: host },
];

/** The name server of example.org on loopback, which is also the resolver. It ends with its test. */
export class ParentZoneServer {
  /** Lines of a zone file, with full names. */
  lines: readonly string[] = [];
  /** `resolver` fails recursive queries, and `parent` the others. `truncated`: referrals need TCP. */
  fault: 'resolver' | 'parent' | 'truncated' | undefined;

  private constructor(readonly address: { readonly host: string; readonly port: number }) {}

  static async start(): Promise<ParentZoneServer> {
    const [port = 0] = await freePorts(1);
    const server = new ParentZoneServer({ host, port });
    const udp = createSocket('udp4').on('message', (bytes, from) =>
      udp.send(encode(server.respond(bytes, 'UDP')), from.port, from.address),
    );
    const tcp = createServer((socket) =>
      socket
        .on('error', () => undefined)
        .once('data', (bytes) => socket.end(streamEncode(server.respond(bytes.subarray(2), 'TCP')))),
    );
    lifetime()(() => {
      udp.close();
      tcp.close();
    });
    await Promise.all([once(udp.bind(port, host), 'listening'), once(tcp.listen(port, host), 'listening')]);
    return server;
  }

  private get entries(): Entry[] {
    const written = this.lines.flatMap((line) => {
      const [, name = '', type, data = ''] = /^(\S+)\. +\d+ IN (NS|A|AAAA) +(\S+?)\.?$/.exec(line) ?? [];
      return type === undefined ? [] : [{ name, type: type as Entry['type'], data }];
    });
    return [...own, ...written];
  }

  private respond(bytes: Buffer, transport: 'UDP' | 'TCP'): Packet {
    const { id, questions = [], flag_rd: isRecursive } = decode(bytes);
    const { name = '', type } = questions[0] ?? {};
    const reply = (flags: number, sections: Record<string, Answer[]> = {}): Packet => ({
      type: 'response',
      id,
      questions,
      flags,
      ...sections,
    });
    if (this.fault === (isRecursive ? 'resolver' : 'parent'))
      return reply(isRecursive ? rcodes.SERVFAIL : rcodes.REFUSED);
    const { entries } = this;
    const cut = entries.filter(
      (one) => one.type === 'NS' && one.name !== apex && `.${name}`.endsWith(`.${one.name}`),
    );
    if (cut.length > 0) {
      if (this.fault === 'truncated' && transport === 'UDP') return reply(TRUNCATED_RESPONSE);
      const additionals = entries.filter((one) => cut.some(({ data }) => data === one.name));
      return reply(0, { authorities: cut, additionals });
    }
    const named = entries.filter((one) => one.name === name);
    const answers = named.filter((one) => one.type === type);
    return reply(AUTHORITATIVE_ANSWER | (named.length > 0 ? 0 : rcodes.NXDOMAIN), { answers });
  }
}
