// An attempt of a page stores a ladder for each of its people, and sends their first methods. From then on one node
// follows the stored ladders: it sends later methods, polls the providers, and cancels everything when the page ends.
import type { Time } from '../../../chat/context/types.js';
import { read, readIntactRows, readRows } from '../../../chat/store-access/read-rows.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import type { AttemptLabel, ContactKind } from '../../../model/content/urgent-timeline.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { Change, ChangeBatch } from '../../../storage/kv/store.js';
import { allOf } from '../../messaging/notifications/outbox/attempts.js';
import { verifiedIn } from './contact-rows.js';
import { keyOf, type LadderName } from './ladder-rows.js';
import { isStanding } from './ladder-rules.js';
import { Ladders } from './ladders.js';
import { pageKey, type OpenPage, type PageName, type PageSource } from './page-source.js';
import { RungSender, type OthersOf, type RungSenderDependencies } from './rung-sender.js';
import { contactTables, type LadderRecord } from './tables.js';

/** Milliseconds between two looks at a ladder on which nothing is due, and between two polls. */
const lookInterval = 10_000;

/** One attempt of a page. Repeating it sends nothing twice. */
export type ContactRound = PageName & {
  readonly label: AttemptLabel;
  /** When the attempt was due. */
  readonly time: Time;
  /** Its `waiting` are the people whom the attempt addresses. */
  readonly page: OpenPage;
  /** Whether a push or an open app has reached the person. */
  readonly isAlerted: (accountId: string) => Promise<boolean>;
  readonly onReached?: (accountId: string, kind: ContactKind) => void;
};

/** `lookTime` and `pollTime`: of the monotonic clock. */
type Watched = {
  readonly name: LadderName;
  ladder: LadderRecord;
  isChanged: boolean;
  /** The row stays while a provider can't be told to stop ringing. */
  hasEnded?: boolean;
  dueTime: Time;
  lookTime: number;
  pollTime: number;
};

type Dependencies = RungSenderDependencies & { readonly isMyTurn: () => boolean };

/** Pages people by their contact methods (G14). */
export class ContactPager {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private readonly ladders: Ladders;
  private readonly watched = new Map<string, Watched>();
  private readonly tasks = new Map<string, Promise<void>>();
  /** Undefined until the ladders are loaded. */
  private changes: Change[] | undefined;

  constructor(private readonly dependencies: Dependencies) {
    const { context, isMyTurn } = dependencies;
    const othersOf: OthersOf = (name) => this.othersOf(name);
    this.ladders = new Ladders(dependencies, new RungSender(dependencies, othersOf), othersOf);
    this.job = new SingletonJob(
      { context, isMyTurn },
      {
        name: 'contact_methods',
        interval: 500,
        cooldown: 50,
        run: async () => this.run(),
        hasPlans: () => this.watched.size > 0,
        onSkip: () => (this.changes = undefined),
        onError: () => (this.changes = undefined),
      },
    );
  }

  /** Call it while the features are created. */
  addSource(name: PageName['source'], source: PageSource): void {
    this.dependencies.rows.addSource(name, source);
  }

  start(): void {
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.changes = undefined;
    if (!batch || !this.changes) return;
    for (const change of batch.changes) if (contactTables.ladder.has(change.key)) this.changes.push(change);
    if (this.changes.length > 0) this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
    await Promise.all(this.tasks.values());
  }

  /** Resolves once each person's first methods have been tried. Throws only if the store fails. */
  async page({ source, pageId, label, time, page, isAlerted, onReached }: ContactRound): Promise<void> {
    const { store, now } = this.dependencies.context;
    const people = [...page.waiting];
    const rows = await read(
      store,
      people.map(([accountId]) => contactTables.contacts.at(accountId)),
    );
    const begun = people.map(async ([accountId, recipient], i) => {
      const row = rows[i];
      const [first] = row ? verifiedIn(row.record) : [];
      if (!first) return;
      const isHurried = first.delaySeconds > 0 && !(await isAlerted(accountId));
      const startTime = Math.min(time, now());
      const fresh = {
        source,
        pageId,
        recipient,
        startTime,
        ...label,
        isHurried,
        isCounted: false,
        rungs: [],
      };
      const name = { page: pageKey(fresh), accountId };
      await this.ladders.begin(name, page, fresh, (kind) => onReached?.(accountId, kind));
    });
    await allOf(begun);
  }

  /** Call this when pages may have ended for somebody. Otherwise that is noticed at the next look. */
  review(isMeant: (page: PageName) => boolean): void {
    for (const one of this.watched.values())
      if (isMeant(one.ladder)) {
        one.isChanged = true;
        this.job.wake();
      }
  }

  /** The people whom a contact method of this page has reached, as far as is known. */
  async reached(page: PageName): Promise<readonly string[]> {
    const rows = await readRows(this.dependencies.context.store, contactTables.ladder.range(pageKey(page)));
    return rows.flatMap(({ parts: [, accountId], record }) =>
      record.rungs.some(isStanding) ? accountId : [],
    );
  }

  private async run(): Promise<void> {
    const { context, rows } = this.dependencies;
    if (!this.changes) {
      this.changes = [];
      const stored = await readIntactRows(context.store, contactTables.ladder.range());
      this.watched.clear();
      for (const { parts, record } of stored) this.watch(parts, record);
    }
    for (const change of this.takeChanges())
      this.watch(
        contactTables.ladder.partsOf(change.key),
        change.type === 'put' ? contactTables.ladder.decode(change.value) : undefined,
      );
    const pages = new Map<string, Promise<OpenPage | undefined>>();
    const [now, elapsed] = [context.now(), context.elapsed()];
    for (const [key, one] of this.watched) {
      const { name, ladder } = one;
      if (elapsed - one.pollTime >= lookInterval)
        this.spawn(`poll ${key}`, async () => {
          one.pollTime = elapsed;
          await this.ladders.poll(name, ladder);
        });
      if (one.isChanged || one.dueTime <= now || elapsed - one.lookTime >= lookInterval)
        this.spawn(key, async () => {
          // A failure leaves the ladder due.
          Object.assign(one, { isChanged: false, dueTime: 0, lookTime: elapsed });
          const page =
            pages.get(name.page) ?? withReadBarrier(async () => rows.sourceOf(ladder).open(ladder.pageId));
          pages.set(name.page, page);
          const open = await page;
          one.hasEnded = !open?.waiting.has(name.accountId);
          one.dueTime = await this.ladders.advance(name, open);
        });
    }
  }

  private takeChanges(): readonly Change[] {
    return this.changes?.splice(0) ?? [];
  }

  private watch([page, accountId]: [string, string], ladder: LadderRecord | undefined): void {
    const name = { page, accountId };
    const known = this.watched.get(keyOf(name));
    const time = this.dependencies.context.elapsed();
    if (!ladder) this.watched.delete(keyOf(name));
    else if (known) Object.assign(known, { ladder, isChanged: true });
    else
      this.watched.set(keyOf(name), {
        name,
        ladder,
        isChanged: true,
        dueTime: 0,
        lookTime: time,
        pollTime: time,
      });
  }

  /** Does nothing while the task is running. */
  private spawn(name: string, work: () => Promise<void>): void {
    if (this.tasks.has(name) || this.job.closed) return;
    const task = work()
      .catch(async (err: unknown) => {
        if (!this.job.closed)
          this.dependencies.context.logger.warn({ err }, 'a contact method failed; will retry');
        await this.job.sleep(2_000);
      })
      .finally(() => this.tasks.delete(name));
    this.tasks.set(name, task);
  }

  private othersOf({ page, accountId }: LadderName): readonly Watched[] {
    return [...this.watched.values()].filter(
      ({ name, ladder, hasEnded }) =>
        !hasEnded && name.accountId === accountId && name.page !== page && ladder.source === 'message',
    );
  }
}
