// Random requests to a store with packs, compared with a plain one. Packers run, overtake each other and crash between
// the steps of requests, and requests run between the steps of packers.
import { pack } from 'msgpackr';
import { expect, it } from 'vitest';
import { Random } from '../../robustness/random.js';
import { sideKindOf, sideKinds } from '../../src/chat/packs/side-keys.js';
import { latestFirst } from '../../src/chat/tables/latest-first.js';
import { encodeKey, keyAfter, rangeOf, type KeyPart } from '../../src/storage/kv/key-codec.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Entry, Key, KeyRange, ReadRequest, Store, Write } from '../../src/storage/kv/store.js';
import { bareGroup, groupId, put, sideRowsInStore, times } from '../testkit/domain/side-rows.js';
import { howOften } from '../testkit/runner/how-often.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { outOfDate } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const anchors = [1, 2, 5, 9, 14, 2_048, 2_049, 2_060];
const [messages, steps] = [2_060, 150];
const fates = { done: 120, killedBefore: 1, killedAfter: 2 };

function partsOf(random: Random, kind: string, anchor: number): KeyPart[] {
  const [number, name] = [random.int(0, 2), random.pick(['ann', 'anna'])];
  const shapes: Record<string, KeyPart[]> = {
    f: [anchor, number],
    tw: [anchor, number],
    r: [anchor, '👍', number, name],
    o: [name, anchor, '👍'],
    x: [number, anchor],
    tf: [number, anchor],
    tr: [number + 1, anchor],
    b: [name, anchor],
    a: [latestFirst(anchor)],
    ta: [latestFirst(anchor)],
  };
  return ['c', groupId, kind, ...(shapes[kind] ?? [anchor])];
}

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');
const show = (rows: readonly Entry[]) =>
  rows.map(({ key, value, revision }) => `${hex(key.subarray(28))} ${hex(value)} ${revision}`);

function isIn(key: Key, request: ReadRequest): boolean {
  if ('key' in request) return Buffer.compare(key, request.key) === 0;
  return Buffer.compare(key, request.start) >= 0 && Buffer.compare(key, request.end) < 0;
}

/** A plain store that remembers all of its states. */
class Model {
  readonly states: { revision: number; rows: Entry[]; writes: readonly Write[] }[] = [
    { revision: 0, rows: [], writes: [] },
  ];

  apply(revision: number, writes: readonly Write[]): void {
    let rows = this.states.at(-1)?.rows ?? [];
    for (const write of writes) {
      rows = rows.filter(({ key }) => !isIn(key, write));
      if (write.type === 'put') rows.push({ ...write, revision });
    }
    this.states.push({ revision, writes, rows: rows.sort((a, b) => Buffer.compare(a.key, b.key)) });
  }

  read(request: ReadRequest, at = Infinity): Entry[] {
    const rows =
      this.states.findLast(({ revision }) => revision <= at)?.rows.filter(({ key }) => isIn(key, request)) ??
      [];
    return 'key' in request ? rows : (request.reverse ? rows.reverse() : rows).slice(0, request.limit);
  }

  /** Returns the result of `act`, and the revisions of the states that there were meanwhile. */
  async during<T>(act: () => Promise<T>): Promise<[T, number[]]> {
    const first = this.states.length - 1;
    return [await act(), this.states.slice(first).map(({ revision }) => revision)];
  }
}

function interrupted(store: Store, before: () => Promise<void>): Store {
  return storeOver(store, {
    read: async (requests, options) => before().then(async () => store.read(requests, options)),
    commit: async (commit) => before().then(async () => store.commit(commit)),
  });
}

/** The feed has each put and each deletion of a single row, and nothing that the packer does. */
async function checkFeed(node: Store, model: Model): Promise<void> {
  const { revision: last } = await node.read([]);
  for await (const { revision, changes } of node.changes(0)) {
    const writes = model.states.find((state) => state.revision === revision)?.writes ?? [];
    const shown = changes.filter(({ key }) => sideKindOf(key));
    const lastTo = (key: Key) => writes.findLast((write) => isIn(key, write))?.type;
    for (const { key, type } of shown) expect(lastTo(key)?.replace('Range', '')).toBe(type);
    for (const write of writes) {
      if (write.type === 'deleteRange' || lastTo(write.key) === 'deleteRange') continue;
      const existed = [revision - 1, revision].some((at) => model.read(write, at).length > 0);
      if (existed) expect(shown.some(({ key }) => isIn(key, write))).toBe(true);
    }
    if (revision >= last) return;
  }
}

it.each(times(howOften(4, 60), (seed) => seed))(
  'packing changes no read, count, check or change (seed %i)',
  async (seed) => {
    const [random, model] = [new Random(seed), new Model()];
    const { store, visit, node } = await bareGroup(messages);
    // Few kinds at a time, so that requests meet the same rows.
    const kinds = sideKinds.filter((_, i) => i % 4 === seed % 4).map(({ name }) => name);
    const someParts = (kind = random.pick(kinds)) => partsOf(random, kind, random.pick(anchors));
    const someRange = (): KeyRange => {
      const kind = random.pick(kinds);
      if (random.chance(0.4)) return rangeOf(someParts(kind).slice(0, random.int(3, 5)));
      const bound = () =>
        random.chance(0.3) ? keyAfter(encodeKey(someParts(kind))) : encodeKey(someParts(kind));
      const [a, b] = [bound(), bound()];
      return Buffer.compare(a, b) < 0 ? { start: a, end: b } : { start: b, end: a };
    };
    const someWrite = (): Write => {
      const type = random.weighted({ put: 16, delete: 8, deleteRange: 1 });
      if (type === 'deleteRange') return { type, ...someRange() };
      const key = encodeKey(someParts());
      return type === 'put' ? put(key, pack([1, random.int(0, 999), random.pick(anchors)])) : { type, key };
    };
    const commit = async (own: Store) => {
      const checks = times(Number(random.chance(0.3)), () => {
        const key = encodeKey(someParts());
        const at = random.chance(0.7) ? Infinity : random.pick(model.states).revision;
        return { key, revision: model.read({ key }, at)[0]?.revision ?? null };
      });
      const writes = times(random.int(1, 4), someWrite);
      const holds = (at: number) =>
        checks.every((check) => (model.read(check, at)[0]?.revision ?? null) === check.revision);
      const [result, revisions] = await model.during(async () => own.commit({ checks, writes }));
      expect(result.ok).toBe(result.ok ? holds(Infinity) : revisions.every(holds));
      if (result.ok) model.apply(result.revision, writes);
    };
    const read = async (own: Store) => {
      const requests = times(random.chance(0.01) ? 512 : 4, (): ReadRequest => {
        if (random.chance(0.3)) return { key: encodeKey(someParts()) };
        return { ...someRange(), limit: random.pick([1, 2, 3, 1_000]), reverse: random.chance(0.3) };
      });
      const [{ revision, results }, [first = 0]] = await model.during(async () => own.read(requests));
      expect(revision).toBeGreaterThanOrEqual(first);
      expect(results.map(show)).toEqual(requests.map((request) => show(model.read(request, revision))));
    };
    const count = async (own: Store) => {
      const range = someRange();
      const [found, revisions] = await model.during(async () => own.count(range));
      expect(revisions.map((at) => model.read(range, at).length)).toContain(found);
    };
    const request = async (own: Store) => random.pick([commit, commit, read, read, count])(own);

    let upTo = 0;
    const calm = [node(), node(outOfDate(store))];
    const disturb = async () => {
      if (random.chance(0.3)) await request(random.pick(calm));
      if (random.chance(0.01)) await commit(random.pick(calm)).then(async () => visit(upTo));
    };
    const faultyVisit = async () => {
      const faulty = new FaultyStore(interrupted(store, disturb), () => random.weighted(fates));
      await visit(upTo, faulty).catch((error: unknown) => {
        if (!(error instanceof StoreError) || error.code !== 'CLOSED') throw error;
      });
    };
    let queue = Promise.resolve();
    const overtaken = interrupted(store, async () => {
      queue = queue.then(async () => {
        if (!random.chance(0.08)) return;
        for (let i = 0; i < 6; i += 1) await commit(random.pick(calm));
        await visit(upTo);
      });
      return queue;
    });
    const hasty = node(overtaken);
    for (let step = 0; step < steps; step += 1) {
      upTo = anchors[Math.floor((step * anchors.length) / steps)] ?? 0;
      await (random.chance(0.12) ? faultyVisit() : request(random.chance(0.5) ? hasty : node(overtaken)));
    }

    // Rows under a range tombstone wait for the second visit.
    expect([await visit(), await visit(), await sideRowsInStore(store)]).toEqual([true, true, 0]);
    const all = kinds.map((kind) => rangeOf(['c', groupId, kind]));
    expect((await node().read(all)).results.map(show)).toEqual(all.map((range) => show(model.read(range))));
    await checkFeed(node(), model);
  },
);
