// A TCP relay on this machine that delays each direction. Arguments: the target's port, and the delay in milliseconds.
// It reads without limit, so HTTP/1.1 meets neither a TCP window nor slow start.
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

const [port = 0, delay = 0] = process.argv.slice(2).map(Number);
const host = '127.0.0.1';

function relay(from: Socket, to: Socket): void {
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), delay));
  from.on('close', () => setTimeout(() => to.end(), delay));
  from.on('error', () => undefined);
}

const server = createServer({ noDelay: true }, (client) => {
  const target = connect({ port, host, noDelay: true });
  relay(client, target);
  relay(target, client);
});
server.listen(0, host, () => console.log(`listens on ${host}:${(server.address() as AddressInfo).port}`));
