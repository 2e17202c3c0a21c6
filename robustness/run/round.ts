import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { placeOnHosts } from '../../harness/bed/place-on-hosts.js';
import type { NodeSetup } from '../../harness/cluster-node.js';
import { Cluster, placeNodes } from '../../harness/cluster.js';
import type { Network } from '../../harness/network.js';
import { PushService } from '../../harness/push-service.js';
import { Caller, type Login } from '../clients/caller.js';
import { FileKeeper } from '../clients/file-keeper.js';
import { AdminCaller } from '../clients/admin-caller.js';
import { ChangeCaller } from '../clients/change-caller.js';
import { GroupCaller } from '../clients/group-caller.js';
import { Connections } from '../clients/connections.js';
import { Planner } from '../clients/planner.js';
import { Recorder } from '../clients/recorder.js';
import { NodeProcess } from '../cluster/node-process.js';
import { isPartial, type FaultKind } from '../faults/fault.js';
import { StoreFiller } from '../faults/fill.js';
import { Schedule } from '../faults/schedule.js';
import { HistoryWriter } from '../history/history-writer.js';
import { moment } from '../moment.js';
import type { Options } from '../options.js';
import { Random } from '../random.js';
import { enableAll, makeOwner } from './administration.js';
import { BusyGroup } from './busy-group.js';
import { openChanging, postLast, readChanging } from './changing.js';
import { ClientProcesses } from './client-processes.js';
import { Encrypting } from './encrypting.js';
import { Escalating, escalatingPeople } from './escalating.js';
import { FallingThrough, fallingThroughPeople } from './falling-through.js';
import { readEverything, readFiles, sendLast } from './final-reads.js';
import { createGroups, readGroups, sendLastToGroups } from './groups.js';
import { Health } from './health.js';
import { followEverything } from './last-followers.js';
import { eagerPacking, preparePacking } from './packing.js';
import { createPeople, logInAll } from './people.js';
import { Ringing, ringingPeople } from './ringing.js';
import { Searching } from './searching.js';
import { Threading } from './threading.js';

export type RoundOptions = {
  readonly seed: number;
  readonly nodes: number;
  readonly hosts: Options['hosts'];
  /** Milliseconds during which faults may begin. */
  readonly duration: number;
  readonly faults: readonly FaultKind[];
  readonly transports: Options['transports'];
  /** Number of clients in each process that repeatedly log in and out. Default: 1. */
  readonly visitors?: number | undefined;
  /** Folder for all files of the round. */
  readonly folder: string;
  /** Path of bin/holdfast.js of the program under test. */
  readonly program: string;
  readonly tell: (line: string) => void;
};

export type RoundOutcome = {
  readonly histories: readonly string[];
  readonly logs: readonly string[];
  /** Problems that the history does not show. */
  readonly trouble: readonly string[];
};

const people = 6;
const editors = 3;
const encryptingPeople = 4;
/**
 * Average milliseconds between two calls of one client. All clients together make about 80 calls per second.
 */
const pause = 130;
/** Average milliseconds between two sends to the busy group through one node. */
const busyPause = 800;
/**
 * Rounds with partial faults compare the times of sends, so they have one client process, and pauses so many times as long. At
 * full load, two cores are never idle, and a send takes about a second without any fault.
 */
const timedSlowdown = 25;
/** Small enough to be filled within seconds. */
const smallQuota = 20 * 1_024 * 1_024;

/**
 * Runs one round: starts a cluster and its clients, makes faults, and reads all data at the end. Stops
 * everything when it has ended.
 */
export class Round {
  private readonly history: HistoryWriter;
  private readonly paths: string[];
  private readonly processes: number;
  private readonly clients = new ClientProcesses();
  private readonly encrypting = new Encrypting();
  private readonly connections: Connections[] = [];
  private readonly pushService = new PushService({ checksTokens: false });
  private readonly trouble: string[] = [];
  /** Clients in this process. */
  private readonly workloads: { end(): Promise<unknown> }[] = [];
  private cluster: Cluster<NodeProcess, Network> | undefined;

  private constructor(private readonly options: RoundOptions) {
    const { folder, faults } = options;
    this.processes = faults.some(isPartial) ? 1 : 2;
    const names = Array.from({ length: this.processes }, (_, i) => `clients${i + 1}`);
    this.paths = ['run', ...names, 'encryption'].map((name) => join(folder, `history-${name}.jsonl`));
    this.history = new HistoryWriter(this.paths[0] ?? '');
  }

  static async run(options: RoundOptions): Promise<RoundOutcome> {
    await mkdir(options.folder, { recursive: true });
    const round = new Round(options);
    const end = () => void round.close().finally(() => process.exit(130));
    process.once('SIGINT', end).once('SIGTERM', end);
    try {
      await round.carryOut();
    } catch (error) {
      round.trouble.push(error instanceof Error ? (error.stack ?? error.message) : String(error));
    } finally {
      process.off('SIGINT', end).off('SIGTERM', end);
      await round.close();
    }
    const logs = round.cluster?.nodes.map(({ logPath }) => logPath) ?? [];
    // A round that fails early has no clients yet.
    return { histories: round.paths.filter((path) => existsSync(path)), logs, trouble: round.trouble };
  }

  private async carryOut(): Promise<void> {
    const {
      seed,
      nodes,
      hosts,
      duration,
      faults,
      transports,
      visitors = 1,
      folder,
      program,
      tell,
    } = this.options;
    const random = new Random(seed);
    const hasPartial = faults.some(isPartial);
    const slowdown = hasPartial ? timedSlowdown : 1;
    const { processes } = this;
    const config = {
      // All accounts are created from one address, which would soon reach these limits.
      limits: { account_creations: false, group_additions: false },
      packing: { ...eagerPacking, ...(hasPartial && { interval_seconds: 5 }) },
      push: { allowed_addresses: ['127.0.0.1'] },
      // Only a wrong clock makes a message that old.
      ...(hosts && { retention: { max_age_days: 1 } }),
      ...(faults.includes('quota') && { store_quota_bytes: smallQuota }),
    };
    this.note('start');
    const setup = { size: nodes, folder, program, config };
    const makeNode = (node: NodeSetup) => new NodeProcess(node);
    this.cluster = hosts
      ? new Cluster(
          ...(await placeOnHosts({ ...setup, ...hosts, proxied: true, faultyDisks: hasPartial }, makeNode)),
        )
      : new Cluster(...(await placeNodes(setup, makeNode)));
    if (hosts) this.history.add({ type: 'note', note: 'true time', trueTime: Date.now() });
    await this.pushService.open();
    if (hosts)
      await Promise.all(this.cluster.nodes.map(async ({ host }) => host.reach(this.pushService.server)));
    await this.cluster.start();
    const addresses = this.cluster.nodes.map(({ address, webAddress }) => ({ address, webAddress }));
    const connections = new Connections(addresses, () => transports, new Random(seed));
    // The order of sends holds within a connection, so the busy group has only one to each node.
    const oneTransport = (node: number) =>
      transports.filter((_, i) => i === (seed + node) % transports.length);
    const busyConnections = new Connections(addresses, oneTransport, new Random(seed));
    this.connections.push(connections, busyConnections);
    const recorder = new Recorder('run', this.history, connections, slowdown);
    const caller = new Caller('run', recorder);
    const [identities, editing, [owner, ...subjects]] = await Promise.all([
      createPeople(caller, 'p', people),
      createPeople(caller, 'e', editors),
      createPeople(caller, 's', 1 + processes),
    ]);
    const [logins, editorLogins] = await Promise.all([
      logInAll(caller, identities),
      logInAll(caller, editing),
    ]);
    const enrol = async (letter: string, count: number) =>
      logInAll(caller, await createPeople(caller, letter, count));
    const [keepers, searchers, talkers, onCall, paged, [planning], [[, busyOwner] = []]] = await Promise.all([
      enrol('f', 1),
      enrol('w', 2),
      enrol('t', 4),
      enrol('u', escalatingPeople),
      enrol('n', fallingThroughPeople),
      enrol('l', 1),
      enrol('b', 1),
    ]);
    const ringing =
      hasPartial || faults.includes('outage')
        ? new Ringing(recorder, await enrol('r', ringingPeople), this.pushService.device())
        : undefined;
    if (ringing) this.workloads.push(ringing);
    const [watcher] = logins.values();
    if (!watcher || !planning || !busyOwner) throw new Error('there is nobody');
    const health = new Health(connections, watcher.token);
    await health.all();
    const packing = await preparePacking(caller, connections, random.fork('packs'));
    const groupCaller = new GroupCaller('run', recorder);
    const groups = await createGroups(groupCaller, logins);
    const changeCaller = new ChangeCaller('run', recorder);
    if (!owner) throw new Error('nobody runs the service');
    const [changing, [[, ownerLogin] = []]] = await Promise.all([
      openChanging({ groups: groupCaller, changes: changeCaller }, editorLogins),
      logInAll(caller, [owner]),
      makeOwner(this.cluster.node(0), owner.username),
      this.clients.launch(processes),
    ]);
    if (!ownerLogin) throw new Error('the owner has no session');
    this.note('calls');
    const filler = new StoreFiller(caller, async () => Promise.resolve(watcher), 'p1', nodes);
    const parts = {
      cluster: this.cluster,
      random: random.fork('faults'),
      allHealthy: async () => health.all(),
      filler,
      plantMessage: packing.plant,
    };
    const keeper = this.keepFiles(recorder, keepers, random.fork('files'));
    const searching = await Searching.start(recorder, groupCaller, searchers, random.fork('texts'));
    packing.start(hasPartial ? 6 : 1);
    const threading = await Threading.start(recorder, talkers, random.fork('threads'));
    const planner = new Planner(recorder, ...planning, random.fork('plans'));
    planner.start();
    const busyRecorder = new Recorder('busy', this.history, busyConnections, slowdown);
    // Enough sends must remain for a median.
    const busy = new BusyGroup(
      busyRecorder,
      busyOwner,
      random.fork('busy'),
      busyPause * (hasPartial ? 3 : 1),
    );
    const escalating = new Escalating(recorder, onCall, this.pushService, new Random(seed).fork('urgent'));
    const pages = new FallingThrough(
      recorder,
      paged,
      ownerLogin,
      this.pushService,
      new Random(seed).fork('pages'),
    );
    this.workloads.push(keeper, searching, threading, planner, packing, busy, escalating, pages);
    await this.encrypting.start({
      history: this.paths.at(-1) ?? '',
      folder: join(folder, 'data', 'devices'),
      seed,
      slowdown: hasPartial ? 4 : 1,
      servers: addresses.map(({ address }) => address),
      accounts: await createPeople(caller, 'x', encryptingPeople),
    });
    await Promise.all([busy.start(), escalating.start(duration), pages.start(duration)]);
    // Last, because their load would slow down the preparations of the others.
    await ringing?.start();
    await this.clients.all((index) => ({
      order: 'start',
      history: this.paths[index + 1] ?? '',
      seed: random.int(0, 2 ** 31),
      name: `clients${index + 1}`,
      addresses,
      transports,
      libraryTransport: transports[index % transports.length] ?? 'unary',
      people: identities,
      visitors,
      groups,
      editors: editing.map((identity) => ({
        ...identity,
        conversations: changing.filter((one) => one.people.includes(identity.username)).map(({ id }) => id),
      })),
      owner,
      subject: subjects[index] ?? owner,
      pause: pause * slowdown,
    }));
    const until = moment() + duration;
    const schedule = new Schedule(parts, this.history, random.fork('schedule'), {
      kinds: faults,
      onHosts: hosts !== undefined,
      until,
      now: moment,
      tell,
    });
    await schedule.run();
    this.note('healed');
    tell(`${await packing.count()} messages are packed`);
    await Promise.all(this.workloads.map(async (workload) => workload.end()));
    const files = await keeper.end();
    await this.clients.all(() => ({ order: 'calm' }));
    this.note('calm');
    await enableAll(new AdminCaller('run', recorder), ownerLogin, subjects);
    const conversations = await sendLast(caller, logins);
    const lasts = await sendLastToGroups(groupCaller, logins, groups);
    const changed = await postLast(changeCaller, editorLogins, changing);
    const answers = await this.clients.all(() => ({
      order: 'finish',
      conversations,
      groups: lasts,
      changing: changed,
    }));
    for (const { missing = [] } of answers) {
      this.trouble.push(
        ...missing.map((one) => `a follower has waited in vain for the last message: ${one}`),
      );
    }
    this.note('final reads');
    const reading = Promise.all([
      readEverything(caller, logins, nodes),
      readGroups(groupCaller, logins, { groups, nodes }),
      readChanging(changeCaller, editorLogins, { conversations: changing, nodes }),
      busy.readEverything(),
      packing.read(),
      escalating.lookAtEverything(),
      pages.lookAtEverything(),
      ringing?.lookAtEverything(),
    ]);
    const [, unsearchable, missed, ...trouble] = await Promise.all([
      reading,
      searching.findEverything(),
      followEverything({ recorder, history: this.history }, logins, conversations),
      readFiles(files, nodes),
      threading.readEverything(),
      planner.lookAtEverything(),
    ]);
    this.trouble.push(...trouble.flat());
    for (const node of unsearchable) this.trouble.push(`${node} can't search all messages at the end`);
    for (const one of missed)
      this.trouble.push(`who followed from the start has waited in vain for the last message: ${one}`);
    // Last, because it takes a core, and would slow down the requests whose duration is checked.
    this.trouble.push(...(await this.encrypting.finish()));
    this.note('end');
  }

  /** Somebody sends and reads files until `end` is called. */
  private keepFiles(recorder: Recorder, logins: ReadonlyMap<string, Login>, random: Random) {
    const [[username, login] = []] = logins;
    if (username === undefined || !login || !this.cluster) throw new Error('nobody can send files');
    const keeper = new FileKeeper(recorder, this.cluster.nodes, login, username, random);
    const stop = new AbortController();
    const running = keeper.run(stop.signal);
    return {
      end: async () => {
        stop.abort();
        await running;
        return keeper;
      },
    };
  }

  private note(note: string): void {
    this.history.add({ type: 'note', note });
    this.options.tell(note);
  }

  /** Idempotent. */
  private async close(): Promise<void> {
    // After a failure, they would go on beside the next round.
    for (const workload of this.workloads) workload.end().catch(() => undefined);
    await Promise.all([this.clients.close(), this.encrypting.close()]);
    for (const connections of this.connections.splice(0)) connections.close(this.history);
    await this.cluster?.close();
    this.pushService.close();
    await this.history.close();
  }
}
