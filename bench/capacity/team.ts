import type { BlobStore } from '../../src/storage/blobs/blob-store.js';
import type { Store } from '../../src/storage/kv/store.js';
import { Filler, patiently } from '../testbed/fill.js';
import { numbers } from '../testbed/texts.js';
import { turn } from '../testbed/turn.js';
import { allAtOnce, type Pace } from './pace.js';
import { mix, TeamConversation, type Tally } from './team-conversation.js';
import { picturesByName } from './team-files.js';

const day = 86_400_000;
/** Old messages are packed in such steps. With whole steps, each period leaves the same number of messages unpacked. */
const step = 256;
const bursts = 40;

/** A conversation, with the steps that it grows by in each period. Two members: a direct one. */
export type Shape = { readonly members: number; readonly steps: number };

/** People who write into the same conversations, period after period, by a clock of their own. */
export class Team {
  readonly tally: Tally = {
    replies: 0,
    'threads read': 0,
    'messages with reactions': 0,
    reactions: 0,
    mentions: 0,
    files: 0,
    edits: 0,
    deletions: 0,
  };
  private readonly clock = { now: Date.now() };
  private readonly filler: Filler;
  private readonly conversations: TeamConversation[] = [];
  private periods = 0;

  constructor(
    store: Store,
    contents: BlobStore,
    private readonly shapes: readonly Shape[],
    private readonly pace: Pace = allAtOnce,
  ) {
    const files = {
      contents,
      pictures: picturesByName,
      limits: { file: 2 ** 30, person: 2 ** 40 },
      reconciler: { first: day },
    };
    // The default rules decide what is packed. Only the moment is chosen here.
    const packs = { interval: day, poll: day };
    this.filler = new Filler(store, { files, packs }, undefined, () => this.clock.now);
  }

  get messages(): number {
    return this.conversations.reduce((sum, { length }) => sum + length, 0);
  }

  async start(): Promise<void> {
    const { filler, shapes, clock, tally } = this;
    const { chat } = filler;
    await filler.start();
    const names = Array.from(
      { length: Math.max(...shapes.map(({ members }) => members)) },
      (_, i) => `person${i}`,
    );
    await filler.createAccounts(names);
    const people = (await filler.loginAll(names)).map(({ caller }, i) => ({
      ...caller,
      username: turn(names, i),
    }));
    const stepsOf = (some: readonly Shape[]): number => some.reduce((sum, { steps }) => sum + steps, 0);
    // Direct conversations have no threads, so groups make up for them.
    const replyShare = (mix.replies * stepsOf(shapes)) / stepsOf(shapes.filter(({ members }) => members > 2));
    for (const [i, shape] of shapes.entries()) {
      const members = Array.from({ length: shape.members }, (_, at) => turn(people, 7 * i + at));
      const [first, others] = [turn(members, 0), members.slice(1).map(({ username }) => username)];
      const hello = {
        target: { username: turn(others, 0) },
        text: 'hello',
        clientMessageId: 'first',
        knownSeq: 0,
      };
      const isGroup = shape.members > 2;
      const id = isGroup
        ? await filler.createGroup(first, others)
        : (await chat.messages.send(first, hello)).conversationId;
      const context = { chat, clock, tally, pace: this.pace, random: numbers(i + 1) };
      this.conversations.push(new TeamConversation(context, id, members, isGroup ? replyShare : 0));
    }
  }

  async writePeriod(): Promise<void> {
    for (let burst = 1; burst <= bursts; burst += 1) {
      await Promise.all(
        this.conversations.map(async (conversation, i) => {
          const length = Math.round(turn(this.shapes, i).steps * step * (this.periods + burst / bursts));
          await conversation.burst(length - conversation.length);
        }),
      );
    }
    this.periods += 1;
  }

  /** Lets all messages grow old, and runs the jobs of a node. The second round deletes the replaced files. */
  async pack(): Promise<void> {
    const { packer, rowMerger } = this.filler.chat;
    this.clock.now += 8 * day;
    await Promise.all([patiently(async () => packer.survey()), patiently(async () => rowMerger.round())]);
    this.clock.now += day;
    await patiently(async () => packer.survey());
  }

  /** Throws unless a sample of the messages reads as it was written. Returns its size. */
  async check(): Promise<number> {
    let checked = 0;
    for (const conversation of this.conversations) checked += await conversation.check(50);
    return checked;
  }

  /** Closes the store too. */
  async close(): Promise<void> {
    await this.filler.close();
  }
}
