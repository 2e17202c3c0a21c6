// Needs no model: the product's own lists, read from frozen revisions, say what was unread during a request.
import { ChatHost } from '../../src/chat/chat-host.js';
import type { CoreChat } from '../../src/chat/chat.js';
import type { Message } from '../../src/chat/context/types.js';
import { allTables } from '../../src/features/features.js';
import type { SimulatedCluster } from '../cluster/simulated-cluster.js';
import type { Person } from '../stage/person.js';

export const countNames = [
  'unread',
  'mentions',
  'main',
  'mainMentions',
  'threads',
  'threadMentions',
] as const;
export type Counts<T = number> = Readonly<Record<(typeof countNames)[number], T>>;

/** For a store with one conversation. */
export class CountOracle {
  private readonly cores = new Map<number, CoreChat>();
  private readonly known = new Map<string, Promise<Counts<readonly Message[]>>>();

  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly kind: 'direct' | 'group',
  ) {}

  /** The counts that no revisions from `from` to `to` explain. Each message may be judged at a moment of its own. */
  async wrongOf(who: Person, counts: Counts, from: number, to: number): Promise<string[]> {
    const moments: Counts<readonly Message[]>[] = [];
    let wrong: string[] = [];
    for (let revision = from; revision <= to && (revision === from || wrong.length > 0); revision += 1) {
      const key = `${who.username} ${revision}`;
      const reading = this.known.get(key) ?? this.read(who, revision);
      this.known.set(key, reading);
      moments.push(await reading);
      wrong = countNames.flatMap((name) => {
        const lists = moments.map((moment) => moment[name]);
        const size = (some: readonly Message[]): number =>
          new Set(some.map((one) => (name === 'threads' ? one.threadSeq : one.seq))).size;
        const least = Math.min(
          ...lists.map((list) =>
            size(list.filter(({ seq }) => lists.every((other) => other.some((one) => one.seq === seq)))),
          ),
        );
        if (counts[name] < least) return `"${name}" is too low`;
        return counts[name] > size(lists.flat()) ? `"${name}" is too high` : [];
      });
    }
    return wrong;
  }

  private async read({ token, username }: Person, revision: number): Promise<Counts<readonly Message[]>> {
    const { cluster, kind } = this;
    const context = { ...cluster.node(0).context, store: cluster.environment.data.frozen(revision) };
    const chat = this.cores.get(revision) ?? new ChatHost(context, { allTables, cacheScale: 0.001 }).chat;
    this.cores.set(revision, chat);
    const caller = await chat.sessions.authenticate(token);
    const list = async (threads: boolean): Promise<readonly Message[]> =>
      (
        await chat.messages.listUnread(caller, {
          pageSize: 200,
          pageToken: '',
          kinds: [kind],
          threads,
          directThreads: threads,
        })
      ).items;
    const isAside = ({ threadSeq, alsoToGroup }: Message): boolean => Boolean(threadSeq) && !alsoToGroup;
    const naming = (some: readonly Message[]): Message[] =>
      some.filter(({ text }) => kind === 'group' && text.includes(`@${username}`));
    const unread = await list(false);
    const [main, threads] = [unread.filter((one) => !isAside(one)), (await list(true)).filter(isAside)];
    return {
      unread,
      main,
      threads,
      mentions: naming(unread),
      mainMentions: naming(main),
      threadMentions: naming(threads),
    };
  }
}
