import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, isIPv6 } from 'node:net';
import { TcpPort } from '../../transport/network/tcp-port.js';
import type { Responder } from './responder.js';
import type { TcpClients } from './tcp-clients.js';

/** Responses that may wait for a congested network. Later ones are lost, as UDP allows. */
const maxQueuedResponses = 1_000;

/** The UDP and the TCP port of one address. */
export class Listener {
  private readonly udp: Socket;
  private readonly tcp: TcpPort;
  private closed = false;

  constructor(
    private readonly address: string,
    private readonly responder: Responder,
    clients: TcpClients,
  ) {
    this.tcp = new TcpPort(
      createServer({ allowHalfOpen: true, noDelay: true }, (socket) => clients.accept(socket)),
    );
    this.udp = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
    // An error concerns one datagram, and its sender tries again.
    this.udp.on('error', () => undefined);
    this.udp.on('message', (packet, sender) => void this.receive(packet, sender));
  }

  /** Opens both ports or neither. Returns the port, which matters if it was 0. Throws errors of the operating system. */
  async listen(port: number): Promise<number> {
    try {
      const chosen = await this.tcp.listen(this.address, port);
      const listening = once(this.udp, 'listening');
      this.udp.bind(chosen, this.address);
      await listening;
      return chosen;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  async close(): Promise<void> {
    if (this.closed) return;
    this.closed = true;
    await Promise.all([once(this.udp.close(), 'close'), this.tcp.close(0)]);
  }

  private async receive(packet: Buffer, { address, port }: RemoteInfo): Promise<void> {
    const response = await this.responder.respond(packet, { transport: 'udp', address, port });
    if (!response || this.closed || this.udp.getSendQueueCount() >= maxQueuedResponses) return;
    this.udp.send(response, port, address, () => undefined);
  }
}
