import { inspect, isDeepStrictEqual } from 'node:util';
import type { Random } from '../../robustness/random.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { BotScope, BotService } from '../../src/api/holdfast/v1/bot_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { PushService } from '../../src/api/holdfast/v1/push_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import { MockProviders } from '../cluster/mock-providers.js';
import type { SimulatedCluster } from '../cluster/simulated-cluster.js';
import type { SimulatedNode } from '../cluster/simulated-node.js';
import { requestWeb, type WebRequest, type WebResponse } from '../cluster/web-port.js';
import type { FaultSource } from '../faults/fault-source.js';
import { world } from '../world/world.js';
import { Person } from './person.js';

/** A story or a workload (docs/development/simulation.md). */
export type Scenario = {
  readonly name: string;
  /** How often a seed picks it, among those of its kind. Default: 1. */
  readonly weight?: number;
  /** The jobs that commit during its faults. */
  readonly jobs?: readonly string[];
  play(stage: Stage): Promise<void>;
};

export type Problem = readonly [kind: string, details: string];

/** Of every person. */
export const password = 'correct horse staple';

/** Milliseconds between the looks at something that has to come right. */
const waits = [2_000, 5_000, 25_000, 40_000, 120_000, 300_000];

/** What a scenario can do. All times are virtual milliseconds. */
export class Stage {
  readonly providers: MockProviders;

  /** `random`: for the scenario's choices. `entry`: the index of the node that clients try first. */
  constructor(
    readonly cluster: SimulatedCluster,
    readonly random: Random,
    private readonly faults: FaultSource,
    private entry: number,
  ) {
    this.providers = new MockProviders(cluster);
  }

  /** `withFaults` has no fault in this run. */
  get isRehearsal(): boolean {
    return this.faults.isRehearsal === true;
  }

  /** `optionsOf`: called at each start of a node. */
  async start(optionsOf?: (node: SimulatedNode) => ChatOptions): Promise<void> {
    await this.cluster.start((node) => ({ ...this.providers.options, ...optionsOf?.(node) }));
  }

  /** Without a token, it is nobody's. */
  device(name = 'visitor', token = '', accountId = ''): Person {
    return new Person(this.cluster, this.entry, name, token, accountId);
  }

  get operator(): Person {
    return this.device('operator');
  }

  async person(username: string): Promise<Person> {
    await this.device(username).call(AccountService.method.createAccount, { username, password });
    return this.signIn(username);
  }

  /** Of the workspace. */
  async owner(username: string): Promise<Person> {
    const person = await this.person(username);
    await this.operator.call(AdminService.method.setServiceRole, { username, role: ServiceRole.OWNER });
    return person;
  }

  async signIn(username: string): Promise<Person> {
    const { token, account } = await this.device(username).call(SessionService.method.login, {
      username,
      password,
    });
    return this.device(username, token, account?.id);
  }

  /** Returns the ID of a new private channel. */
  async channel(owner: Person, ...members: readonly Person[]): Promise<string> {
    const request = {
      title: 'Ops',
      usernames: members.map(({ username }) => username),
      clientGroupId: crypto.randomUUID(),
    };
    return (await owner.call(ConversationService.method.createGroup, request)).conversation?.id ?? '';
  }

  async bot(owner: Person, conversationId: string, name: string): Promise<Person> {
    const { bot } = await owner.call(BotService.method.createBot, { conversationId, name });
    const { token } = await owner.call(BotService.method.createBotToken, {
      conversationId,
      name,
      scope: BotScope.WRITE,
    });
    return this.device(bot?.username, token, bot?.accountId);
  }

  /** In `providers.pushes`, the device has the person's username. */
  async enablePush(person: Person): Promise<void> {
    const endpoint = `https://push.example/${person.username}`;
    const subscription = { endpoint, p256dh: new Uint8Array(65), auth: new Uint8Array(16), withText: true };
    await person.call(PushService.method.setPushSubscription, { subscription });
  }

  /** Retries through the next node, as a monitoring tool does. `retries`: each may still take effect later. */
  async web(request: WebRequest): Promise<WebResponse & { readonly retries: number }> {
    for (let retries = 0; retries < 200; retries += 1) {
      const { entry } = this;
      const response = await requestWeb(this.cluster.node(entry), request);
      if (response.status > 0 && response.status < 500 && response.status !== 429)
        return { ...response, retries };
      this.entry = entry + 1;
      await this.wait(200 * Math.min(retries + 1, 10));
    }
    throw new Error('a web request is never accepted');
  }

  /** Faults happen only during `work`. Afterward, all nodes are healthy again. `gap`: see `FaultSource`. */
  async withFaults<T>(work: () => Promise<T>, gap = 3_000): Promise<T> {
    const { cluster } = this;
    const { trace, writingJobs } = cluster.environment;
    trace?.add('fault', 'FAULTS BEGIN');
    writingJobs.clear();
    const end = this.faults.begin(cluster, gap);
    const result = await work().finally(end);
    trace?.add('fault', 'FAULTS END');
    await this.drain();
    return result;
  }

  /** Lets the requests end that clients have given up. Otherwise one of them can undo the next step. */
  async drain(): Promise<void> {
    for (const node of this.cluster.nodes) this.cluster.resume(node);
    await this.cluster.whenHealthy();
    await this.wait(1_500);
  }

  wait(time: number): Promise<void> {
    return world.sleep(time, world.outside);
  }

  /** Like `wait`, but all machines are suspended, so days cost nothing. Each overdue timer then fires once. */
  skip(time: number): void {
    this.cluster.environment.trace?.add('step', `${time / 1_000} s pass`);
    world.now += time;
  }

  report(kind: string, details?: unknown): void {
    this.cluster.environment.report(kind, details);
  }

  /** `promise`: what should be true, without IDs or figures. */
  expect<T>(promise: string, actual: T, expected: NoInfer<T>): void {
    for (const problem of compare(promise, actual, expected)) this.report(...problem);
  }

  /** Like `expect`, but waits for up to eight minutes. */
  async eventually<T>(promise: string, look: () => T | Promise<T>, expected: NoInfer<T>): Promise<void> {
    await this.settle(async () => compare(promise, await look(), expected));
  }

  /** Reports the problems that are left after eight minutes. */
  async settle(look: () => Promise<readonly Problem[]>): Promise<void> {
    let problems = await look();
    for (const time of waits) {
      if (problems.length === 0) return;
      await this.wait(time);
      problems = await look();
    }
    for (const problem of problems) this.report(...problem);
  }
}

function compare(promise: string, actual: unknown, expected: unknown): Problem[] {
  return isDeepStrictEqual(actual, expected)
    ? []
    : [[`not true: ${promise}`, `${inspect(actual)} instead of ${inspect(expected)}`]];
}
