// A round of notifications: people whose pages are closed are told of messages while nodes die, and while their push service
// refuses, fails and is silent.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { Cluster, placeNodes } from '../../harness/cluster.js';
import { eventually } from '../../harness/deadline.js';
import { PushService, type PushDevice } from '../../harness/push-service.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { ConversationService, GroupHistory } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { PushService as PushApi } from '../../src/api/holdfast/v1/push_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { NodeConnection } from '../clients/node-connection.js';
import type { Failure } from '../clients/transports/channel.js';
import { NodeProcess } from '../cluster/node-process.js';
import type { Absence, NotificationHistory, SentNotice } from '../history/notification-record.js';
import { Random } from '../random.js';
import type { RoundOptions } from './round.js';

/** The status of gRPC. */
const notFound = 5;
const people = 8;
const groups = 3;
/** Average milliseconds between two messages. */
const pause = 250;
/** Milliseconds between two deaths, and until a dead node starts again. */
const betweenDeaths = { from: 6_000, to: 14_000 };
const dead = { from: 1_000, to: 8_000 };
/** Milliseconds in which everybody has to be told of the last messages. */
const patience = 90_000;
/** Milliseconds for which nobody may be told again at the end. */
const silence = 5_000;

type Person = { readonly name: string; readonly token: string; readonly device: PushDevice };
type Group = { readonly id: string; readonly absent: Map<string, number> };

export type NotifyingOptions = Pick<
  RoundOptions,
  'seed' | 'nodes' | 'duration' | 'folder' | 'program' | 'tell'
>;

export class Notifying {
  private readonly random: Random;
  private readonly service = new PushService();
  private readonly connections: NodeConnection[] = [];
  private readonly sent: SentNotice[] = [];
  private readonly absences: Absence[] = [];
  private readonly deaths: number[] = [];
  private cluster: Cluster<NodeProcess> | undefined;
  private count = 0;

  private constructor(private readonly options: NotifyingOptions) {
    this.random = new Random(options.seed);
  }

  static async run(options: NotifyingOptions): Promise<NotificationHistory> {
    await mkdir(options.folder, { recursive: true });
    const round = new Notifying(options);
    const end = () => void round.close().finally(() => process.exit(130));
    process.once('SIGINT', end).once('SIGTERM', end);
    try {
      const history = await round.carryOut();
      await writeFile(join(options.folder, 'notifications.json'), JSON.stringify(history, undefined, 1));
      return history;
    } finally {
      process.off('SIGINT', end).off('SIGTERM', end);
      await round.close();
    }
  }

  private async carryOut(): Promise<NotificationHistory> {
    const { nodes, duration, folder, program, tell } = this.options;
    await this.service.open();
    const config = {
      limits: { account_creations: false, group_additions: false },
      push: { allowed_addresses: ['127.0.0.1'] },
    };
    const setup = { size: nodes, folder, program, config, direct: true };
    this.cluster = new Cluster(...(await placeNodes(setup, (node) => new NodeProcess(node))));
    await this.cluster.start();
    this.connections.push(...this.cluster.nodes.map((node) => new NodeConnection(node)));
    const writer = await this.join('writer');
    const all = await Promise.all(Array.from({ length: people }, async (_, i) => this.withPhone(`p${i}`)));
    const rooms: Group[] = [];
    for (let i = 0; i < groups; i += 1) rooms.push(await this.createGroup(writer, `g${i}`, all));
    tell(`${people} people have closed their pages`);

    const until = performance.now() + duration;
    const dying = this.killNodes(this.cluster, until);
    while (performance.now() < until) {
      await this.act(writer, rooms, all);
      await sleep(this.random.int(0, 2 * pause));
    }
    await dying;
    for (const { device } of all) device.answers = [];
    tell('all nodes run again');
    for (const room of rooms) for (const one of all) await this.letIn(writer, room, one.name);
    const last: { conversation: string; seq: number; people: readonly string[] }[] = [];
    for (const { id } of rooms) {
      const seq = await this.send(writer, { case: 'conversationId', value: id });
      last.push({ conversation: id, seq, people: all.map(({ name }) => name) });
    }
    const isTold = () =>
      last.every(({ conversation, seq }) =>
        all.every(({ device }) =>
          device.pushed.some(({ payload }) => payload.id === conversation && payload.seq === seq),
        ),
      );
    // The checker says who was not.
    await eventually('everybody is told', isTold, patience, 100).catch(() => undefined);
    await sleep(silence);
    const taken = all
      .flatMap(({ name, device }) =>
        device.pushed.map(({ payload, time }) => ({
          person: name,
          conversation: payload.id,
          seq: payload.seq,
          text: payload.text,
          quiet: payload.quiet ?? false,
          at: time,
        })),
      )
      .sort((a, b) => a.at - b.at);
    return { sent: this.sent, taken, absences: this.absences, deaths: this.deaths, last };
  }

  private async act(writer: string, rooms: readonly Group[], all: readonly Person[]): Promise<void> {
    const { random } = this;
    const [room, one] = [random.pick(rooms), random.pick(all)];
    const what = random.weighted({ group: 10, direct: 3, member: 2, read: 2, trouble: 2 });
    if (what === 'group') await this.send(writer, { case: 'conversationId', value: room.id });
    else if (what === 'direct') await this.send(writer, { case: 'username', value: one.name });
    else if (what === 'read') await this.read(one, room);
    else if (what === 'trouble') {
      const after = { 'retry-after': '1' };
      const [limited, failing] = [{ status: 429, headers: after }, { status: 503 }];
      one.device.answers.push(random.pick([limited, failing, 'silence' as const]));
    } else if (room.absent.has(one.name)) await this.letIn(writer, room, one.name);
    else {
      const request = { conversationId: room.id, username: one.name };
      // If nobody heard the answer of the first attempt, the next one finds no member.
      await this.call(ConversationService.method.removeMember, request, writer).catch((error: unknown) => {
        if ((error as Failure).code !== notFound) throw error;
      });
      room.absent.set(one.name, performance.now());
    }
  }

  private async letIn(writer: string, room: Group, name: string): Promise<void> {
    const from = room.absent.get(name);
    if (from === undefined) return;
    this.absences.push({ person: name, conversation: room.id, from, to: performance.now() });
    await this.call(
      ConversationService.method.addMembers,
      { conversationId: room.id, usernames: [name] },
      writer,
    );
    room.absent.delete(name);
  }

  /** On another device, which the server does not see in use. */
  private async read({ name, token }: Person, { id, absent }: Group): Promise<void> {
    const newest = this.sent.findLast(({ conversation }) => conversation === id);
    if (!newest || absent.has(name)) return;
    await this.call(
      ConversationService.method.markRead,
      { conversationId: id, seq: BigInt(newest.seq) },
      token,
    );
  }

  private async send(
    writer: string,
    target: { case: 'conversationId' | 'username'; value: string },
  ): Promise<number> {
    this.count += 1;
    const text = `message ${this.count}`;
    const begun = performance.now();
    const request = { target, text, clientMessageId: `n${this.count}` };
    const { message } = await this.call(MessageService.method.sendMessage, request, writer);
    const seq = Number(message?.seq);
    this.sent.push({ conversation: message?.conversationId ?? '', seq, text, begun });
    return seq;
  }

  /** Kills one or two nodes again and again. A majority always runs. */
  private async killNodes({ nodes }: Cluster<NodeProcess>, until: number): Promise<void> {
    const random = this.random.fork('deaths');
    const most = Math.floor((nodes.length - 1) / 2);
    for (;;) {
      await sleep(random.int(betweenDeaths.from, betweenDeaths.to));
      if (performance.now() > until) return;
      const chosen = random.pickSome(nodes, random.int(1, most + 1));
      await Promise.all(chosen.map(async (node) => node.kill()));
      this.deaths.push(performance.now());
      this.options.tell(`${chosen.map(({ id }) => id).join(' and ')} died`);
      await sleep(random.int(dead.from, dead.to));
      await Promise.all(chosen.map(async (node) => node.start()));
    }
  }

  private async join(name: string): Promise<string> {
    const password = `password of ${name}`;
    await this.call(AccountService.method.createAccount, { username: name, password }, '');
    return (await this.call(SessionService.method.login, { username: name, password, deviceName: '' }, ''))
      .token;
  }

  private async withPhone(name: string): Promise<Person> {
    const token = await this.join(name);
    const device = this.service.device();
    const { endpoint, key, secret, withText } = device.subscription;
    const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
    await this.call(PushApi.method.setPushSubscription, { subscription }, token);
    return { name, token, device };
  }

  private async createGroup(writer: string, title: string, all: readonly Person[]): Promise<Group> {
    const request = {
      title,
      clientGroupId: title,
      usernames: all.map(({ name }) => name),
      history: GroupHistory.SINCE_JOINING,
    };
    const { conversation } = await this.call(ConversationService.method.createGroup, request, writer);
    return { id: conversation?.id ?? '', absent: new Map() };
  }

  /** Tries one node after the other until one has done it. All these calls can be repeated. */
  private async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    token: string,
  ): Promise<MessageShape<O>> {
    for (let tries = 0; ; tries += 1) {
      const connection = this.random.pick(this.connections);
      try {
        if (await connection.ready())
          return await connection.call(method, request, { token, deadline: 9_000 });
      } catch (error) {
        if ((error as Failure).code === notFound) throw error;
        if (tries > 60)
          throw new Error(`${method.name} fails: ${(error as Failure).reason}`, { cause: error });
      }
      await sleep(200);
    }
  }

  private async close(): Promise<void> {
    for (const connection of this.connections) connection.close();
    await this.cluster?.close();
    this.service.close();
  }
}

async function sleep(milliseconds: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
}
