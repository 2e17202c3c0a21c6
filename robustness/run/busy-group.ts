import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { BusyCaller, type Flag } from '../clients/busy-caller.js';
import { Caller, type Login, type Way } from '../clients/caller.js';
import { FlagChanger } from '../clients/flag-changer.js';
import { endOf, type Recorder } from '../clients/recorder.js';
import type { Random } from '../random.js';
import { patientWay, untilOk } from './people.js';

/** Sends through one node. Without a limit, a slow machine would never catch up. */
const maxInFlight = 5;

/** A group with operations in flight through all nodes: pipelined sends, reactions, pins and changes of members. */
export class BusyGroup {
  private readonly stop = new AbortController();
  private running: Promise<unknown> = Promise.resolve();
  private changers: readonly FlagChanger[] = [];
  /** Numbers of acknowledged messages that have no flag yet. */
  private readonly unflagged: bigint[] = [];
  private group = '';
  private guests = 0;

  /**
   * `recorder`: needs connections of its own, because HTTP/2 reorders requests that wait behind large ones. `pause`:
   * average milliseconds between two sends through one node.
   */
  constructor(
    private readonly recorder: Recorder,
    private readonly owner: Login,
    private readonly random: Random,
    private readonly pause: number,
  ) {}

  async start(): Promise<void> {
    const { recorder, random } = this;
    const { conversation } = await this.request(ConversationService.method.createGroup, {
      title: 'busy',
      clientGroupId: 'busy',
    });
    this.group = conversation?.id ?? '';
    this.changers = (['reaction', 'pin', 'membership'] as const).map(
      (kind) =>
        new FlagChanger(
          async (way) => this.createFlag(kind, way),
          recorder.nodeCount,
          random.fork(kind),
          recorder.slowdown,
        ),
    );
    this.running = Promise.all([
      ...Array.from({ length: recorder.nodeCount }, async (_, node) =>
        this.send(node, random.fork(`${node}`)),
      ),
      ...this.changers.map(async (changer) => changer.run(this.stop.signal)),
    ]);
    // `end` reports these errors.
    this.running.catch(() => undefined);
  }

  /** Completes what is being done. */
  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /** Records all messages and flags. */
  async readEverything(): Promise<void> {
    await Promise.all([
      this.readMessages(),
      ...this.changers.map(async ({ flags }) => this.readFlags(flags)),
    ]);
  }

  private async send(node: number, random: Random): Promise<void> {
    const caller = this.caller(`sender${node + 1}`);
    const deliver = async (id: string, retryNode: number): Promise<void> => {
      const seq =
        (await caller.send({ ...patientWay, node }, id, false)) ??
        (await caller.send({ ...patientWay, node: retryNode }, id, true));
      if (seq !== undefined) this.unflagged.push(seq);
    };
    const isExchange = this.recorder.connection(node).transport !== 'unary';
    const sends: Promise<void>[] = [];
    while (!this.stop.signal.aborted) {
      sends.push(deliver(randomUUID(), random.int(0, this.recorder.nodeCount)));
      if (sends.length === maxInFlight) await sends.shift();
      // So that frames also arrive in one read.
      if (isExchange && random.chance(0.2)) continue;
      await sleep(random.int(5, random.chance(0.5) ? 30 : 4 * this.pause));
    }
    await Promise.all(sends);
  }

  private async createFlag(kind: 'reaction' | 'pin' | 'membership', way: Way): Promise<Flag | undefined> {
    if (kind !== 'membership') {
      const seq = this.unflagged.pop();
      return seq === undefined ? undefined : this.caller(kind)[kind](seq);
    }
    this.guests += 1;
    const [username, password] = [`guest${this.guests}`, 'a password for one visit'];
    const accounts = new Caller('busy.guests', this.recorder);
    if ((await accounts.createAccount(way, username, password)).outcome !== 'ok') return undefined;
    const login = await accounts.login(way, username, password);
    return login && this.caller(kind).membership(username, login);
  }

  private async readMessages(): Promise<void> {
    const { account, session } = this.owner;
    const id = this.recorder.begin('run', patientWay.node, { op: 'readBusyGroup', account, session });
    const target = { case: 'conversationId' as const, value: this.group };
    const stored: { id: string; seq: number }[] = [];
    let pageToken = '';
    do {
      const page = await this.request(MessageService.method.listMessages, {
        target,
        afterSeq: 0n,
        pageSize: 200,
        pageToken,
      });
      for (const { clientMessageId, seq, event } of page.messages)
        if (!event) stored.push({ id: clientMessageId, seq: Number(seq) });
      pageToken = page.nextPageToken;
    } while (pageToken !== '');
    this.recorder.end(id, { outcome: 'ok', reason: '' }, { stored });
  }

  private async readFlags(flags: readonly Flag[]): Promise<void> {
    for (const [i, flag] of flags.entries()) {
      await untilOk(async (way) => {
        const ended = await flag.read(way);
        return ended.reason === 'CONVERSATION_NOT_FOUND' ? { outcome: 'ok', reason: '', reply: null } : ended;
      }, i % this.recorder.nodeCount);
    }
  }

  private caller(name: string): BusyCaller {
    return new BusyCaller(`busy.${name}`, this.recorder, this.owner, this.group);
  }

  /** Repeats a request of the owner until it succeeds, without a record. */
  private async request<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
  ): Promise<MessageShape<O>> {
    return untilOk(async ({ node, deadline }) =>
      this.recorder
        .connection(node)
        .call(method, request, { token: this.owner.token, deadline })
        .then((reply) => ({ outcome: 'ok', reason: '', reply }), endOf),
    );
  }
}
