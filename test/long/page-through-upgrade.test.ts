import { rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { previousRelease, releasedProgram } from '../../bench/testbed/release.js';
import { newestSchema } from '../../src/chat/store-access/schema.js';
import { placeNodes } from '../../harness/cluster.js';
import { eventually } from '../../harness/deadline.js';
import { noLimits } from '../../harness/no-limits.js';
import { root } from '../../scripts/tests/needs.js';
import { ContactKind } from '../../src/api/holdfast/v1/contact_pb.js';
import { PushClient } from '../../src/client/rpc/push-client.js';
import { UrgentClient, defaultPolicy } from '../../src/client/rpc/urgent-client.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { withToken } from '../testkit/client/api-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { patient } from '../testkit/client/patient-client.js';
import { TestCluster, TestNode } from '../testkit/cluster/test-cluster.js';
import { PushService } from '../testkit/external/push-service.js';
import { MockTwilio } from '../testkit/external/twilio.js';
import { lifetime } from '../testkit/lifetime.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const released = releasedProgram(root, previousRelease);
const timeout = 90_000;
const stepSeconds = 15;
const names = Array.from({ length: 10 }, (_, i) => `step${i + 1}`);

it('a page that 0.6.0 has opened keeps escalating through a rolling upgrade, held and finalized', async () => {
  const [folder, service, twilio] = [
    await temporaryFolder(),
    await PushService.start(),
    await MockTwilio.start(),
  ];
  const link = join(folder, 'holdfast.js');
  await symlink(released, link);
  const config = {
    limits: noLimits,
    insecure: true,
    push: { allowed_addresses: ['127.0.0.1'] },
    paging: { twilio: twilio.settings },
  };
  const ends = lifetime();
  const setup = { size: 3, folder, program: link, config, direct: true };
  const cluster = new TestCluster(...(await placeNodes(setup, (node) => new TestNode(node, ends))));
  onTestFinished(async () => cluster.close());
  await cluster.start();
  await cluster.pagesKnowAll();
  const servers = cluster.nodes.map(({ address }) => address);
  const signUpWithPhone = async (username: string) => {
    const { token } = await signUp(servers, username);
    const [client, phone] = [clientOf(servers, timeout).as(token), service.device()];
    const { endpoint, key, secret, withText } = phone.subscription;
    await PushClient.of(client).subscribe({
      endpoint,
      p256dh: new Uint8Array(key),
      auth: new Uint8Array(secret),
      withText,
    });
    return { token, client, phone };
  };
  const ann = await signUpWithPhone('ann');
  const people: (typeof ann)[] = [];
  for (const name of names) people.push(await signUpWithPhone(name));
  const first = people[0] ?? ann;
  const { contacts } = cluster.node(0).client;
  const { id } = await contacts.addContactMethod(
    { kind: ContactKind.SMS, address: '+15550100123' },
    withToken(first.token),
  );
  const code = /\d{6}/.exec(twilio.messages.pop()?.text ?? '')?.[0] ?? '';
  await contacts.verifyContactMethod({ id, code }, withToken(first.token));
  const { id: conversationId } = await ann.client.groups.create({ title: 'Ops', usernames: names });
  const steps = names.map((name, i) => ({
    afterSeconds: i * stepSeconds,
    people: [name],
    teams: [],
    email: false,
  }));
  await UrgentClient.of(ann.client).setPolicy(conversationId, { ...defaultPolicy, steps });

  twilio.trouble = { status: 503 };
  const { message } = await cluster.node(0).client.messages.sendMessage(
    {
      target: { case: 'conversationId', value: conversationId },
      text: 'Fire',
      clientMessageId: 'fire',
      content: { type: { case: 'urgent', value: {} } },
    },
    withToken(ann.token),
  );
  const target = { conversationId, seq: message?.seq ?? 0n };
  const rung = () => people.filter(({ phone }) => phone.rangAt(conversationId, Number(target.seq))).length;
  const nextStep = async (phase: string) => {
    const before = rung();
    await eventually(`the next step rings ${phase}`, () => rung() > before, timeout);
  };
  const shell = new CommandLine(folder, '', { PATH: folder });
  const upgrade = async (command: string, { configPath, id: nodeId } = cluster.node(0)) =>
    objects(
      (await shell.run(['--json', 'upgrade', command, '--config', configPath, '--node-id', nodeId])).out,
    )[0];
  await nextStep('on 0.6.0');

  await rm(link);
  await symlink(program, link);
  const leader = await cluster.leader(withToken(ann.token));
  for (const [i, node] of [cluster.node(leader), ...cluster.others(leader)].entries()) {
    await node.stop();
    expect(await upgrade('hold', node)).toMatchObject({ state: 'held' });
    await node.start();
    await cluster.healthy(withToken(ann.token));
    await nextStep(`with ${i + 1} new nodes`);
  }
  expect(await upgrade('status')).toMatchObject({ state: 'held', schema: newestSchema - 1 });
  // The text has failed since 0.6.0 first tried it.
  expect(twilio.messages).toEqual([]);
  twilio.trouble = undefined;
  expect(await upgrade('finalize')).toMatchObject({ schema: newestSchema, changed: true });
  await nextStep('after finalizing');
  await eventually(
    'every step has rung, and the text has arrived',
    () => rung() === names.length && twilio.messages.length > 0,
    4 * timeout,
  );

  await patient(cluster.node(0).client).urgent.acknowledgeMessage(target, withToken(first.token));
  const isSilent = () => people.every(({ phone }) => phone.pushed.at(-1)?.payload.seq === 0);
  await eventually('all devices fall silent', isSilent, timeout);
  expect(twilio.messages).toHaveLength(1);
}, 600_000);
