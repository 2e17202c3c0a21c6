import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError } from '@connectrpc/connect';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { login, password, type ApiClient } from '../client/api-client.js';
import { untilAvailable } from '../client/until-available.js';
import type { TestNode } from './test-cluster.js';

type Caller = Awaited<ReturnType<typeof login>>;

export type Acknowledged = {
  readonly conversationId: string;
  readonly seq: number;
  readonly text: string;
  /** When the answer came, on `performance.now`. */
  readonly at: number;
};

/**
 * Milliseconds between two messages of one writer while nobody waits for them. Five nodes on one machine need a core for some
 * 70 messages a second, and that time is to be left for what is tested.
 */
const pause = 500;
/** Milliseconds after which a writer that pauses looks whether somebody waits. */
const look = 25;
/** Milliseconds that one attempt may take; a node that is paused does not answer at all. */
const attempt = 2_500;
const page = 200;

/** A person who sends one message after the other, through whichever node answers. */
class Writer {
  caller: Caller | undefined;
  readonly acknowledged: Acknowledged[] = [];
  readonly attempted: string[] = [];
  failures = 0;

  constructor(
    readonly name: string,
    private readonly peer: string,
    private readonly nodes: readonly TestNode[],
    private at: number,
  ) {}

  goTo(node: TestNode): void {
    this.at = this.nodes.indexOf(node);
  }

  get client(): ApiClient {
    const node = this.nodes[this.at % this.nodes.length];
    if (!node) throw new Error('there is no node to write through');
    return node.client;
  }

  /** Makes the account. Nodes may still be recovering from an earlier test. */
  async join(): Promise<void> {
    const { name: username } = this;
    const isMade = (error: unknown) => {
      if (!(error instanceof ConnectError) || error.code !== Code.AlreadyExists) throw error;
    };
    await untilAvailable(() =>
      this.client.accounts.createAccount({ username, password }).then(undefined, isMade),
    );
    this.caller = await untilAvailable(() => login(this.client, username));
  }

  async write(stopped: () => boolean, hurried: () => boolean): Promise<void> {
    const target = { case: 'username' as const, value: this.peer };
    for (let i = 0; !stopped(); i += 1) {
      const text = `${this.name} ${i}`;
      this.attempted.push(text);
      const request = { target, text, clientMessageId: `${this.name}-${i}` };
      const { message } = await this.untilAnswered((client, options) =>
        client.messages.sendMessage(request, options),
      );
      const seq = Number(message?.seq);
      const conversationId = message?.conversationId ?? '';
      this.acknowledged.push({ conversationId, seq, text, at: performance.now() });
      let waited = 0;
      do await sleep(look);
      while ((waited += look) < pause && !hurried());
    }
  }

  /** Through node after node. */
  private async untilAnswered<T>(call: (client: ApiClient, options: object) => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await call(this.client, { ...this.caller, timeoutMs: attempt });
      } catch (error) {
        if (!(error instanceof ConnectError)) throw error;
        this.failures += 1;
        this.at += 1;
        await sleep(10);
      }
    }
  }
}

/** Pairs of people who write to each other, each through a node of its own, while something happens. */
export class Load {
  private stopping = false;
  /** How many wait for messages, or want calls on their way. */
  private hurries = 0;
  private readonly running: Promise<void>;

  private constructor(private readonly writers: readonly Writer[]) {
    this.running = Promise.all(
      writers.map((writer) =>
        writer.write(
          () => this.stopping,
          () => this.hurries > 0,
        ),
      ),
    ).then(() => undefined);
    // Reported by `stop`.
    this.running.catch(() => undefined);
    onTestFinished(() => {
      this.stopping = true;
    });
  }

  /** Accounts are made the first time; `prefix`: letters. Resolves when everyone has written. */
  static async start(nodes: readonly TestNode[], prefix: string, pairs = 3): Promise<Load> {
    const writers = Array.from({ length: pairs }, (_, i) => {
      const [left, right] = [`${prefix}${i}a`, `${prefix}${i}b`];
      return [new Writer(left, right, nodes, 2 * i), new Writer(right, left, nodes, 2 * i + 1)];
    }).flat();
    await Promise.all(writers.map((writer) => writer.join()));
    const load = new Load(writers);
    await load.progress();
    return load;
  }

  /** Any writer's; every token works on every node. */
  get caller(): Caller {
    return this.writers[0]?.caller ?? { headers: { authorization: '' } };
  }

  /** One of each pair. */
  get names(): string[] {
    return this.writers.filter((_, i) => i % 2 === 0).map(({ name }) => name);
  }

  get acknowledged(): Acknowledged[] {
    return this.writers.flatMap((writer) => writer.acknowledged);
  }

  /** Calls that were made again. */
  get failures(): number {
    return this.writers.reduce((sum, { failures }) => sum + failures, 0);
  }

  /** Two people go on through this node, so that what happens to it meets somebody. */
  useToo(node: TestNode): void {
    for (const writer of this.writers.slice(0, 2)) writer.goTo(node);
  }

  /** Resolves when every writer has had further messages acknowledged. */
  async progress(messages = 5): Promise<void> {
    const before = this.writers.map((writer) => writer.acknowledged.length);
    this.hurries += 1;
    try {
      await eventually(
        'every writer goes on',
        () => this.writers.every((writer, i) => writer.acknowledged.length >= (before[i] ?? 0) + messages),
        60_000,
      );
    } finally {
      this.hurries -= 1;
    }
  }

  /** Does something to the nodes while everyone writes without a pause, so that it meets calls on their way. */
  async amid<T>(fault: () => T | Promise<T>): Promise<T> {
    this.hurries += 1;
    try {
      await this.progress(2);
      return await fault();
    } finally {
      this.hurries -= 1;
    }
  }

  /** Milliseconds: the longest time without an acknowledgement after a moment. */
  longestGap(after: number): number {
    const times = [after, ...this.acknowledged.map(({ at }) => at).filter((at) => at >= after)].sort(
      (a, b) => a - b,
    );
    return Math.max(...times.map((at, i) => at - (times[i - 1] ?? at)));
  }

  /** Resolves when what was begun is acknowledged. */
  async stop(): Promise<void> {
    this.stopping = true;
    await this.running;
  }

  /**
   * Everything acknowledged is there through this node, once, in order, and nothing that nobody sent. `others`: texts
   * that the test has sent itself.
   */
  async verify(node: TestNode, others: readonly RegExp[] = []): Promise<void> {
    for (let i = 0; i < this.writers.length; i += 2) {
      const pair = this.writers.slice(i, i + 2);
      const acknowledged = pair.flatMap((writer) => writer.acknowledged);
      const attempted = new Set(pair.flatMap((writer) => writer.attempted));
      const texts = await this.read(node, acknowledged[0]?.conversationId ?? '', pair[0]?.caller ?? {});
      const own = texts.filter((text) => !others.some((other) => other.test(text)));
      expect(new Set(texts).size, `doubles through ${node.id}`).toBe(texts.length);
      for (const text of own) expect(attempted.has(text), text).toBe(true);
      for (const { seq, text } of acknowledged) expect([seq, texts[seq - 1]]).toEqual([seq, text]);
      for (const { name } of pair) {
        const numbers = texts.filter((text) => text.startsWith(`${name} `)).map((text) => text.split(' ')[1]);
        expect(numbers).toEqual(numbers.map((_, n) => String(n)));
      }
    }
  }

  private async read(node: TestNode, conversationId: string, caller: object): Promise<string[]> {
    const target = { case: 'conversationId' as const, value: conversationId };
    const texts: string[] = [];
    for (;;) {
      const request = { target, pageSize: page, afterSeq: BigInt(texts.length) };
      const { messages } = await node.client.messages.listMessages(request, { ...caller, timeoutMs: 10_000 });
      for (const { seq, text } of messages) {
        expect(Number(seq)).toBe(texts.length + 1);
        texts.push(text);
      }
      if (messages.length < page) return texts;
    }
  }
}
