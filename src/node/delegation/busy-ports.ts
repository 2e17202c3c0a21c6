import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { DnsConfig } from '../../config/dns-config.js';
import { listenAddresses, listenProblem } from '../dns/listen-addresses.js';

/**
 * Why the name server of a stopped node could not listen, in full sentences. A lack of privileges does not count, because
 * another user may run the node.
 */
export async function busyPorts({ listen, port }: DnsConfig): Promise<string[]> {
  const problems = listenAddresses(listen, networkInterfaces).map(async (address) => {
    const udp = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
    const tcp = createServer((socket) => socket.destroy());
    try {
      await once(tcp.listen(port, address), 'listening');
      const listening = once(udp, 'listening');
      udp.bind(port, address);
      await listening;
      return [];
    } catch (error) {
      const isForbidden = ['EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '');
      return isForbidden ? [] : [listenProblem(error, address, port)];
    } finally {
      await Promise.all([once(udp.close(), 'close'), once(tcp.close(), 'close')]);
    }
  });
  return (await Promise.all(problems)).flat();
}
