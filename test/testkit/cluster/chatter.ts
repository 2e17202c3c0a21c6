import { expect } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { join as joinAs, login, refusalText, type ApiClient } from '../client/api-client.js';
import { repeated } from '../client/repeated.js';

/** ann, who writes to ben without pause until she is stopped. */
export class Chatter {
  acknowledged = 0;
  private stopped = false;
  private running = Promise.resolve();
  private constructor(
    private readonly client: ApiClient,
    private readonly caller: Awaited<ReturnType<typeof joinAs>>,
    /** The refusals after which she tries again. She writes faster than a session may in the long run. */
    private readonly passing = /(SENDS|CALLS)_TOO_MANY/,
  ) {}

  /** Resolves once she writes. */
  static async start(client: ApiClient): Promise<Chatter> {
    const chatter = new Chatter(client, await joinAs(client, 'ann'));
    await joinAs(client, 'ben');
    await chatter.goOn();
    return chatter;
  }

  /** Through a node of a cluster, which has her account and session, and may elect a leader at any time. */
  through(client: ApiClient): Chatter {
    const chatter = new Chatter(client, this.caller, /(SENDS|CALLS)_TOO_MANY|^Unavailable/);
    chatter.acknowledged = this.acknowledged;
    return chatter;
  }

  async goOn(): Promise<void> {
    const before = this.acknowledged;
    this.stopped = false;
    this.running = this.run();
    await eventually('ann writes', () => this.acknowledged >= before + 20);
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.running;
  }

  /**
   * Makes copies of the data until she has written while one was made: the server may not get a turn during a short one.
   * `copy` returns the number of messages in it. Each has all that was acknowledged before, and nothing that was sent after.
   */
  async copiedMeanwhile(copy: () => Promise<number>): Promise<number> {
    let messages = 0;
    await eventually('ann writes while a copy is made', async () => {
      const before = this.acknowledged;
      messages = await copy();
      const after = this.acknowledged;
      expect(messages).toBeGreaterThanOrEqual(before);
      expect(messages).toBeLessThanOrEqual(after + 1);
      return after > before;
    });
    return messages;
  }

  async send(number: number) {
    const clientMessageId = String(number);
    const request = { target: { case: 'username' as const, value: 'ben' }, text: `text ${number}` };
    const answer = await this.client.messages.sendMessage({ ...request, clientMessageId }, this.caller);
    return answer.message;
  }

  private async run(): Promise<void> {
    const isPassing = (error: unknown) => this.passing.test(refusalText(error));
    while (!this.stopped) {
      await repeated('ann may write', () => this.send(this.acknowledged + 1), isPassing);
      this.acknowledged += 1;
    }
  }
}

/** What ann has sent, as ben reads it. */
export async function textsOf(client: ApiClient): Promise<string[]> {
  const ben = await login(client, 'ben');
  const from = { case: 'username' as const, value: 'ann' };
  const texts: string[] = [];
  for (;;) {
    const request = { target: from, afterSeq: BigInt(texts.length), pageSize: 200 };
    const { messages } = await client.messages.listMessages(request, ben);
    if (messages.length === 0) return texts;
    texts.push(...messages.map(({ text }) => text));
  }
}
