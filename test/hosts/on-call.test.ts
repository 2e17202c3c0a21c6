// The test moves the hosts' clocks, so it neither waits for the handoff and the delays, nor races with them.
import { dirname } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { contactTables } from '../../src/features/paging/contact-methods/tables.js';
import { openLocalEtcd } from '../../src/operations/operator/local-etcd.js';
import { dataPrefix } from '../../src/storage/etcd/etcd-store.js';
import { Keyspace } from '../../src/storage/etcd/keyspace.js';
import { fromStored } from '../../src/storage/kv/value-checksum.js';
import { logPeopleIn, objects, type Person } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { patient } from '../testkit/client/patient-client.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { startAlertmanager } from '../testkit/external/alertmanager.js';
import { startNtfy } from '../testkit/external/ntfy.js';
import { MockPushover } from '../testkit/external/pushover.js';
import { MockTwilio } from '../testkit/external/twilio.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { TcpProxy } from '../testkit/network/tcp-proxy.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const minute = 60_000;
const hour = 60 * minute;
const timeout = minute;
const origins = [1, 2, 3, 4, 5].map((number) => `http://node${number}:8080`);
const phones = { ann: '+15550100001', ben: '+15550100002', cleo: '+15550100003' };

/** Returns the first object that the command prints. No word of `line` contains a space. */
async function run(person: Person, line: string, ...more: string[]): Promise<Record<string, unknown>> {
  const { status, out, err } = await person.run(['--json', ...line.split(' '), ...more]);
  expect(status, `${line}: ${err}`).toBe(0);
  return objects(out)[0] ?? {};
}

/** The kinds of the methods whose sends any node could cancel. */
async function storedSends({ dataFolder, id }: TestNode): Promise<string[]> {
  const { client, close } = await openLocalEtcd(dirname(dataFolder), id);
  const keyspace = new Keyspace(dataPrefix);
  const { kvs } = await client.range(keyspace.rangeToEtcd(contactTables.ladder.range()), {
    deadline: timeout,
  });
  await close();
  return kvs
    .flatMap(({ key, value }) => contactTables.ladder.decode(fromStored(keyspace.fromEtcd(key), value)).rungs)
    .flatMap(({ kind, reference }) => (reference === '' ? [] : kind))
    .sort();
}

/** Five hosts with all providers. Each of three people gets ntfy at once, and a call after a delay. */
async function startWorkspace() {
  const [ntfy, pushover, twilio] = [await startNtfy(), await MockPushover.start(), await MockTwilio.start()];
  const toNtfy = await TcpProxy.start(new URL(ntfy.url).host);
  onTestFinished(async () => toNtfy.close());
  const paging = {
    ntfy: { ...ntfy.settings, url: `http://${toNtfy.address}` },
    pushover: pushover.settings,
    twilio: twilio.settings,
  };
  const cluster = await TestCluster.onHosts(5, { paging, web_addresses: origins }, { delay: 50 });
  await Promise.all(
    cluster.nodes.flatMap(({ host }) =>
      [toNtfy, pushover, twilio].map(async ({ server }) => host.reach(server)),
    ),
  );
  // The hosts' names exist only in the bed.
  twilio.fetch = async (url, init) => {
    const { origin, pathname } = new URL(url);
    return fetch(cluster.node(origins.indexOf(origin)).webAddress + pathname, init);
  };
  await cluster.start();
  const hasSchema = () => cluster.nodes.some(({ log }) => log.includes('newer schema now'));
  await eventually('there can be schedules', hasSchema, timeout);

  const home = await temporaryFolder();
  const servers = cluster.nodes.map(({ address }) => address);
  const shell = new CommandLine(home, '', { HOLDFAST_TIMEOUT: String(timeout / 1_000) });
  const people = await logPeopleIn(shell, home, servers, ['ann', 'ben', 'cleo']);
  const verify = async (person: Person, kind: string, text = '') =>
    run(person, `contact verify ${kind} ${text.replace(/\D/g, '').slice(0, 6)}`);
  const addMethods = async (name: keyof typeof phones, callDelay: string) => {
    const person = people[name];
    const topic = String((await run(person, 'contact add ntfy')).address);
    await verify(person, 'ntfy', (await ntfy.received(topic))[0]?.message);
    await run(person, `contact add voice ${phones[name]} --after ${callDelay}`);
    await verify(person, 'voice', twilio.calls.find(({ to }) => to === phones[name])?.text);
    /** The IDs of the pages that ntfy has delivered, and of those that are still on the screen. */
    const notifications = async () => {
      const events = await ntfy.received(topic);
      const all = events.flatMap(({ id, sequence_id: given = id, priority }) =>
        priority === 5 ? given : [],
      );
      const cleared = events.flatMap((one) => (one.event === 'message_clear' ? one.sequence_id : []));
      return { all, shown: all.filter((id) => !cleared.includes(id)) };
    };
    return { ...person, notifications, isPaged: async () => (await notifications()).all.length > 0 };
  };
  const [ann, ben, cleo] = await Promise.all([
    addMethods('ann', '2m'),
    addMethods('ben', '2s'),
    addMethods('cleo', '10m'),
  ]);
  await run(ann, `contact add pushover ${pushover.addUser()}`);
  await verify(ann, 'pushover', pushover.messages.pop()?.fields.message);
  twilio.calls.length = 0;
  return { cluster, pushover, twilio, ann, ben, cleo };
}

describeOnBed('an alert just before a handoff', () => {
  it('reaches both people on call although two nodes die, and a key ends it everywhere (G14, G16)', async () => {
    const { cluster, pushover, twilio, ann, ben, cleo } = await startWorkspace();
    const { network, nodes } = cluster;
    const asCleo = { headers: { authorization: `Bearer ${cleo.saved.token}` } };
    await run(cleo, 'channel create Ops ann ben --handle ops');
    const { token } = await run(cleo, 'bot create #ops alarm --urgent');
    const urls = nodes.slice(0, 3).map(({ webAddress }) => ({ url: `${webAddress}/hooks/${String(token)}` }));
    const alertmanager = await startAlertmanager({
      route: { receiver: 'chat', group_by: ['alertname'], group_wait: '0s' },
      receivers: [{ name: 'chat', webhook_configs: urls }],
    });
    // Ann's week ends in 3 to 4 minutes. Tokyo is always 9 hours ahead of UTC.
    const start = new Date(Date.now() + 4 * minute - 7 * 24 * hour + 9 * hour).toISOString().slice(0, 16);
    const create = `--json oncall create primary ann ben cleo --every 1w --start ${start} --zone Asia/Tokyo`;
    // It takes eight round trips, so an overloaded machine can miss the deadline, and the outcome is unknown.
    await eventually(
      'the schedule exists',
      async () => {
        const { status, err } = await cleo.run(create.split(' '));
        if (status !== 0) expect(err).toMatch(/OUTCOME_UNKNOWN|TEAM_NAME_TAKEN/);
        return status === 0 || (await cleo.run(['oncall', 'show', 'primary'])).status === 0;
      },
      timeout,
    );
    // Without a second step, an overloaded machine could take so long that Cleo is paged as the owner.
    await run(cleo, 'escalation #ops --step', '0s @primary', '--step', '30m @primary');

    const seconds: Record<string, number> = {};
    const measure = async (what: string, since: number, condition: () => boolean | Promise<boolean>) => {
      await eventually(what, condition, timeout);
      seconds[what] = Math.round((performance.now() - since) / 100) / 10;
    };
    const skipTo = async (offset: number) =>
      Promise.all(nodes.map(async ({ host }) => host.setClock(offset)));
    const callTo = (number: string) => twilio.calls.find(({ to }) => to === number);

    // The first node dies in any case, because callbacks would go to it.
    const victims = [cluster.node(0), cluster.node((await cluster.leader(asCleo)) || 1)] as const;
    const survivors = nodes.filter((node) => !victims.includes(node));
    const fired = performance.now();
    await alertmanager.tell([{ alertname: 'DatabaseDown' }], 'firing');
    await measure("firing to Ann's ntfy", fired, ann.isPaged);
    const waiting = await run(ann, 'urgent list');
    const target = { conversationId: String(waiting.conversation_id), seq: BigInt(Number(waiting.seq)) };
    const timeline = async () => (await cleo.run(['urgent', 'show', '#ops', String(target.seq)])).out;
    await expect.poll(timeline, { timeout }).toMatch(/^(?=.*ntfy: accepted)(?=.*pushover: accepted)/is);
    // The provider's response is stored after the timeline. Without it, the next leader would repeat the send.
    await expect.poll(async () => storedSends(cluster.node(0)), { timeout }).toEqual(['ntfy', 'pushover']);

    // As in a power failure, the other nodes get no reset of their connections.
    const links = victims.flatMap((from) => survivors.map((to) => [from.number, to.number] as const));
    const died = performance.now();
    for (const link of links) await network.block(...link);
    await Promise.all(victims.map(async (node) => node.kill()));
    expect([await ben.isPaged(), twilio.calls]).toEqual([false, []]);

    await skipTo(4 * minute);
    await Promise.all([
      measure("deaths to Ann's call", died, () => callTo(phones.ann) !== undefined),
      measure("deaths to Ben's ntfy", died, ben.isPaged),
      measure("deaths to Ben's call", died, () => callTo(phones.ben) !== undefined),
    ]);
    const [ringing, answered] = [callTo(phones.ann), callTo(phones.ben)];
    const keyUrl = answered?.action ?? '';
    const ends = () => [ringing?.status, ...pushover.messages.map(({ state }) => state)];
    expect(ends()).toEqual(['ringing', 'repeating']);

    const pressed = performance.now();
    expect(await twilio.press('1', answered)).toContain('Acknowledged');
    const shown = async () => [...(await ann.notifications()).shown, ...(await ben.notifications()).shown];
    const isSilent = async () => (await shown()).length === 0 && ends().every((one) => one === 'canceled');
    await measure('key to silence', pressed, isSilent).catch(async (cause: unknown) => {
      const left = JSON.stringify([await ann.notifications(), await ben.notifications(), ends()]);
      const logs = survivors.map(({ log }) => log.slice(-3_000));
      throw new Error([left, await timeline(), ...logs].join('\n'), { cause });
    });
    const expectEnded = async ({ client }: TestNode) => {
      const { urgent, recipients } = await patient(client).urgent.getUrgent(target, asCleo);
      expect([urgent?.endedBy, recipients.map(({ username }) => username)]).toEqual(['ben', ['ann', 'ben']]);
    };
    await Promise.all(survivors.map(expectEnded));

    // The first node returns without a majority, and relays a signed callback.
    const [first] = victims;
    const { bed } = network;
    for (const { host } of nodes.slice(1)) await bed.cut(first.host, host, first.raftPort);
    for (const link of links) await network.unblock(...link);
    await Promise.all(victims.map(async (node) => node.launch()));
    const pressAgain = async () =>
      (await twilio.callBack(keyUrl.replace(/node\d/, first.id), { Digits: '1' })).body;
    await expect.poll(pressAgain, { timeout, interval: 250 }).toContain('no longer needs');
    for (const { host } of nodes.slice(1)) await bed.heal(first.host, host, first.raftPort);
    await Promise.all(victims.map(async (node) => node.serving().then(async () => expectEnded(node))));

    // Another page shows that the time for more repeats and calls has come and gone.
    const sent = async () => [await ann.notifications(), await ben.notifications(), ends()];
    const [before, calls] = [await sent(), twilio.calls.length];
    expect([await cleo.isPaged(), callTo(phones.cleo)]).toEqual([false, undefined]);
    await run(ann, 'send --urgent cleo Hello');
    await eventually('Cleo is paged', cleo.isPaged, timeout).catch(async (cause: unknown) => {
      const { out } = await ann.run(['urgent', 'show', 'cleo', '1']);
      throw new Error([out, ...nodes.map(({ log }) => log.slice(-3_000))].join('\n'), { cause });
    });
    await skipTo(20 * minute);
    await eventually('Cleo is called', () => callTo(phones.cleo) !== undefined, timeout);
    expect(await twilio.press('1', callTo(phones.cleo))).toContain('Acknowledged');
    expect([await sent(), twilio.calls.slice(calls).map(({ to }) => to)]).toEqual([before, [phones.cleo]]);
    process.stdout.write(`seconds: ${JSON.stringify(seconds)}\n`);
  }, 600_000);
});
