import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Host } from './host.js';

/** Stands between one host and a mock HTTP service, like a regional edge that can break. It ends with the service. */
export class ServiceEdge {
  /** The status for every request, or no response. Undefined: the service gets the requests. */
  fault: number | 'hangs' | undefined;
  /** The requests that the fault has hit. */
  hits = 0;

  /** Instead of `host.reach(service)`. */
  static async between(host: Host, service: Server): Promise<ServiceEdge> {
    const edge = new ServiceEdge();
    const server = createServer((request, response) => {
      if (edge.fault === undefined) return void service.emit('request', request, response);
      edge.hits += 1;
      request.resume();
      if (edge.fault !== 'hangs') response.writeHead(edge.fault).end();
    });
    service.once('close', () => server.close());
    await host.reach(server, (service.address() as AddressInfo).port);
    return edge;
  }
}
