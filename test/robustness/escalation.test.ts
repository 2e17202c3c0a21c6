import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { PushService } from '../testkit/external/push-service.js';

it("notifies of an urgent message while the program of the leader's node stands still (G14)", async () => {
  const cluster = await TestCluster.start(3, { push: { allowed_addresses: ['127.0.0.1'] } });
  const { client } = cluster.node(0);
  const [ann, ben] = await Promise.all([joinSurely(client, 'ann'), joinSurely(client, 'ben')]);
  const phone = (await PushService.start()).device();
  const { endpoint, key, secret, withText } = phone.subscription;
  const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
  await untilAvailable(() => client.push.setPushSubscription({ subscription }, ben));
  await cluster.healthy(ann);
  const leader = cluster.node(await cluster.leader(ann));

  onTestFinished(() => leader.signal('SIGCONT'));
  leader.signal('SIGSTOP');
  await untilAvailable(() =>
    cluster.node((leader.number + 1) % 3).client.messages.sendMessage(
      {
        target: { case: 'username', value: 'ben' },
        text: 'disk full',
        clientMessageId: 'urgent',
        content: { type: { case: 'urgent', value: {} } },
      },
      ann,
    ),
  );
  await eventually('the phone is notified', () => phone.pushed.length > 0, 60_000);
  expect(phone.pushed[0]?.payload).toMatchObject({ text: 'disk full', urgent: { seq: 1 } });
}, 240_000);
