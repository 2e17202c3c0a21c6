import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { lifetime } from '../lifetime.js';

/** A proxy that needs a password, and leads every tunnel to the wanted port of this machine. It ends as `lifetime` tells. */
export async function startHttpProxy(login = 'ann:p@ss') {
  const ends = lifetime();
  /** HOST:PORT of each tunnel. */
  const tunnels: string[] = [];
  const server = createServer().on('connect', ({ url = '', headers }, socket) => {
    socket.on('error', () => undefined);
    ends(() => void socket.destroy());
    if (headers['proxy-authorization'] !== `Basic ${btoa(login)}`) {
      socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
      return;
    }
    tunnels.push(url);
    const target = connect(Number(url.replace(/.*:/, '')), '127.0.0.1', () => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      socket.pipe(target).pipe(socket);
    });
    target.on('error', () => socket.destroy());
    socket.on('close', () => target.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ends(() => void server.close());
  return { tunnels, url: `http://ann:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}` };
}
