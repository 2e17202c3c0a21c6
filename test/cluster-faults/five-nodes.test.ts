import { join } from 'node:path';
import { Code, ConnectError } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { NodeRole } from '../../src/api/holdfast/v1/cluster_pb.js';
import { noImportChoices } from '../../src/model/importing/import-job.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { connect, password, refusalOf, refusalText, withToken } from '../testkit/client/api-client.js';
import { clientOf, signUp } from '../testkit/client/chat-user.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { importJobsOf, longExport } from '../testkit/client/import-jobs.js';
import { joinSurely, patient } from '../testkit/client/patient-client.js';
import { repeated } from '../testkit/client/repeated.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { countPolling } from '../testkit/cluster/count-polling.js';
import { Load } from '../testkit/cluster/load.js';
import { sharedCluster } from '../testkit/cluster/shared-cluster.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { PushService } from '../testkit/external/push-service.js';
import { howOften, itLong } from '../testkit/runner/how-often.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const five = sharedCluster(5, { push: { allowed_addresses: ['127.0.0.1'] } });

const isElection = (refusal: string) => refusal.startsWith('Unavailable') && !refusal.endsWith('CONTENDED');

itLong('asks its member and the other nodes little while idle', async () => {
  // A write, an election or a busy machine ends a node's rest, so the count is repeated until each node has rested in one.
  const rested = new Set<number>();
  const excess = async () =>
    (await countPolling(five().nodes)).filter(({ leads, etcdCalls, nodeCalls }, i) => {
      if (etcdCalls <= (leads ? 6 : 2.5) && nodeCalls <= 1.5) rested.add(i);
      return !rested.has(i);
    });
  await expect.poll(excess, { timeout: 90_000 }).toEqual([]);
});

it('gives a username to one of 50 clients on five nodes, always (G7)', async () => {
  const cluster = five();
  const clients = Array.from({ length: 50 }, (_, i) => connect(cluster.node(i % 5).address));
  for (let round = 0, won = 0; won < howOften(2, 5); round += 1) {
    expect(round - won, 'rounds that elections have spoilt').toBeLessThanOrEqual(3);
    const refusals: string[] = [];
    const outcomes = await Promise.all(
      clients.map(async ({ accounts }, i) => {
        // Upper and lower case are the same name.
        const username = i % 2 === 0 ? `winner${round}` : `Winner${round}`;
        // The passwords wait for each other, and a leader may be elected meanwhile.
        const create = () => accounts.createAccount({ username, password: `${password} ${i}` });
        const isPassing = (error: unknown) => {
          const refusal = refusalText(error);
          refusals.push(refusal);
          return isElection(refusal) || refusal.startsWith('ResourceExhausted');
        };
        return repeated('the name is decided', create, isPassing, 150_000).then(
          ({ account }) => account?.id ?? '',
          (error: unknown) => Code[ConnectError.from(error).code],
        );
      }),
    );
    const winners = outcomes.flatMap((outcome, i) => (outcome === 'AlreadyExists' ? [] : [i]));
    // A winner whose answer was lost is told the same as the others. Another round replaces this one.
    if (winners.length === 0 && refusals.some(isElection)) continue;
    won += 1;
    expect(winners).toHaveLength(1);
    const [winner = 0] = winners;
    // Whose password it is, and on every node.
    for (const node of cluster.nodes) {
      const { sessions } = patient(node.client);
      const right = { username: `winner${round}`, password: `${password} ${winner}` };
      const { account } = await sessions.login(right);
      expect(account?.id).toBe(outcomes[winner]);
      const wrong = { username: `winner${round}`, password: `${password} ${(winner + 1) % 50}` };
      expect(await refusalOf(sessions.login(wrong))).toBe('Unauthenticated CREDENTIALS_WRONG');
    }
  }
}, 400_000);

itLong('lets one of many logins in with a code, whichever of five nodes they reach', async () => {
  const cluster = five();
  const { security } = cluster.node(0).client;
  const eve = await joinSurely(cluster.node(1).client, 'eve');
  const { setup } = await untilAvailable(() => security.startCodes({}, eve));
  const code = appCode(setup?.secret ?? '', Date.now());
  const { recoveryCodes } = await security.confirmCodes({ setup: setup?.setup ?? '', code }, eve);
  const ticketOf = async (node: number) => {
    const request = { username: 'eve', password, knowsSteps: true };
    return (await patient(cluster.node(node).client).sessions.login(request)).step?.ticket ?? '';
  };
  let races = 0;
  const race = async (one: string) => {
    // Each is valid on all nodes. Half of the logins share one, and the others have their own.
    const tickets = await Promise.all(Array.from({ length: 10 }, async (_, i) => ticketOf(i % 5)));
    const all = Array.from({ length: 20 }, async (_, i) =>
      refusalOf(
        cluster.node(i % 5).client.sessions.login({ ticket: tickets[i] ?? tickets[0] ?? '', code: one }),
      ),
    );
    const outcomes = await Promise.all(all);
    const admitted = outcomes.filter((outcome) => outcome === 'not refused');
    // An election can keep the answer from the one who has used the code.
    if (admitted.length === 0 && outcomes.some(isElection)) return;
    expect(admitted).toHaveLength(1);
    races += 1;
  };
  // The code of the next step is unused, and stays valid when a step ends meanwhile.
  await race(appCode(setup?.secret ?? '', Date.now() + 30_000));
  // Wrong codes pause the next ones, but not the recovery codes, and a used one is wrong.
  for (const one of recoveryCodes.slice(0, howOften(3, 10))) await race(one);
  expect(races).toBeGreaterThan(0);
});

it('shows what a write acknowledged in every later read through any node (G6)', async () => {
  const cluster = five();
  await joinSurely(cluster.node(0).client, 'ben');
  const caller = await joinSurely(cluster.node(1).client, 'ann');
  const target = { case: 'username' as const, value: 'ben' };
  for (let i = 1; i <= howOften(20, 40); i += 1) {
    const text = `message ${i}`;
    const writer = patient(cluster.node(i % 5).client);
    const sent = await writer.messages.sendMessage({ target, text, clientMessageId: `id-${i}` }, caller);
    const conversationId = sent.message?.conversationId ?? '';
    for (const node of cluster.nodes) {
      const { messages } = await patient(node.client).messages.listMessages({ target, pageSize: 1 }, caller);
      expect(messages[0]?.text).toBe(text);
    }
    if (i % 4 !== 0) continue;
    const deletion = { conversationId, seqs: [BigInt(i)], forEveryone: true };
    await patient(cluster.node((i + 1) % 5).client).messages.deleteMessages(deletion, caller);
    for (const node of cluster.nodes) {
      const { messages } = await patient(node.client).messages.listMessages({ target, pageSize: 1 }, caller);
      expect([messages[0]?.text, messages[0]?.deleted]).toEqual(['', true]);
    }
  }
  // A session that is revoked through one node is refused there at once, and everywhere within a second.
  await cluster.node(2).client.sessions.logout({}, caller);
  expect(await refusalOf(patient(cluster.node(2).client).sessions.listSessions({}, caller))).toBe(
    'Unauthenticated SESSION_ENDED',
  );
  const revoked = performance.now();
  for (const node of cluster.nodes) {
    for (;;) {
      const begin = performance.now();
      const outcome = await refusalOf(patient(node.client).sessions.listSessions({}, caller));
      if (outcome === 'Unauthenticated SESSION_ENDED') break;
      expect(begin - revoked).toBeLessThan(1_000);
    }
  }
});

itLong(
  '50 people who vote at once through five nodes are counted exactly',
  { timeout: 240_000 },
  async () => {
    const cluster = five();
    const through = (i: number) => cluster.node(i % 5).client;
    const pat = await joinSurely(through(0), 'pat');
    const usernames = Array.from({ length: 50 }, (_, i) => `voter${i}`);
    const voters = await Promise.all(usernames.map((name, i) => joinSurely(through(i), name)));
    const { conversation } = await untilAvailable(() =>
      through(0).conversations.createGroup({ title: 'Team', usernames, clientGroupId: 'team' }, pat),
    );
    const conversationId = conversation?.id ?? '';
    const ids = [1, 2, 3, 4, 5];
    const value = { question: 'Day?', single: true, options: ids.map((id) => ({ text: `day ${id}` })) };
    const { message } = await untilAvailable(() =>
      through(0).messages.sendMessage(
        {
          target: { case: 'conversationId', value: conversationId },
          clientMessageId: 'poll',
          content: { type: { case: 'poll', value } },
        },
        pat,
      ),
    );
    const place = { conversationId, seq: message?.seq ?? 0n };
    const vote = (i: number, optionId: number, node = i) =>
      untilAvailable(() => through(node).messages.vote({ ...place, optionId }, voters[i]));
    const countsIn = (one: typeof message) =>
      one?.content?.type.case === 'poll' ? one.content.type.value.options.map(({ votes }) => votes) : [];
    /** The voters of each option. Everybody has one vote, and all nodes count alike. */
    const audit = async (): Promise<string[][]> => {
      const lists = await Promise.all(
        ids.map(async (optionId) => {
          const { members } = await untilAvailable(() =>
            through(optionId).messages.listVoters({ ...place, optionId, pageSize: 100 }, pat),
          );
          return members.map(({ username }) => username).sort();
        }),
      );
      expect(lists.flat().sort()).toEqual(usernames.toSorted());
      for (const { client } of cluster.nodes) {
        const { messages } = await untilAvailable(() =>
          client.messages.getMessages({ conversationId, seqs: [place.seq] }, pat),
        );
        expect(countsIn(messages[0])).toEqual(lists.map(({ length }) => length));
      }
      return lists;
    };

    await Promise.all(voters.map((_, i) => vote(i, i < 20 ? 1 : 2)));
    expect((await audit()).map(({ length }) => length)).toEqual([20, 30, 0, 0, 0]);

    await Promise.all(voters.flatMap((_, i) => [vote(i, 3), vote(i, 4, i + 1)]));
    expect((await audit()).slice(0, 2)).toEqual([[], []]);

    // The first vote comes before the closing and the last one after it. The others race with it.
    const first = vote(0, 5);
    const closing = first.then(() => untilAvailable(() => through(2).messages.closePoll(place, pat)));
    const outcomes = await Promise.all(
      voters.map(async (_, i) => {
        if (i >= 25) await (i === 49 ? closing : first);
        return refusalOf(vote(i, 5));
      }),
    );
    expect(new Set(outcomes)).toEqual(new Set(['not refused', 'FailedPrecondition POLL_CLOSED']));
    const final = await audit();
    expect(final[4]).toEqual(usernames.filter((_, i) => outcomes[i] === 'not refused').sort());
    expect(countsIn((await closing).message)).toEqual(final.map(({ length }) => length));
  },
);

it('a new device reads an encrypted message after the leader and the node that took it have died (G18)', async () => {
  const cluster = five();
  const caller = await joinSurely(cluster.node(0).client, 'observer');
  const leader = await cluster.leader(caller);
  const [taker, ...survivors] = cluster.others(leader);
  const ida = await EncryptingDevice.setUp([taker.address], 'ida');
  const ivo = await EncryptingDevice.setUp(
    survivors.map(({ address }) => address),
    'ivo',
  );
  const laptop = await ivo.signInElsewhere();
  const { id } = await ida.encryption.openDirect('ivo');
  await ida.say(id, 'the key has leaked');
  await Promise.all([taker.kill(), cluster.node(leader).kill()]);
  await laptop.encryption.recover(ivo.recoveryKey, { patience: 60_000 });
  expect(await laptop.read(id)).toEqual(['the key has leaked']);
}, 120_000);

it('a closed phone is told once, although the node that took the message dies with another one', async () => {
  const service = await PushService.start();
  const cluster = five();
  const { client } = cluster.node(0);
  const [pia, pim] = [await joinSurely(client, 'pia'), await joinSurely(client, 'pim')];
  const phone = service.device();
  const { endpoint, key, secret, withText } = phone.subscription;
  const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
  await patient(client).push.setPushSubscription({ subscription }, pia);
  const { conversation } = await patient(client).conversations.createGroup(
    { clientGroupId: 'pumps', title: 'Pumps', usernames: ['pia'] },
    pim,
  );
  const target = { case: 'conversationId' as const, value: conversation?.id ?? '' };
  await service.until(() => phone.additions.length > 0);

  const leader = await cluster.leader(pim);
  const [taker, other] = [cluster.node(leader), cluster.node((leader + 1) % 5)];
  // It was about to tell the phone.
  phone.answers = ['silence'];
  const first = { target, text: '@pia the pumps have stopped', clientMessageId: 'first' };
  await patient(taker.client).messages.sendMessage(first, pim);
  await service.until(() => phone.answers.length === 0);
  await Promise.all([taker.kill(), other.kill()]);
  const died = performance.now();
  await service.until(() => phone.pushed.length > 0);
  console.log(`the phone was told ${Math.round(performance.now() - died)} ms after the nodes had died`);
  const [survivor] = cluster.others(taker.number, other.number);
  const last = { target, text: '@pia all is well', clientMessageId: 'last' };
  await untilAvailable(async () => survivor?.client.messages.sendMessage(last, pim));
  await service.until(() => phone.texts.includes('@pia all is well'));
  expect(phone.texts).toEqual(['@pia the pumps have stopped', '@pia all is well']);
}, 120_000);

itLong(
  'the terminal client goes on through another node when its own dies in the middle of typing, twice',
  async () => {
    const cluster = five();
    const servers = cluster.nodes.map(({ address }) => address);
    const tia = await TerminalPerson.join(servers, 'tia');
    const tom = await TerminalPerson.join(servers, 'tom');
    await cluster.healthy(withToken(tia.saved.token));
    await tom.say('tia', 'before');
    const screen = tia.chat({ columns: 100 });
    /** The number of the node in use, as the first row tells it; -1: none. */
    const inUse = () =>
      cluster.nodes.findIndex(({ address, id }) => screen.rows[0]?.includes(`● ${id} ${address}`));
    await screen.until('a node is in use', () => inUse() >= 0);
    await screen.answer(['tom', '\r'], ['tom: before', 'This is being typed']);
    const dead: number[] = [];
    for (const text of ['first', 'second']) {
      await screen.shows('▌ This is being typed');
      let number = -1;
      await screen.until('a node is in use', () => (number = inUse()) >= 0);
      expect(dead).not.toContain(number);
      dead.push(number);
      screen.type(` while the ${text} `);
      await cluster.node(number).kill();
      screen.type('node dies');
      await screen.until('another node is in use', () => inUse() >= 0 && inUse() !== number);
      await screen.shows(`▌ This is being typed while the ${text} node dies`);
      screen.type('\r');
      await screen.until(
        'it is sent',
        () => screen.text.includes(`the ${text} node dies`) && /▌ *\n/.test(screen.text),
      );
      const sent = new RegExp(`\\d\\d:\\d\\d tia: This is being typed while the ${text} node dies`);
      await screen.until('it is sent', () => sent.test(screen.text));
      await tom.say('tia', `after the ${text}`);
      await screen.shows(`tom: after the ${text}`);
      screen.type('This is being typed');
    }
    screen.type('\u000fc');
    await screen.shows('No fault tolerance: the next node failure stops the cluster.');
    const { items } = await tom.client.listMessages({ target: { username: 'tia' } });
    expect(items.map(({ seq, text }) => [seq, text])).toEqual([
      [5, 'after the second'],
      [4, 'This is being typed while the second node dies'],
      [3, 'after the first'],
      [2, 'This is being typed while the first node dies'],
      [1, 'before'],
    ]);
  },
);

it('takes fresh nodes in the places of two dead ones while people write, and then bears two failures again', async () => {
  const cluster = five();
  const load = await Load.start(cluster.nodes, 'r');
  await cluster.healthy(load.caller);
  const shell = new CommandLine(join(await temporaryFolder(), 'home'), '');
  const node = (...words: string[]) => {
    const [first = '', ...rest] = words;
    return shell.run(['node', first, cluster.node(0).configPath, '--node-id', 'node1', ...rest]);
  };
  const lost = cluster.node(4);
  const alive = await node('replace', 'node5');
  expect([alive.status, alive.err]).toEqual([1, expect.stringContaining('node5')]);

  await load.amid(() => lost.kill());
  await lost.loseData();
  const lostToo = cluster.node(3);
  await lostToo.kill();
  await lostToo.loseData();
  await load.progress();
  // Under its old name it is refused: it would vote against what it has acknowledged.
  await lost.launch();
  expect([await lost.ended(), lost.log]).toEqual([1, expect.stringContaining('or replace the member node5')]);

  const replaced = await node('replace', 'node5');
  expect([replaced.status, replaced.err]).toEqual([0, expect.stringContaining('can still pose as a node')]);
  await load.progress();
  const tooEarly = await node('replace', 'node4');
  expect([tooEarly.status, tooEarly.err]).toEqual([
    1,
    expect.stringContaining('only one node can be replaced at a time'),
  ]);
  const votes = async (id: string) => {
    const { nodes } = await untilAvailable(() => cluster.node(0).client.cluster.getStatus({}, load.caller));
    const role = nodes.find((one) => one.id === id)?.role;
    return role === NodeRole.FOLLOWER || role === NodeRole.LEADER;
  };
  await lost.start();
  await eventually('it has caught up and votes', () => votes('node5'));
  const second = await node('replace', 'node4');
  expect([second.status, second.err]).toEqual([0, replaced.err]);
  await lostToo.start();
  await eventually('the other one votes, too', () => votes('node4'));
  await load.progress();

  // Were it no voter, two of the four that are left would be no majority.
  await load.amid(() => Promise.all([cluster.node(0).kill(), cluster.node(1).kill()]));
  await load.progress();
  expect(load.failures).toBeGreaterThan(0);
  await load.stop();
  for (const survivor of cluster.others(0, 1)) await untilAvailable(() => load.verify(survivor));
}, 240_000);

itLong(
  'an import goes on through another node when the one with the export dies',
  { timeout: 300_000 },
  async () => {
    const cluster = five();
    const [holder, other] = [cluster.node(0), cluster.node(1)];
    const { token } = await signUp([other.address], 'mover');
    const shell = new CommandLine(await temporaryFolder(), '');
    expect(
      await shell.run([
        'admin',
        'role',
        'mover',
        'owner',
        '--config',
        other.configPath,
        '--node-id',
        other.id,
      ]),
    ).toMatchObject({ status: 0 });
    const client = clientOf([other.address]).as(token);
    let receiver = holder;
    const { jobs, until } = importJobsOf(client, () => receiver.webAddress);
    const file = { name: 'export.zip', content: longExport(20_000) };
    const first = await jobs.upload(file);
    await jobs.start(first.id, { ...noImportChoices, people: [{ key: 'UI', account: 'mover' }] });
    await until('messages are imported', ({ step }) => step === 'messages');
    await holder.kill();
    expect(await until('the loss shows', ({ state }) => state === 'interrupted')).toMatchObject({
      node: holder.id,
    });

    receiver = other;
    const { id } = await jobs.upload(file);
    await until('the import is done', ({ state }) => state === 'done');
    const total = (await jobs.report(id)).report?.totals.find(({ kind }) => kind === 'messages');
    expect(total?.there).toBeGreaterThan(0);
    expect((total?.added ?? 0) + (total?.there ?? 0)).toBe(20_005);
    const { items } = await client.listConversations({ kinds: ['group'] });
    // The rest are events, such as the channel's creation.
    expect(Math.floor((items.find(({ title }) => title === 'deck')?.headSeq ?? 0) / 10)).toBe(2_000);
  },
);
