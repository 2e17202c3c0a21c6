// The cost of presence and typing signals on five nodes. Clients request the presence of the people on their
// screen every 2 minutes, and say whether they are in use (src/client/presence/presence-tracker.ts). In between, nodes report
// who has come or gone.
import { createClient } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { Client, credentials, type Metadata } from '@grpc/grpc-js';
import { ConversationKind } from '../../src/api/holdfast/v1/conversation_pb.js';
import {
  MessageService,
  SendMessageResponseSchema,
  SignalTypingRequestSchema,
} from '../../src/api/holdfast/v1/message_pb.js';
import { GetPresenceRequestSchema } from '../../src/api/holdfast/v1/people_pb.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import type { Figure } from '../figure.js';
import type { EtcdMembers } from '../floors/etcd-members.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { call, messageTo, send, withToken } from '../testbed/api.js';
import type { MeasuredCluster } from '../testbed/cluster.js';
import { cpuTimes } from '../testbed/cpu-time.js';
import { Filler, type Login } from '../testbed/fill.js';
import { openLoop } from '../testbed/rate.js';
import { Subscribers } from '../testbed/subscribers.js';
import { turn } from '../testbed/turn.js';

/** Number of people that each client watches, and seconds between two requests. */
const watched = 50;
const interval = 120;
/** Requests a second while everybody connects. */
const questionsAtFirst = 500;
/** The field `active` of a request. */
const inUse = Buffer.from([2 << 3, 1]);
/** Seconds of a measurement. Nodes repeat all presence signals to each other every 30 s. */
const seconds = { full: 30, medium: 30, small: 3 };
/** Number of connections to each node for requests. */
const lines = 4;
/** Seconds between two typing signals. */
const typingPause = 0.2;

export const presence: Figure = {
  id: 'presence',
  title: 'Who is there, and who is writing',
  about: 'processor time of five nodes, and the way of a typing signal to another node',

  async measure(testbed, { rounds, size }) {
    const { subscribers: count } = testbed.sizes;
    const { cluster, people } = await testbed.fiveNodes();
    const { members } = people;
    const logins = await join(members, count);
    const crowd = new Crowd(cluster, logins);
    const number = count.toLocaleString('en-US');
    const cost = new Row({
      name: `presence of ${number} people, each watching ${watched}`,
      unit: '% of a core, each node',
      aims: [{ of: 'median', atMost: 5 }],
    });
    const typing = new Row({
      name: 'typing until another node tells it, median',
      unit: 'ms',
      aims: [{ of: 'median', atMost: 100 }],
    });
    const written = new Row({
      name: 'commits to the store meanwhile',
      unit: 'commits',
      aims: [{ of: 'worst', atMost: 0 }],
    });
    const shareOf = async (act: () => Promise<unknown>) => {
      const [before, begin] = [cpuTimes(cluster.pids), performance.now()];
      await act();
      const [after, time] = [cpuTimes(cluster.pids), performance.now() - begin];
      const share = (part: 'nodes' | 'etcd') =>
        (100 * (after[part] - before[part])) / time / cluster.pids.length;
      return { nodes: share('nodes'), etcd: share('etcd') };
    };
    let writing: Awaited<ReturnType<Crowd['startWriting']>> | undefined;
    try {
      // The same subscribers without presence.
      await crowd.open({ live: false });
      const idle: { nodes: number; etcd: number }[] = [];
      for (let round = 0; round < rounds; round += 1) idle.push(await shareOf(() => pause(seconds[size])));
      await crowd.close();
      await crowd.open({ live: true });
      writing = await crowd.startWriting();
      const { times: typingTimes } = writing;
      // Warm up until all nodes know who is online, and their code is compiled.
      await crowd.connect();
      await crowd.watch(seconds[size]);
      const parts: { nodes: number; etcd: number }[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const revision = await members.revision();
        let times: readonly number[] = [];
        const busy = await shareOf(async () => {
          [times] = await Promise.all([typingTimes(seconds[size]), crowd.watch(seconds[size])]);
        });
        written.add((await members.revision()) - revision);
        const before = turn(idle, round);
        parts.push({ nodes: busy.nodes - before.nodes, etcd: busy.etcd - before.etcd });
        cost.add(busy.nodes - before.nodes + busy.etcd - before.etcd);
        typing.add(median(times));
      }
      await crowd.requireAll();
      cost.note('of it, the node itself', median(parts.map(({ nodes }) => nodes)));
      cost.note('of it, its etcd member', median(parts.map(({ etcd }) => etcd)));
      return [cost, typing, written];
    } finally {
      await writing?.stop();
      await crowd.close();
      crowd.end();
    }
  },
};

/** Creates accounts and sessions, without the cost of real password hashes. */
async function join(members: EtcdMembers, count: number): Promise<readonly Login[]> {
  process.stderr.write(`logging ${count} people in …\n`);
  const filler = new Filler(await EtcdStore.open({ client: members.client(0) }));
  try {
    await filler.start();
    const names = Array.from({ length: count }, (_, i) => `watcher${i}`);
    await filler.createAccounts(names);
    return await filler.loginAll(names);
  } finally {
    await filler.close();
  }
}

/** People who are spread over all nodes. */
class Crowd {
  private readonly subscribers: readonly Subscribers[];
  private readonly clients: readonly (readonly Client[])[];
  private readonly callers: readonly Metadata[];
  private readonly questions: readonly Buffer[];
  /** Number of requests so far. */
  private asked = 0;

  constructor(
    private readonly cluster: MeasuredCluster,
    private readonly logins: readonly Login[],
  ) {
    this.callers = logins.map(({ token }) => withToken(token));
    const addresses = cluster.nodes.map(({ address }) => address);
    this.subscribers = addresses.map((address) => new Subscribers(address));
    const own = { 'grpc.use_local_subchannel_pool': 1 };
    this.clients = addresses.map((address) =>
      Array.from({ length: lines }, () => new Client(address, credentials.createInsecure(), own)),
    );
    this.questions = logins.map((_, person) => {
      // Each person watches different people, from all nodes.
      const accountIds = Array.from(
        { length: watched },
        (__, i) => turn(logins, person + 1 + i * 37).caller.accountId,
      );
      const request = create(GetPresenceRequestSchema, { accountIds });
      return Buffer.from(toBinary(GetPresenceRequestSchema, request));
    });
  }

  async open(options: { readonly live: boolean }): Promise<void> {
    for (const [node, subscribers] of this.subscribers.entries()) {
      const here = this.logins.filter((_, person) => person % this.subscribers.length === node);
      await subscribers.open(
        here.map(({ token }) => token),
        options,
      );
    }
  }

  async requireAll(): Promise<void> {
    for (const subscribers of this.subscribers) await subscribers.requireAll();
  }

  /** Everybody requests the presence of the people they watch, as clients do when they connect. */
  async connect(): Promise<void> {
    await this.ask(questionsAtFirst, this.logins.length / questionsAtFirst);
  }

  /** Clients repeat their requests, one after the other. */
  async watch(duration: number): Promise<void> {
    await this.ask(this.logins.length / interval, duration);
  }

  private async ask(perSecond: number, duration: number): Promise<void> {
    let refused = 0;
    const first = this.asked;
    const count = this.logins.length;
    await openLoop(perSecond, duration, async (i) => {
      const person = (first + i) % count;
      this.asked = first + i + 1;
      // At first every other client is in use. Later others are, so that as many people come back in a second as in a
      // restless hour: 20 of 10,000.
      const round = Math.floor((first + i) / count);
      const active = round === 0 ? person % 2 === 0 : person % 4 === (round % 2 === 1 ? 1 : 3);
      const question = turn(this.questions, person);
      const request = active ? Buffer.concat([question, inUse]) : question;
      // An overloaded machine refuses some requests. Real clients try again after 20 s.
      await this.call(person, '/holdfast.v1.PeopleService/GetPresence', request).catch(() => (refused += 1));
    });
    const questions = perSecond * duration;
    if (refused > questions / 100) throw new Error(`${refused} of ${questions} questions were refused`);
  }

  /** The first person types to the second one, who is connected to another node. */
  async startWriting() {
    const client = turn(turn(this.clients, 0), 0);
    const { answer } = send(client, messageTo('watcher1'), turn(this.callers, 0));
    const { message } = fromBinary(SendMessageResponseSchema, await answer);
    const request = create(SignalTypingRequestSchema, { conversationId: message?.conversationId ?? '' });
    const signal = Buffer.from(toBinary(SignalTypingRequestSchema, request));
    const address = `http://${this.cluster.node(1).address}`;
    const sessionManager = new Http2SessionManager(address);
    const reader = createClient(MessageService, createGrpcTransport({ baseUrl: address, sessionManager }));
    const stop = new AbortController();
    const headers = { authorization: `Bearer ${turn(this.logins, 1).token}` };
    const kinds = [ConversationKind.DIRECT, ConversationKind.GROUP];
    let told: () => void = () => undefined;
    const following = (async () => {
      const events = reader.subscribe({ kinds, live: true }, { signal: stop.signal, headers });
      for await (const { event } of events) if (event.case === 'typing') told();
    })().catch((error: unknown) => {
      if (!stop.signal.aborted) throw error;
    });
    const signalOnce = async () => {
      const begin = performance.now();
      const arrived = new Promise<void>((resolve, reject) => {
        told = resolve;
        setTimeout(() => reject(new Error('a typing signal did not arrive')), 30_000).unref();
      });
      await Promise.all([
        this.call(0, '/holdfast.v1.MessageService/SignalTyping', signal),
        Promise.race([arrived, following]),
      ]);
      return performance.now() - begin;
    };
    return {
      /** Sends typing signals for `duration` seconds. Returns the milliseconds until each one arrived. */
      times: async (duration: number) => {
        const times: number[] = [];
        for (const end = performance.now() + duration * 1_000; performance.now() < end;) {
          times.push(await signalOnce());
          await pause(typingPause);
        }
        return times;
      },
      stop: async () => {
        stop.abort();
        await following;
        sessionManager.abort();
      },
    };
  }

  async close(): Promise<void> {
    await Promise.all(this.subscribers.map(async (one) => one.close()));
  }

  end(): void {
    for (const client of this.clients.flat()) client.close();
  }

  /** Makes a call through the node to which the person is connected. */
  private async call(person: number, path: string, request: Buffer): Promise<Buffer> {
    const client = turn(turn(this.clients, person), Math.floor(person / this.clients.length));
    return call(client, path, request, turn(this.callers, person));
  }
}

async function pause(duration: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, duration * 1_000));
}
