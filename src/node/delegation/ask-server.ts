import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { on, once } from 'node:events';
import { connect, isIPv6 } from 'node:net';
import { decode, encode, streamEncode, type DecodedPacket, type Packet } from 'dns-packet';

export type ServerAddress = { readonly host: string; readonly port: number };
export type DnsQuestion = { readonly name: string; readonly type: 'NS' | 'SOA' | 'A' | 'AAAA' };
export type DnsResponse = DecodedPacket & { readonly rcode?: string };

/** Milliseconds between repetitions of a query over UDP. */
const resendInterval = 1_000;
const udpPayloadSize = 1_232;

/**
 * Asks one name server without recursion. node:dns cannot do this, because it hides referrals and glue. Throws the
 * socket's error, or an AbortError.
 */
export async function askServer(
  server: ServerAddress,
  transport: 'UDP' | 'TCP',
  question: DnsQuestion,
  signal: AbortSignal,
): Promise<DnsResponse> {
  const edns = { extendedRcode: 0, ednsVersion: 0, flags: 0, flag_do: false, options: [] };
  const query: Packet = {
    type: 'query',
    id: randomInt(65_536),
    questions: [question],
    additionals: [{ type: 'OPT', name: '.', udpPayloadSize, ...edns }],
  };
  return (transport === 'UDP' ? overUdp : overTcp)(server, query, signal);
}

async function overUdp({ host, port }: ServerAddress, query: Packet, signal: AbortSignal) {
  const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4').on('error', () => undefined);
  const send = (): void => socket.send(encode(query));
  let timer: NodeJS.Timeout | undefined;
  try {
    socket.connect(port, host);
    await once(socket, 'connect', { signal });
    timer = setInterval(send, resendInterval);
    send();
    for await (const [bytes] of on(socket, 'message', { signal })) {
      const response = responseTo(query, bytes as Buffer);
      if (response) return response;
    }
    throw new Error('no response');
  } finally {
    clearInterval(timer);
    socket.close();
  }
}

async function overTcp(server: ServerAddress, query: Packet, signal: AbortSignal) {
  const socket = connect({ ...server, signal }).on('error', () => undefined);
  try {
    socket.write(streamEncode(query));
    let bytes = Buffer.alloc(0);
    for await (const chunk of socket) {
      bytes = Buffer.concat([bytes, chunk as Buffer]);
      if (bytes.length < 2 || bytes.length < 2 + bytes.readUInt16BE()) continue;
      const response = responseTo(query, bytes.subarray(2));
      if (response) return response;
      break;
    }
    throw new Error('no valid response');
  } finally {
    socket.destroy();
  }
}

function responseTo({ id }: Packet, bytes: Buffer): DnsResponse | undefined {
  try {
    const response = decode(bytes);
    return response.type === 'response' && response.id === id ? response : undefined;
  } catch {
    return undefined;
  }
}
