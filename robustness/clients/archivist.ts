import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/deadline.js';
import type { Random } from '../random.js';
import type { Caller, Login, Way } from './caller.js';

/** Average milliseconds between two calls. */
const pause = 250;
/** Number of the last messages among which the packer is at work. */
const nearEnd = 30;
/** Number of messages that stay in the store, and that are packed at a time. */
export const keptMessages = 8;
/** Milliseconds between two deletions in a race with the packer, which looks for work every second. */
const racePause = 150;

/** A message whose text occurs nowhere else. `read` reads it through a node. */
export type PlantedMessage = { readonly text: string; readonly read: (node: number) => Promise<unknown> };

/**
 * Writes one long conversation, so that its pack is written again and again. Meanwhile deletes messages that are packed or
 * about to be, and reads old pages through any node.
 */
export class Archivist {
  private readonly sent: number[] = [];
  private conversation = '';
  private count = 0;

  constructor(
    private readonly caller: Caller,
    private readonly login: Login,
    private readonly to: string,
    private readonly nodes: number,
    private readonly random: Random,
  ) {}

  /** Writes the first messages. */
  async begin(): Promise<void> {
    const way = { node: 0, deadline: 9_000 };
    while (this.sent.length < nearEnd)
      await Promise.all(Array.from({ length: 8 }, async () => this.send(way)));
  }

  /** Goes on until the signal aborts. */
  async run(signal: AbortSignal, slowdown: number): Promise<void> {
    while (!signal.aborted) {
      const way = { node: this.random.int(0, this.nodes), deadline: 1_500 };
      const action = this.random.weighted({ send: 5, remove: 2, read: 4, race: 0.5 });
      await this[action](way);
      // A round that has failed does not stop this, and its program has to end all the same.
      await sleep(this.random.int(0, 2 * pause * slowdown), undefined, { ref: false });
    }
  }

  /** Sends a message that will soon be packed, and is never deleted. */
  async plant(): Promise<PlantedMessage> {
    const { caller, login, to } = this;
    this.count += 1;
    const request = {
      to,
      text: `1000 euros for order ${this.count}.`,
      clientMessageId: `planted-${this.count}`,
    };
    const way = (node: number): Way => ({ node, deadline: 9_000 });
    let seq = 0;
    const send = async (): Promise<boolean> => {
      const { reply } = await caller.send(way(this.random.int(0, this.nodes)), login, request);
      seq = Number(reply?.message?.seq ?? 0);
      return seq > 0;
    };
    await eventually('a message is confirmed', send, 60_000, pause);
    return {
      text: request.text,
      read: async (node) =>
        caller.listMessages(way(node), login, { to, size: 1, after: seq - 1 }, caller.firstPage()),
    };
  }

  private async send(way: Way): Promise<void> {
    this.count += 1;
    const clientMessageId = `archived-${this.count}`;
    const { reply } = await this.caller.send(way, this.login, {
      to: this.to,
      text: clientMessageId,
      clientMessageId,
    });
    if (!reply?.message) return;
    this.conversation = reply.message.conversationId;
    this.sent.push(Number(reply.message.seq));
  }

  private async remove(way: Way): Promise<void> {
    await this.caller.deleteMessages(way, this.login, this.conversation, [this.pick()], true);
  }

  /** Makes messages old enough to be packed, and deletes one after the other while that happens. */
  private async race(way: Way): Promise<void> {
    await Promise.all(Array.from({ length: keptMessages }, async () => this.send(way)));
    const due = Math.floor(Math.max(...this.sent) / keptMessages - 1) * keptMessages;
    const seqs = this.sent.filter((seq) => seq <= due && seq > due - keptMessages);
    await Promise.all(
      seqs.map(async (seq, i) => {
        await sleep(i * racePause, undefined, { ref: false });
        await this.caller.deleteMessages(way, this.login, this.conversation, [seq], true);
      }),
    );
  }

  private async read(way: Way): Promise<void> {
    const request = { to: this.to, size: 20, after: Math.max(0, this.pick() - 10) };
    await this.caller.listMessages(way, this.login, request, this.caller.firstPage());
  }

  private pick(): number {
    return this.random.pick(this.random.chance(0.5) ? this.sent : this.sent.slice(-nearEnd));
  }
}
