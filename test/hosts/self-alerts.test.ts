import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ContactClient } from '../../src/client/rpc/contact-client.js';
import { MailClient } from '../../src/client/rpc/mail-client.js';
import { PagingProviderClient } from '../../src/client/integrations/paging-provider-client.js';
import { PushClient } from '../../src/client/rpc/push-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { MailServer } from '../testkit/external/mail-server.js';
import { PushService } from '../testkit/external/push-service.js';
import { MockPushover } from '../testkit/external/pushover.js';
import { UrlReceiver } from '../testkit/external/url-receiver.js';
import { operate } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';

/** Milliseconds within which the owner must hear of each failure. */
const limit = 120_000;
const heartbeatPeriod = 60_000;

async function hasContact({ dataFolder }: TestNode, contact: string): Promise<boolean> {
  const path = join(dataFolder, 'operator-contacts.json');
  return existsSync(path) && (await readFile(path, 'utf8')).includes(contact);
}

describeOnBed('five hosts without any outside monitoring', () => {
  it('notify the owner of one dead node, page for the second, and email and ring after the third (G17)', async () => {
    const [service, mail, monitor, pushover] = [
      await PushService.start(),
      await MailServer.start(),
      await UrlReceiver.start(),
      await MockPushover.start(),
    ];
    const settings = {
      push: { allowed_addresses: ['127.0.0.1'] },
      mail: { host: '127.0.0.1', port: mail.port, tls: 'none', from: 'chat@example.org' },
      heartbeat_url: monitor.url,
    };
    const cluster = await TestCluster.onHosts(5, settings, { delay: 50 });
    for (const { host } of cluster.nodes)
      for (const { server } of [service, mail, monitor, pushover]) await host.reach(server);
    await cluster.start();
    const hasSchema = () => cluster.nodes.some(({ log }) => log.includes('newer schema now'));
    await eventually('there can be owners', hasSchema, limit);

    const servers = cluster.nodes.map(({ address }) => address);
    const { token } = await signUp(servers, 'ann');
    await operate(cluster.node(0), 'admin', 'role', 'ann', 'owner');
    const client = clientOf(servers, limit).as(token);
    const phone = service.device();
    const { endpoint, key, secret, withText } = phone.subscription;
    await PushClient.of(client).get();
    await PushClient.of(client).subscribe({
      endpoint,
      p256dh: new Uint8Array(key),
      auth: new Uint8Array(secret),
      withText,
    });
    await MailClient.of(client).set({ address: 'ann@example.org', withText: true, language: 'en' });
    await MailClient.of(client).confirm(/code is (\d+)/.exec(mail.letters.pop()?.text ?? '')?.[1] ?? '');
    // No configuration file has this provider.
    const provider = { url: pushover.url, account: '', sender: '', sms: false, voice: false };
    await PagingProviderClient.of(client).set('pushover', provider, pushover.token);
    const userKey = pushover.addUser();
    const { id } = await ContactClient.of(client).add({ kind: 'pushover', address: userKey });
    await ContactClient.of(client).verify(
      id,
      /\d{6}/.exec(pushover.messages.pop()?.fields.message ?? '')?.[0] ?? '',
    );
    for (const node of cluster.nodes)
      for (const contact of ['ann@example.org', userKey])
        await eventually(`${node.id} has the contact`, async () => hasContact(node, contact), limit);
    await eventually('the heartbeat arrives', () => monitor.requests.length > 0, limit);

    const seconds: Record<string, number> = {};
    const measure = async (what: string, since: number, condition: () => boolean): Promise<void> => {
      await eventually(what, condition, since + limit - performance.now());
      seconds[what] = Math.round((performance.now() - since) / 100) / 10;
    };
    const destroy = async ({ host }: TestNode): Promise<number> => {
      const time = performance.now();
      await host.destroy();
      return time;
    };
    const pages = () => phone.pushed.filter(({ payload }) => payload.urgent && payload.seq > 0);
    const beatsSince = (time: number) => monitor.requests.filter((request) => request.time > time);

    // The leader dies first, because it sends the messages and the heartbeat.
    const leader = await cluster.leader({ headers: { authorization: `Bearer ${token}` } });
    const [first, second, third, running, restarting] = [0, 1, 2, 3, 4].map((i) =>
      cluster.node((leader + i) % 5),
    );
    assert(first && second && third && running && restarting);
    const firstDeath = await destroy(first);
    await measure(
      'a new leader sends the heartbeat',
      firstDeath,
      () => beatsSince(firstDeath + 500).length > 0,
    );
    await measure('the owner is notified', firstDeath, () =>
      phone.texts.some((text) => text?.includes(first.id)),
    );
    expect(pages()).toEqual([]);

    await measure('the owner is paged', await destroy(second), () => pages().length > 0);

    const outageEmails = ({ id }: TestNode) =>
      mail.letters.filter(({ headers }) => headers.subject?.includes(`${id} cannot reach a majority`));
    expect(cluster.nodes.flatMap(outageEmails)).toEqual([]);
    const thirdDeath = await destroy(third);
    await restarting.kill();
    await restarting.launch();
    await measure('the owner is emailed', thirdDeath, () => outageEmails(running).length > 0);
    await measure('a restarted node emails too', thirdDeath, () => outageEmails(restarting).length > 0);
    const isPushed = () => phone.pushed.some(({ payload }) => payload.id === `outage-${running.id}`);
    await eventually('the phone gets the alert too', isPushed);
    for (const node of [running, restarting])
      await measure(`${node.id} rings through the stored provider`, thirdDeath, () =>
        pushover.messages.some(({ fields }) =>
          fields.message?.includes(`${node.id} cannot reach a majority`),
        ),
      );

    // Only time can show that the heartbeat has stopped. A request may have been under way at the third death.
    const overdue = (monitor.requests.at(-1)?.time ?? NaN) + heartbeatPeriod + 10_000;
    await eventually('the heartbeat is overdue', () => performance.now() > overdue, limit);
    expect(beatsSince(thirdDeath + 5_000)).toEqual([]);
    expect([running, restarting].map((node) => outageEmails(node).map(({ to }) => to))).toEqual([
      ['ann@example.org'],
      ['ann@example.org'],
    ]);
    for (const secret of ['secret-token', pushover.token])
      expect(cluster.nodes.map(({ log }) => log).join()).not.toContain(secret);
    process.stdout.write(`seconds after the failure: ${JSON.stringify(seconds)}\n`);
  }, 600_000);
});
