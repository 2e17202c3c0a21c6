import type { GroupCaller } from '../clients/group-caller.js';
import type { Login } from '../clients/caller.js';
import type { Recorder } from '../clients/recorder.js';
import { commonWord, type RareText } from '../clients/rare-texts.js';
import { TextFinder } from '../clients/text-finder.js';
import { TextWriter } from '../clients/text-writer.js';
import type { Random } from '../random.js';
import { untilOk } from './people.js';

const allTexts: RareText = { text: '', queries: [commonWord] };

/** Average milliseconds between two searches. */
const pause = 150;
/** Number of texts that are searched for at the end. */
const latest = 30;
/** Milliseconds for a node to have its whole index again after the faults. */
const patience = 60_000;

/** Somebody writes, edits and deletes messages, and searches for them through every node, as does a member of a group. */
export class Searching {
  private readonly stop = new AbortController();
  private running: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly writer: TextWriter,
    private readonly logins: readonly Login[],
    private readonly recorder: Recorder,
    private readonly random: Random,
  ) {}

  /** `logins`: of the writer and of the reader, by username. */
  static async start(
    recorder: Recorder,
    groups: GroupCaller,
    logins: ReadonlyMap<string, Login>,
    random: Random,
  ): Promise<Searching> {
    const [[username, login] = [], [reader] = []] = logins;
    if (username === undefined || !login || reader === undefined) throw new Error('nobody can search');
    const { conversation } = await untilOk(async (way) => groups.create(way, login, 'searched', []));
    const group = conversation?.id ?? '';
    const writer = new TextWriter({ recorder, random, username, login, group, reader });
    const searching = new Searching(writer, [...logins.values()], recorder, random.fork('searches'));
    searching.running = Promise.all([searching.write(), searching.search()]);
    // `end` reports these errors.
    searching.running.catch(() => undefined);
    return searching;
  }

  /** Completes what is being done. */
  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /**
   * Searches for all texts through each node, until none can be missing, and then for the latest ones by their own words.
   * Returns the nodes on which some can still be missing.
   */
  async findEverything(): Promise<string[]> {
    const finder = new TextFinder('run', this.recorder);
    const left: string[] = [];
    for (let node = 0; node < this.recorder.nodeCount; node += 1) {
      for (const login of this.logins) {
        const end = performance.now() + patience;
        const isWhole = async () => {
          const found = await finder.find(login, node, { text: '', query: commonWord });
          return found && !found.cut && found.missingBefore === 0;
        };
        while (!(await isWhole())) {
          if (performance.now() > end) {
            left.push(`node${node + 1}`);
            break;
          }
          await sleep(250);
        }
      }
    }
    for (const text of this.writer.texts.slice(-latest)) await this.find(finder, text);
    return left;
  }

  /** Searches for what each change concerns, at once and through any node. */
  private async write(): Promise<void> {
    const finders = ['searcher1', 'searcher2'].map((name) => new TextFinder(name, this.recorder));
    while (!this.stop.signal.aborted) {
      const changed = await this.writer.act();
      await Promise.all(finders.map(async (finder, i) => this.find(finder, changed[i] ?? allTexts)));
      await sleep(pause * this.recorder.slowdown * this.random.next());
    }
  }

  /** Searches for any text while others are being written. */
  private async search(): Promise<void> {
    const finder = new TextFinder('searcher3', this.recorder);
    while (!this.stop.signal.aborted) {
      const { texts } = this.writer;
      const isRare = texts.length > 0 && this.random.chance(0.9);
      await this.find(finder, isRare ? this.random.pick(texts) : allTexts);
      await sleep(2 * pause * this.recorder.slowdown * this.random.next());
    }
  }

  private async find(finder: TextFinder, { text, queries }: RareText): Promise<void> {
    const { random, recorder } = this;
    const sought = { text, query: random.pick(queries) };
    await finder.find(random.pick(this.logins), random.int(0, recorder.nodeCount), sought);
  }
}

async function sleep(milliseconds: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
}
