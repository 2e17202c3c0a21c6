import { expect, it, onTestFinished } from 'vitest';
import { placeOnHosts } from '../../harness/bed/place-on-hosts.js';
import { GrpcTransports } from '../../src/client-node/grpc-transports.js';
import { systemClock, type Clock } from '../../src/client/async/clock.js';
import { ChatClient } from '../../src/client/chat-client.js';
import { password } from '../testkit/client/api-client.js';
import { joinSurely, patient } from '../testkit/client/patient-client.js';
import { down, transports } from '../testkit/client/scripted-servers.js';
import { TestCluster, TestNode } from '../testkit/cluster/test-cluster.js';
import { metricOf, statusOn } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { lifetime } from '../testkit/lifetime.js';
import { cheapFlags, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const slowly = { interval: 1_000, timeout: 120_000 };
/** Load can spoil a comparison of the nodes. The next one then follows at once, not after minutes. */
const clock: Clock = {
  ...systemClock,
  wait: (time, signal) => systemClock.wait(time >= 300_000 ? 1_000 : time, signal),
};

/** Each node is told only its own site. */
async function clusterIn(sites: readonly string[]) {
  const ends = lifetime();
  const setup = {
    size: sites.length,
    folder: await temporaryFolder(),
    program,
    flags: cheapFlags,
    delay: 10,
  };
  const placed = await placeOnHosts(
    setup,
    (node) => new TestNode({ ...node, env: { HOLDFAST_SITE: sites[node.number] ?? '' } }, ends),
  );
  const cluster = new TestCluster(...placed);
  ends(() => cluster.close());
  await cluster.start();
  return cluster;
}

function clientOf({ address }: TestNode): ChatClient {
  const grpc = new GrpcTransports();
  onTestFinished(() => grpc.close());
  // The names of the bed's hosts must not reach the real network.
  const createTransport = (server: string) =>
    server.startsWith('127.0.0.1:') ? grpc.create(server) : transports([down]).createTransport('a');
  return ChatClient.create({ servers: [address], createTransport, addresses: 'grpc', clock });
}

describeOnBed('nodes in three sites', () => {
  it('draw a client to the near one, show their round trips, and know the site of a dead one', async () => {
    const cluster = await clusterIn(['berlin', 'paris', 'oslo']);
    const { bed } = cluster.network;
    const [berlin, paris, oslo] = [cluster.node(0), cluster.node(1), cluster.node(2)];
    await bed.delayBetween([[bed.client], [berlin.host, oslo.host]], 100);
    const ann = await joinSurely(paris.client, 'ann');
    const anonymous = clientOf(berlin);
    const { saved } = await anonymous.logIn({ username: 'ann', password, deviceName: 'test' });
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    let connected = '';
    const stream = anonymous.as(saved.token).subscribe({
      onState: ({ state, server }) => (connected = state === 'connected' ? server : ''),
    });
    const received: string[] = [];
    const receiving = (async () => {
      for await (const event of stream.events(stop.signal))
        if (event.type === 'message') received.push(event.message.text);
    })();
    await expect.poll(() => connected, slowly).not.toBe('');

    const sent: string[] = [];
    const sendAndLook = async (): Promise<string> => {
      const [server, text] = [connected, `m${sent.length}`];
      const target = { case: 'username' as const, value: 'ann' };
      await patient(paris.client).messages.sendMessage({ target, text, clientMessageId: text }, ann);
      sent.push(text);
      return server;
    };
    await expect.poll(sendAndLook, slowly).toBe(paris.address);
    await expect.poll(() => received, slowly).toEqual(sent);
    stop.abort();
    await receiving;

    await expect
      .poll(async () => statusOn(paris), slowly)
      .toMatch(/can survive the loss of any one site\.\n.*from node1 +– +\d+ +\d+\n/s);
    await expect
      .poll(async () => metricOf(paris, 'holdfast_peer_round_trip_seconds{peer="node3"}'), slowly)
      .toBeGreaterThanOrEqual(0.02);
    expect(await metricOf(paris, 'holdfast_node_site_info{site="paris"}')).toBe(1);

    await oslo.kill();
    await expect
      .poll(async () => statusOn(paris), slowly)
      .toMatch(
        /Site oslo: node3\n.*site berlin or paris would stop the cluster\. Bring node3 back online\./s,
      );
    await expect.poll(async () => metricOf(paris, 'holdfast_sites_critical_now'), slowly).toBe(2);
    expect(await metricOf(paris, 'holdfast_sites_critical')).toBe(0);
  }, 400_000);
});
