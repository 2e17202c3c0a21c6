import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from './deadline.js';
import { PeerNetwork } from './peer-network.js';

/**
 * Creates a network between members that never answer. `request` sends a request from the first member to the
 * second.
 */
async function threeMembers() {
  const members = await Promise.all([0, 1, 2].map(async () => member()));
  const ports = members.map((server) => (server.address() as AddressInfo).port);
  const network = new PeerNetwork(ports);
  await network.open();
  onTestFinished(() => {
    network.close();
    for (const server of members) server.close();
  });
  const [from = 0, to = 0] = ports;
  const request = () => {
    const caller = connect({ host: PeerNetwork.host, port: to });
    onTestFinished(() => void caller.destroy());
    caller.write(`GET /raft HTTP/1.1\r\nX-PeerURLs: http://${PeerNetwork.host}:${from}\r\n\r\n`);
  };
  return { network, request };
}

async function member(): Promise<Server> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}

it('counts what a fault meets on each way by itself', async () => {
  const { network, request } = await threeMembers();
  network.block(0, 1);
  network.block(0, 2);
  request();
  await eventually('the fault meets the request', () => network.held(0, 1) === 1);
  expect(network.held(0, 2)).toBe(0);
  expect(network.held(1, 0)).toBe(0);
});

it('meets what a node says to the client port of another one', async () => {
  const ports = await Promise.all(
    [0, 1, 2, 3].map(async () => {
      const server = await member();
      onTestFinished(() => void server.close());
      return (server.address() as AddressInfo).port;
    }),
  );
  const network = new PeerNetwork(ports.slice(0, 2), ports.slice(2));
  await network.open();
  onTestFinished(() => network.close());
  network.block(0, 1);
  const { own: localAddress, host } = network.settingOf(0);
  const caller = connect({ host, port: ports[3] ?? 0, localAddress });
  onTestFinished(() => void caller.destroy());
  caller.write('a call');
  await eventually('the fault meets the call', () => network.held(0, 1) === 1);
  expect(network.held(1, 0)).toBe(0);
});

it('holds back what a node sends to another one until the release, and lets Raft pass', async () => {
  const received: string[] = [];
  const ports = await Promise.all(
    [0, 1, 2, 3].map(async () => {
      const server = await member();
      server.on('connection', (socket) => socket.on('data', (bytes) => received.push(String(bytes))));
      onTestFinished(() => void server.close());
      return (server.address() as AddressInfo).port;
    }),
  );
  const network = new PeerNetwork(ports.slice(0, 2), ports.slice(2));
  await network.open();
  onTestFinished(() => network.close());
  const { own: localAddress, host } = network.settingOf(0);
  const send = (text: string, port = 0) => {
    const caller = connect({ host, port, localAddress });
    onTestFinished(() => void caller.destroy());
    caller.write(text);
  };
  network.hold(0, 1);
  send('an operation', ports[3]);
  await eventually('the operation is held back', () => network.held(0, 1) === 1);
  send('a heartbeat', ports[1]);
  await eventually('the heartbeat arrives', () => received.length === 1);
  network.release(0, 1);
  await eventually('the operation arrives', () => received.length === 2);
  expect(received).toEqual(['a heartbeat', 'an operation']);
});

it('keeps a node cut off from one that was, too, and is back', async () => {
  const { network, request } = await threeMembers();
  network.isolate(0);
  network.isolate(1);
  network.heal(0);
  request();
  await eventually('the fault meets the request', () => network.held(0, 1) === 1);
});
