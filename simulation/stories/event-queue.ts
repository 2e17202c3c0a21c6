// Socket Mode needs real sockets, so this story uses the queue behind it.
import { withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import type { SimulatedNode } from '../cluster/simulated-node.js';
import type { Scenario } from '../stage/stage.js';
import { world } from '../world/world.js';

export const eventQueueStory: Scenario = {
  name: 'bot-event-queue',
  async play(stage) {
    await stage.start();
    const ann = await stage.person('ann');
    const conversationId = await stage.channel(ann);
    const { token } = await stage.bot(ann, conversationId, 'builds');
    /** By the event's ID, which a repetition keeps. */
    const received = new Map<string, bigint>();
    const receive = async ({ chat }: SimulatedNode): Promise<void> => {
      const queue = chat.botEvents.queue(await chat.sessions.authenticate(token));
      await queue.start();
      for (let events = await queue.take(); events; events = await queue.take()) {
        for (const { id, seq } of events) received.set(id, BigInt(seq));
        await queue.confirm(events);
      }
    };
    const connectToEach = async (): Promise<bigint[]> => {
      for (const node of stage.cluster.nodes) {
        // An error closes the connection, and the bot opens another one.
        world.after(0, () => void withReadBarrier(async () => receive(node)).catch(() => undefined), node);
        await stage.wait(300);
      }
      return [...received.values()].sort((a, b) => Number(a - b));
    };
    await connectToEach();
    const sent: bigint[] = [];
    await stage.withFaults(async () => {
      for (const text of ['first', 'second']) {
        sent.push((await ann.say(conversationId, text)).seq);
        await connectToEach();
      }
    });
    await stage.eventually('each message is one event', connectToEach, sent);
  },
};
