import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import { manifestPath } from '../../src/data/repository/layout.js';
import { chooseSnapshot, listSnapshots, manifestNames } from '../../src/data/repository/list-snapshots.js';
import { RefusedDelete } from '../../src/data/repository/repository-error.js';
import { retained } from '../../src/data/repository/retention.js';
import { snapshotBefore } from '../../src/data/repository/series.js';
import { verifySnapshot } from '../../src/data/repository/verify-snapshot.js';
import { day } from '../../src/platform/time/durations.js';
import { MemoryTarget, newSource, objectPaths, pausable } from '../testkit/data/repository.js';

type Source = Awaited<ReturnType<typeof newSource>>;

async function expectOnly(target: MemoryTarget, name: string, foreign: string[] = []): Promise<void> {
  const expected = [manifestPath(name), ...(await objectPaths(target, name)), ...foreign];
  expect([...target.files.keys()].sort()).toEqual(expected.sort());
}

async function expectAllWhole(target: MemoryTarget): Promise<void> {
  const names = await manifestNames(target);
  expect(names).not.toEqual([]);
  for (const name of names) await verifySnapshot(target, name);
}

async function expectChoice(target: MemoryTarget, names: string[]): Promise<void> {
  for (const name of names) await expect(chooseSnapshot(target)).rejects.toThrow(`--snapshot ${name} (`);
  await expectAllWhole(target);
}

async function run(source: Source, target: MemoryTarget, daysLater = 0): Promise<string> {
  source.clock.time += daysLater * day;
  const { name } = await source.write(target);
  await source.rotate(target);
  return name;
}

/** Pauses a backup with its rotation at each step in turn. `finish` lets it go on. */
async function atEachStep(
  meanwhile: (source: Source, target: MemoryTarget, finish: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const [source, before] = [await newSource(), new MemoryTarget()];
  await source.addFile();
  await source.write(before);
  await source.addMessages('first', 1, 1);
  for (let stop = 1; ; stop += 1) {
    const target = new MemoryTarget(new Map(before.files));
    const { view, paused, resume } = pausable(target, (step) => step === stop);
    const done = source.write(view).then(
      () => source.rotate(view),
      (error: unknown) => expect(error).toMatchObject({ code: 'SUPERSEDED' }),
    );
    if (await Promise.race([done.then(() => true), paused])) {
      expect(stop).toBeGreaterThan(20);
      return;
    }
    await meanwhile(source, target, async () => {
      resume();
      await done;
    });
  }
}

it('keeps the newest snapshot of the last days, weeks and months that have one', () => {
  const times = ['03-04T12', '03-04T01', '03-02T01', '03-01T23', '02-27T01', '02-20T01', '01-05T01'];
  const all = times.map((text) => ({ text, time: Date.parse(`2026-${text}:00Z`) }));
  const kept = [{}, { last: 2 }, { daily: 2 }, { weekly: 2 }, { monthly: 2 }].map((retention) =>
    [...retained(all, retention)].map(({ text }) => times.indexOf(text)),
  );
  expect(kept.map(String)).toEqual(['0', '0,1', '0,2', '0,3', '0,4']);
});

it('frees a deleted file with its last snapshot, and leaves foreign files', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  const file = await source.addFile(50_000);
  const first = await run(source, target);
  const [path = ''] = await objectPaths(target, first, 'content');
  const foreign = ['notes', 'objects/mine.age', 'snapshots/mine.jsonl', 'runs/mine', `${path}.copy`];
  for (const name of [...foreign, `${path}.part`, `${manifestPath(first)}.part`])
    await target.put(name, Buffer.from('x'));
  await file.delete();
  // A clock that goes back does not make the new snapshot the old one.
  source.clock.time -= day;
  const { name } = await source.write(target);
  await source.rotate(target, { last: 2 });
  await verifySnapshot(target, first);
  expect((await source.rotate(target)).freedBytes).toBeGreaterThan(50_000);
  await expectOnly(target, name, foreign);
});

it('an incomplete snapshot does not displace the last good one', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  const good = await run(source, target);
  for (const path of await objectPaths(target, (await source.write(target)).name, 'root'))
    target.files.delete(path);
  await source.rotate(target);
  await verifySnapshot(target, good);
});

it('a run that is killed at any step is repeated, and leaves nothing', async () => {
  await atEachStep(async (source, target) => {
    await expectAllWhole(target);
    await expectOnly(target, await run(source, target));
  });
});

it('a run that pauses at any step harms no other run', async () => {
  await atEachStep(async (source, target, finish) => {
    await run(source, target);
    await finish();
    await expectAllWhole(target);
  });
});

it.each([0, 4])('a run that pauses at any step for %i days is safe beside rotations', async (days) => {
  await atEachStep(async (source, target, finish) => {
    source.clock.time += days * day;
    await source.rotate(target);
    await source.rotate(target);
    await finish();
    await expectAllWhole(target);
  });
});

it('leftovers that fill the target are freed after one failed run', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  await source.addFile(50_000);
  target.capacity = 80_000;
  const killed = pausable(target, (_, operation) => operation.startsWith('put snapshots/'));
  await Promise.race([source.write(killed.view), killed.paused]);
  await expect(source.write(target)).rejects.toThrow('full');
  await source.rotate(target);
  await expectOnly(target, await run(source, target));
});

it('an empty service never shadows or removes the backups', async () => {
  const [real, other, target] = [await newSource(), await newSource({ messages: 0 }), new MemoryTarget()];
  const good = await run(real, target);
  let last = '';
  for (let i = 0; i < 4; i += 1) last = await run(other, target, 100);
  const { snapshot, warning } = await chooseSnapshot(target);
  expect(snapshot.name).toBe(good);
  expect(warning).toContain(`--snapshot ${last}`);
  await expectAllWhole(target);
});

it('a new service that outgrows the old one does not replace it', async () => {
  const [real, other, target] = [await newSource(), await newSource({ messages: 1 }), new MemoryTarget()];
  const good = await run(real, target);
  for (let i = 0; i < 4; i += 1) {
    await expectChoice(target, [good, await run(other, target, 100)]);
    await other.addMessages(`talk${i}`, 1, 5);
  }
});

it.each(['original', 'restored'] as const)(
  'of two services side by side, the %s one never wins by lasting',
  async (lasting) => {
    const services = { original: await newSource(), restored: await newSource({ generation: 5 }) };
    const target = new MemoryTarget();
    await run(services.original, target);
    const names = {
      restored: await run(services.restored, target, 1),
      original: await run(services.original, target, 2),
    };
    for (let i = 0; i < 4; i += 1) {
      await expectChoice(target, Object.values(names));
      names[lasting] = await run(services[lasting], target, 20);
    }
    expect((await services[lasting].rotate(target)).abandonedSeries).toHaveLength(1);
    const { snapshot } = await chooseSnapshot(target, names[lasting]);
    expect(snapshotBefore((await listSnapshots(target)).snapshots, snapshot)).toBeUndefined();
  },
);

it('a restore of the last snapshot takes over at once, and frees the old backups after the retention', async () => {
  const [old, target] = [await newSource({ messages: 9 }), new MemoryTarget()];
  await run(old, target);
  const rebuilt = await newSource({ generation: 5, keptUntil: old.clock.time });
  for (let i = 0; i < 3; i += 1)
    expect(await run(rebuilt, target, 1)).toBe((await chooseSnapshot(target)).snapshot.name);
  rebuilt.clock.time += 40 * day;
  await rebuilt.write(target);
  expect((await rebuilt.rotate(target, { last: 2, monthly: 2 })).removedSnapshots).toEqual([]);
  await expectOnly(target, await run(rebuilt, target));
});

it('a restore of older data does not shadow the newer', async () => {
  const [real, copy, target] = [
    await newSource({ messages: 4 }),
    await newSource({ generation: 5 }),
    new MemoryTarget(),
  ];
  await expectChoice(target, [await run(real, target), await run(copy, target, 1)]);
});

it('an older copy of the data folder neither shadows nor removes the last state', async () => {
  const [real, copy, target] = [await newSource(), await newSource(), new MemoryTarget()];
  const { results } = await real.store.read([{ key: tables.incarnation.key() }]);
  await copy.put(results.flat().map(({ key, value }) => ({ key, value })));
  for (const id of ['a', 'b', 'c']) await real.addMessages(id, 1, 1);
  const names = [await run(real, target), (await copy.write(target)).name];
  await real.rotate(target);
  await expectChoice(target, names);
});

it('the last copy of a lost file outlasts a change of the recipients', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  const file = await source.addFile();
  const whole = await run(source, target);
  await source.contents.remove([file.chunk.name]);
  const recipients = [await identityToRecipient(await generateX25519Identity())];
  await source.write(target, { recipients });
  await source.rotate(target);
  await verifySnapshot(target, whole);
  await file.delete();
  const { name } = await source.write(target, { recipients });
  await source.rotate(target);
  await expectOnly(target, name);
});

it('a service that is rebuilt from an old backup keeps that backup', async () => {
  const [old, rebuilt, target] = [await newSource(), await newSource({ generation: 5 }), new MemoryTarget()];
  const name = await run(old, target);
  for (const days of [400, 1, 1, 1]) await run(rebuilt, target, days);
  await verifySnapshot(target, name);
});

it('a converted service takes over at once, also after some deletions', async () => {
  const [single, cluster] = [await newSource({ messages: 20 }), await newSource({ messages: 19 })];
  const target = new MemoryTarget();
  await run(single, target);
  const name = await run(cluster, target, 1);
  expect(await chooseSnapshot(target)).toMatchObject({ snapshot: { name }, warning: undefined });
  await run(cluster, target, 20);
  await expectOnly(target, await run(cluster, target, 20));
});

it('reports a target that refuses to delete, and catches up once its retention period has passed', async () => {
  const [source, target] = [await newSource(), new MemoryTarget()];
  const remove = target.remove.bind(target);
  target.remove = async (name) => Promise.reject(new RefusedDelete(`keeps ${name}`));
  const first = await run(source, target);
  await source.addMessages('first', 1, 1);
  await expect(run(source, target, 1)).rejects.toThrow(`keeps ${manifestPath(first)}`);
  await expectAllWhole(target);
  target.remove = remove;
  await expectOnly(target, await run(source, target, 1));
});
