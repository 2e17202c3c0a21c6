import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { BotClient } from '../../src/client/rpc/bot-client.js';
import { PushClient } from '../../src/client/rpc/push-client.js';
import { UrgentClient, defaultPolicy } from '../../src/client/rpc/urgent-client.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { named } from '../testkit/browser/texts.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { patient } from '../testkit/client/patient-client.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { Receiver } from '../testkit/domain/bots.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';
import { PushService, type PushDevice } from '../testkit/external/push-service.js';
import { operate } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

const hosts = [1, 2, 3, 4, 5].map((number) => `node${number}`);
const origins = hosts.map((host) => `http://${host}:8080`);
const timeout = 60_000;
const secondStepSeconds = 8;

const alertsOn = ({ pushed }: PushDevice) =>
  pushed.filter(({ payload }) => payload.urgent && payload.seq > 0);

describeOnBed('an alert of Alertmanager', () => {
  it('reaches the second step after the leader and another host have died, and ends in a browser (G14)', async () => {
    const allowed = { allowed_addresses: ['127.0.0.1'] };
    const settings = { push: allowed, bots: allowed, web_addresses: origins };
    const cluster = await TestCluster.onHosts(5, settings, { delay: 50 });
    const [service, gateway] = [await PushService.start(), await Receiver.start()];
    for (const { host } of cluster.nodes)
      for (const { server } of [service, gateway]) await host.reach(server);
    await cluster.start();
    const hasSchema = () => cluster.nodes.some(({ log }) => log.includes('newer schema now'));
    await eventually('there can be groups', hasSchema, timeout);
    const browser = await TestBrowser.onHost(cluster.network.bed.client);
    const servers = cluster.nodes.map(({ address }) => address);
    const { token } = await signUp(servers, 'ann');
    const asAnn = { headers: { authorization: `Bearer ${token}` } };
    const client = clientOf(servers, timeout).as(token);
    const memberOf = async (team: string, username: string, node: number) => {
      const saved = await signUp(servers, username);
      await operate(cluster.node(0), 'team', 'create', team, username);
      const phone = service.device();
      const { endpoint, key, secret, withText } = phone.subscription;
      const subscription = { endpoint, p256dh: new Uint8Array(key), auth: new Uint8Array(secret), withText };
      await PushClient.of(client.as(saved.token)).subscribe(subscription);
      const laptop = await browser.person({ hosts });
      laptop.nodesFail = true;
      await laptop.logIn(origins[node] ?? '', username);
      return { phone, banner: laptop.page.getByRole('region', named('urgent.title')) };
    };
    // Both pages lose their node.
    const firstLeader = await cluster.leader(asAnn);
    const ben = await memberOf('oncall', 'ben', (firstLeader + 1) % 5);
    const cat = await memberOf('leads', 'cat', firstLeader);

    const { id: conversationId } = await client.groups.create({ title: 'Ops', usernames: ['ben', 'cat'] });
    const bots = BotClient.of(client, conversationId);
    await bots.create('alarm');
    const webhook = await bots.createToken('alarm', 'post', '', { urgentAlerts: true });
    const hook = await bots.createHook('alarm', {
      url: gateway.url,
      events: ['escalations'],
      command: '',
      withBots: false,
    });
    const urgent = UrgentClient.of(client);
    const step = { people: [], teams: [], email: false };
    const steps = [
      { ...step, afterSeconds: 0, teams: ['oncall'] },
      { ...step, afterSeconds: secondStepSeconds, teams: ['leads'], hookId: hook.id },
      { ...step, afterSeconds: 600, people: ['ann'] },
    ];
    await urgent.setPolicy(conversationId, { ...defaultPolicy, steps });
    const urls = [0, 1, 2].map((i) => ({ url: `${cluster.node(i).webAddress}/hooks/${webhook.token}` }));
    const alertmanager = await startAlertmanager({
      route: { receiver: 'chat', group_by: ['alertname'], group_wait: '0s', group_interval: '2s' },
      receivers: [{ name: 'chat', webhook_configs: urls }],
    });

    const leader = await cluster.leader(asAnn);
    const fired = performance.now();
    await alertmanager.tell([{ alertname: 'DatabaseDown' }], 'firing');
    await eventually('the first step arrives', () => alertsOn(ben.phone).length > 0, timeout);
    const victims = [cluster.node(leader), cluster.node((leader + 1) % 5)];
    await Promise.all(victims.map(({ host }) => host.destroy()));
    expect(alertsOn(cat.phone)).toEqual([]);

    await eventually('the second step arrives', () => alertsOn(cat.phone).length > 0, timeout);
    const [alert] = alertsOn(cat.phone);
    const lateness = (alert?.time ?? NaN) - fired - secondStepSeconds * 1_000;
    expect(lateness).toBeGreaterThan(0);
    expect(lateness).toBeLessThan(10_000);
    expect(alert?.payload.text).toContain('DatabaseDown');
    await eventually('the gateway is called', () => gateway.received.length > 0, timeout);

    await ben.banner.waitFor();
    await cat.banner.getByRole('button', named('urgent.acknowledge')).click();
    for (const { banner, phone } of [ben, cat]) {
      await banner.waitFor({ state: 'detached' });
      const isSilent = () =>
        phone.pushed.some(({ payload }) => payload.id === alert?.payload.id && payload.seq === 0);
      await eventually('the phone falls silent', isSilent, timeout);
      expect(new Set(alertsOn(phone).map(({ payload }) => payload.id)).size).toBe(1);
    }
    const target = { conversationId, seq: BigInt(alert?.payload.urgent?.seq ?? 0) };
    for (const node of cluster.nodes.filter((one) => !victims.includes(one))) {
      const details = await patient(node.client).urgent.getUrgent(target, asAnn);
      expect(details.urgent).toMatchObject({ endedBy: 'cat', stepsBegun: 2 });
      expect(details.nextStepTime).toBeUndefined();
    }
    expect(new Set(gateway.received.map(({ body }) => body.id)).size).toBe(1);
  }, 300_000);
});
