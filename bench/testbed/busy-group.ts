// One group in which everybody is subscribed, writes at a fixed rate, and marks as read.
import { once } from 'node:events';
import { fromBinary } from '@bufbuild/protobuf';
import { Client, credentials, type ClientReadableStream, type Metadata } from '@grpc/grpc-js';
import type { ClusterNode } from '../../harness/cluster-node.js';
import { eventually } from '../../harness/deadline.js';
import { countOutcomes } from '../../harness/metrics.js';
import {
  ConversationKind,
  CreateGroupRequestSchema,
  CreateGroupResponseSchema,
  MarkReadRequestSchema,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import {
  SubscribeRequestSchema,
  SubscribeResponseSchema,
  type SubscribeResponse,
} from '../../src/api/holdfast/v1/message_pb.js';
import { call, encode, join, messageIn, send } from './api.js';
import type { MeasuredCluster } from './cluster.js';
import { coresBusy, cpuTimes } from './cpu-time.js';
import { openLoop } from './rate.js';
import { turn } from './turn.js';

export const people = 30;
/** Seconds between two marks as read of one person. */
const markInterval = 5;
/** Milliseconds for a subscription to open, and for the last deliveries. */
const timeout = 30_000;
const conversationService = '/holdfast.v1.ConversationService';

/** Times are milliseconds since a send was due. */
export type BusyRound = {
  readonly acknowledged: readonly number[];
  /** One for each acknowledged message and person. */
  readonly delivered: readonly number[];
  /** The errors of sends and of marks as read. */
  readonly refused: readonly string[];
  /** Commits to the group on all nodes, and those of them whose head check failed. */
  readonly commits: number;
  readonly conflicts: number;
  readonly cores: string;
};

/** A person's connection with its subscription. */
class Device {
  readonly client: Client;
  readonly stream: ClientReadableStream<SubscribeResponse>;
  /** Times of arrival by `client_message_id`. */
  readonly arrivals = new Map<string, number>();
  private seq = 0n;

  constructor(
    node: ClusterNode,
    readonly session: Metadata,
  ) {
    this.client = connect(node);
    this.stream = this.client.makeServerStreamRequest(
      '/holdfast.v1.MessageService/Subscribe',
      (bytes: Buffer) => bytes,
      (bytes: Buffer) => fromBinary(SubscribeResponseSchema, bytes),
      encode(SubscribeRequestSchema, { kinds: [ConversationKind.GROUP] }),
      session,
    );
    // A broken stream shows as missing deliveries.
    this.stream.on('error', () => undefined);
    this.stream.on('data', ({ event }: SubscribeResponse) => {
      if (event.case !== 'message') return;
      this.arrivals.set(event.value.clientMessageId, performance.now());
      this.seq = event.value.seq;
    });
  }

  async markRead(conversationId: string): Promise<void> {
    if (this.seq === 0n) return;
    const request = encode(MarkReadRequestSchema, { conversationId, seq: this.seq });
    await call(this.client, `${conversationService}/MarkRead`, request, this.session);
  }

  close(): void {
    this.stream.cancel();
    this.client.close();
  }
}

export class BusyGroup {
  private constructor(
    private readonly cluster: MeasuredCluster,
    readonly sessions: readonly Metadata[],
    readonly id: string,
  ) {}

  static async create(cluster: MeasuredCluster): Promise<BusyGroup> {
    const clients = cluster.nodes.map(connect);
    try {
      const usernames = Array.from({ length: people }, (_, i) => `member${i}`);
      const sessions: Metadata[] = [];
      while (sessions.length < people) {
        const next = usernames.slice(sessions.length, sessions.length + clients.length);
        sessions.push(...(await Promise.all(next.map(async (name, i) => join(turn(clients, i), name)))));
      }
      const request = encode(CreateGroupRequestSchema, { title: 'Outage', usernames });
      const response = await call(
        turn(clients, 0),
        `${conversationService}/CreateGroup`,
        request,
        turn(sessions, 0),
      );
      return new BusyGroup(
        cluster,
        sessions,
        fromBinary(CreateGroupResponseSchema, response).conversation?.id ?? '',
      );
    } finally {
      for (const client of clients) client.close();
    }
  }

  /** Spreads the people evenly over `nodes`. Throws if an acknowledged message does not reach everybody. */
  async run(nodes: readonly ClusterNode[], perSecond: number, seconds: number): Promise<BusyRound> {
    const devices = this.sessions.map((session, i) => new Device(turn(nodes, i), session));
    try {
      await Promise.all(
        devices.map(async ({ stream }) => once(stream, 'data', { signal: AbortSignal.timeout(timeout) })),
      );
      const before = await this.countCommits();
      const [cpuBefore, begin] = [cpuTimes(this.cluster.pids), performance.now()];
      const times = await this.talk(devices, perSecond, seconds);
      const cores = coresBusy(cpuBefore, cpuTimes(this.cluster.pids), performance.now() - begin);
      const { commits, conflicts } = await this.countCommits();
      return { ...times, cores, commits: commits - before.commits, conflicts: conflicts - before.conflicts };
    } finally {
      for (const device of devices) device.close();
    }
  }

  private async talk(
    devices: readonly Device[],
    perSecond: number,
    seconds: number,
  ): Promise<Pick<BusyRound, 'acknowledged' | 'delivered' | 'refused'>> {
    const message = messageIn(this.id);
    const sent: { readonly id: string; readonly due: number; readonly end: number }[] = [];
    const refused: string[] = [];
    const refuse = (error: unknown): void => void refused.push(String(error));
    await Promise.all([
      openLoop(perSecond, seconds, async (i, due) => {
        const { client, session } = turn(devices, i);
        const { id, answer } = send(client, message, session);
        await answer.then(() => sent.push({ id, due, end: performance.now() }), refuse);
      }),
      openLoop(people / markInterval, seconds, async (i) => turn(devices, i).markRead(this.id).catch(refuse)),
    ]);
    const isComplete = ({ arrivals }: Device): boolean => sent.every(({ id }) => arrivals.has(id));
    await eventually('everybody has every acknowledged message', () => devices.every(isComplete), timeout);
    return {
      acknowledged: sent.map(({ due, end }) => end - due),
      delivered: devices.flatMap(({ arrivals }) =>
        sent.map(({ id, due }) => (arrivals.get(id) ?? NaN) - due),
      ),
      refused,
    };
  }

  private async countCommits(): Promise<Pick<BusyRound, 'commits' | 'conflicts'>> {
    const counts = await countOutcomes(this.cluster.nodes, 'holdfast_conversation_commits_total');
    const commits = [...counts.values()].reduce((sum, count) => sum + count, 0);
    return { commits, conflicts: counts.get('conflict') ?? 0 };
  }
}

function connect({ address }: ClusterNode): Client {
  return new Client(address, credentials.createInsecure(), { 'grpc.use_local_subchannel_pool': 1 });
}
