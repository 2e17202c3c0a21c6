import { setTimeout as sleep } from 'node:timers/promises';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import type { Login } from '../clients/caller.js';
import { endOf, type Recorder } from '../clients/recorder.js';
import { ThreadPerson } from '../clients/thread-person.js';
import type { Random } from '../random.js';
import { untilOk } from './people.js';

/** Average milliseconds between two steps of a person. */
const pause = 400;
/** Number of latest threads in which people mostly talk, and that are looked at through every node at the end. */
const open = 5;

/** One person begins threads in a group, and the others answer in them at the same time, through any node. */
export class Threading {
  private readonly stop = new AbortController();
  private running: Promise<unknown> = Promise.resolve();
  private readonly roots: number[] = [];

  private constructor(
    private readonly people: readonly ThreadPerson[],
    private readonly nodes: number,
    private readonly slowdown: number,
  ) {}

  /** `logins`: by username. The first begins the threads. */
  static async start(
    recorder: Recorder,
    logins: ReadonlyMap<string, Login>,
    random: Random,
  ): Promise<Threading> {
    const [first] = logins.values();
    const request = { title: 'threads', usernames: [...logins.keys()], clientGroupId: 'threads' };
    const { conversation } = await untilOk(async ({ node, deadline }) =>
      recorder
        .connection(node)
        .call(ConversationService.method.createGroup, request, { token: first?.token ?? '', deadline })
        .then((reply) => ({ outcome: 'ok', reason: '', reply }), endOf),
    );
    const people = [...logins].map(
      ([username, login]) =>
        new ThreadPerson(recorder, random.fork(username), conversation?.id ?? '', { username, login }),
    );
    const threading = new Threading(people, recorder.nodeCount, recorder.slowdown);
    threading.roots.push((await people[0]?.begin()) ?? 0);
    threading.running = Promise.all(
      people.map(async (one, i) => threading.act(one, i === 0, random.fork(`${i}`))),
    );
    // `end` reports these errors.
    threading.running.catch(() => undefined);
    return threading;
  }

  /** Completes what is being done. */
  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /** Everybody looks through every node, then reads every thread. Returns what has gone wrong. */
  async readEverything(): Promise<string[]> {
    const ends = this.people.map(async (person) => {
      for (let node = 0; node < this.nodes; node += 1) {
        await person.lookAtNews(node);
        for (const root of this.roots.slice(-open)) await person.lookAtThread(root, node);
      }
      for (const [i, root] of this.roots.entries()) {
        const last = await patiently(async () => person.lookAtThread(root, i % this.nodes));
        if (last) await person.read(root, last);
      }
      const left = await patiently(async () => person.lookAtNews(0));
      return left === 0 ? [] : [`${person.member.username} has read every thread, and ${left} have news`];
    });
    return (await Promise.all(ends)).flat();
  }

  private async act(person: ThreadPerson, begins: boolean, random: Random): Promise<void> {
    const weights = begins
      ? { begin: 2, leave: 1, read: 3, answer: 0, stray: 0, delete: 0 }
      : { begin: 0, leave: 0, read: 3, answer: 8, stray: 2, delete: 2 };
    const others = this.people.slice(1).filter((one) => one !== person);
    const own: number[] = [];
    while (!this.stop.signal.aborted) {
      // Older threads are packed.
      const root = random.pick(random.chance(0.2) ? this.roots : this.roots.slice(-open));
      const kind = random.weighted(weights);
      if (kind === 'begin') this.roots.push(await person.begin());
      if (kind === 'leave') await person.leave(root);
      if (kind === 'answer' || kind === 'stray') {
        const called = random.chance(0.2) ? random.pick(others).member : undefined;
        const seq = await person.answer(kind === 'answer' ? root : 0, called);
        if (kind === 'stray') await person.move(seq, root);
        own.push(seq);
      }
      if (kind === 'delete') {
        const depth = random.chance(0.2) ? own.length : 3;
        for (const seq of own.splice(-random.int(1, depth + 1), 1)) await person.delete(seq);
      }
      const last = await person.lookAtThread(root, random.int(0, this.nodes));
      if (kind === 'read' && last) await person.read(root, last);
      if (kind === 'read' || random.chance(0.3)) await person.lookAtNews(random.int(0, this.nodes));
      await sleep(2 * pause * this.slowdown * random.next());
    }
  }
}

/** For calls after the faults. Undefined if all attempts fail. */
async function patiently(look: () => Promise<number | undefined>): Promise<number | undefined> {
  for (let left = 20; ; left -= 1) {
    const found = await look();
    if (found !== undefined || left === 0) return found;
    await sleep(250);
  }
}
