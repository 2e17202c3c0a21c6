import {
  ConversationService,
  type Conversation,
  type Message,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { PersonalService } from '../../src/api/holdfast/v1/personal_pb.js';
import { ThreadService } from '../../src/api/holdfast/v1/thread_pb.js';
import { targetOf, type Person } from '../stage/person.js';
import type { Scenario, Stage } from '../stage/stage.js';
import { CountOracle, type Counts } from './count-oracle.js';
import { repeat, swarm } from './swarm.js';

/** G12. People read their unread counts while the last few messages change in every way. */
export const counts: Scenario = {
  name: 'counts',
  weight: 12,
  async play(stage) {
    const { random, cluster } = stage;
    const { data } = cluster.environment;
    await stage.start();
    const kind = random.pick(['direct', 'group'] as const);
    const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
    const first = await ann.say(kind === 'direct' ? ben : await stage.channel(ann, ben), 'first');
    const { conversationId } = first;
    const roots = [first, await ann.say(conversationId, 'second')].map(({ seq }) => seq);
    const next = swarm(
      random,
      actionsOf(stage, conversationId, roots),
      random.pick(['send', 'reply', 'reply']),
      kind === 'direct' ? 'hide' : 'move',
    );
    const oracle = new CountOracle(cluster, kind);
    const look = async (who: Person): Promise<void> => {
      const from = data.revision;
      const { response } = await who.once(ConversationService.method.getConversation, {
        target: targetOf(conversationId),
      });
      if (!response?.conversation) return;
      const [seen, to] = [countsOf(response.conversation), data.revision];
      for (const wrong of await oracle.wrongOf(who, seen, from, to))
        stage.report(
          `G12: the ${kind} count ${wrong}`,
          `${who.username} got ${JSON.stringify(seen)} during r${from} to r${to}`,
        );
    };
    const pause = random.pick([10, 40]);
    const devices = [ann, ann, ben, ben].map((who) => who.through(random.int(0, 5)));
    await stage.withFaults(async () =>
      Promise.all(
        devices.flatMap((who) => [
          repeat(stage, 15, pause, async () => next()(who)),
          repeat(stage, 25, pause / 3, async () => look(who)),
        ]),
      ),
    );
    for (const { index } of cluster.nodes) for (const who of [ann, ben]) await look(who.through(index));
  },
};

function actionsOf(
  { random }: Stage,
  conversationId: string,
  roots: readonly bigint[],
): Record<string, (who: Person) => Promise<unknown>> {
  const { deleteMessages, editMessage, sendMessage } = MessageService.method;
  const { markThreadRead, followThread, moveMessage } = ThreadService.method;
  const sent: Message[] = [];
  const recent = (who?: Person): bigint =>
    sent.filter(({ sender }) => sender === (who?.username ?? sender)).at(-random.int(1, 3))?.seq ?? 0n;
  const text = (): string => random.pick(['hello', 'hello @ann @ben']);
  const send = async (who: Person, threadSeq: bigint): Promise<void> => {
    const { response } = await who.attempt(sendMessage, {
      target: targetOf(conversationId),
      text: text(),
      clientMessageId: crypto.randomUUID(),
      threadSeq,
    });
    if (response?.message) sent.push(response.message);
  };
  return {
    send: async (who) => send(who, 0n),
    reply: async (who) => send(who, random.pick(roots)),
    delete: async (who) =>
      who.once(deleteMessages, { conversationId, seqs: [recent(who)], forEveryone: true }),
    hide: async (who) => who.once(deleteMessages, { conversationId, seqs: [recent()] }),
    edit: async (who) =>
      who.once(editMessage, {
        conversationId,
        seq: recent(who),
        text: text(),
        clientEditId: crypto.randomUUID(),
      }),
    move: async (who) =>
      who.once(moveMessage, { conversationId, seq: recent(who), threadSeq: random.pick(roots) }),
    read: async (who) =>
      who.once(ConversationService.method.markRead, {
        conversationId,
        seq: recent(),
        threads: true,
        directThreads: true,
      }),
    markUnread: async (who) =>
      who.once(PersonalService.method.markUnread, { conversationId, fromSeq: recent() }),
    readThread: async (who) =>
      who.once(markThreadRead, { conversationId, threadSeq: random.pick(roots), seq: recent() }),
    follow: async (who) =>
      who.once(followThread, { conversationId, threadSeq: random.pick(roots), leave: random.chance(0.5) }),
  };
}

function countsOf({ unreadCount, mentionCount: mentions, threadCounts }: Conversation): Counts {
  const unread = Number(unreadCount);
  const { unreadCount: main = unread, mentionCount: mainMentions = mentions, news } = threadCounts ?? {};
  return {
    unread,
    mentions,
    main,
    mainMentions,
    threads: news?.threadCount ?? 0,
    threadMentions: news?.mentionCount ?? 0,
  };
}
