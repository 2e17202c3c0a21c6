import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { MemoryEtcd } from '../../../test/testkit/cluster/memory-etcd.js';
import { keyFingerprint, makeClusterAuthority, signNodeKey } from '../../cluster/certs/node-certificate.js';
import { areCompatible, isTrusted } from '../../cluster/certs/node-credentials.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { put, unchanged } from '../../cluster/etcd-client/txn-operations.js';
import { RepairStore } from '../../cluster/repair/repair-store.js';
import { AuthorityRotation } from './authority-rotation.js';
import { AuthorityStore, joinPrefix, type Rotation } from './authority-store.js';
import { MemberOutages } from './member-outages.js';
import { NodeKeys, type JoinOutlook } from './node-keys.js';
import { reissue } from './reissue.js';

vi.setConfig({ testTimeout: 60_000 });

/** Nodes named by letters, in rounds of a second. `older` records no key and begins nothing. */
async function setUp(names: string, older = '') {
  const path = await mkdtemp(join(tmpdir(), 'holdfast-pki-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const etcd = new MemoryEtcd();
  const store = new AuthorityStore(etcd);
  const old = await makeClusterAuthority();
  await store.write(0n, { authority: old }, [put(`${joinPrefix}token`, '')]);
  const joins = { admitted: new Map(), pending: [], lapsed: [], guard: unchanged('none', 0n) } as unknown as {
    -readonly [Key in keyof JoinOutlook]: JoinOutlook[Key];
  };
  const down = new Set<string>();
  /** Those of `down` that respond. */
  const loading = new Set<string>();
  const restarting = new Set<string>();
  const clock = { now: 0, restarts: 0 };
  const records = new Map<string, { key: string; server: string; web: string; schema: number }>();
  const directory = {
    all: records,
    get: (name: string) => records.get(name),
    refresh: () => Promise.resolve(),
  };
  const elapsed = () => clock.now;
  const create = async (name: string, id = name) => {
    const folder = new PkiFolder(join(path, id));
    const ownPublicKey = await folder.ensureKey();
    await folder.writeAuthority(old);
    await folder.init({ nodeId: name, host: `${name}.example` });
    records.set(name, { key: keyFingerprint(ownPublicKey), server: '', web: '', schema: 7 });
    const member = {
      trusted: old.certificate,
      restartIf: async (isSafe: (names: string[]) => Promise<boolean>) => {
        if (!(await isSafe(nodes.map((one) => one.name).filter((one) => down.has(one))))) return;
        restarting.add(name);
        clock.restarts += 1;
        member.trusted = await folder.readTrusted();
      },
    };
    const list = () => Promise.resolve(nodes.map((one) => ({ ...one, started: true, tls: true })));
    const keys = new NodeKeys({
      client: etcd,
      directory,
      ownPublicKey: name === older ? old.certificate : ownPublicKey,
      membership: { list, current: list },
      readJoins: () => Promise.resolve(joins),
    });
    const part = new AuthorityRotation({
      nodeId: name,
      store,
      folder,
      member,
      keys,
      elapsed,
      now: Date.now,
      logger: pino({ level: 'silent' }),
      outages: new MemberOutages(
        (one) => (loading.has(one) ? 'down' : down.has(one) ? 'silent' : 'healthy'),
        elapsed,
      ),
      reload: () => Promise.resolve(),
    });
    return { id, name, address: `${name}.example:9888`, learner: false, folder, member, keys, part };
  };
  const nodes: Awaited<ReturnType<typeof create>>[] = [];
  for (const name of names) nodes.push(await create(name));
  const node = (name: string) => {
    const found = nodes.find((one) => one.name === name);
    assert(found);
    return found;
  };
  const running = () => nodes.filter(({ name }) => !down.has(name));

  const expectSafe = async () => {
    expect(restarting.size).toBeLessThan(2);
    if (restarting.size > 0 && nodes.length > 2)
      expect(running().length - 1).toBeGreaterThan(nodes.length / 2);
    const { rotation, authority } = await store.read();
    if (rotation) expect(etcd.contents).not.toContain('PRIVATE KEY');
    const certificates = await Promise.all(running().map(async ({ folder }) => folder.readCertificate()));
    for (const trusted of new Set(running().map(({ member }) => member.trusted))) {
      if (authority) expect(trusted).toBe(authority.certificate);
      expect(certificates.filter((one = '') => !isTrusted(one, trusted))).toEqual([]);
    }
  };
  /** Returns the rotation if it is unfinished. */
  const run = async (rounds: number, until?: (rotation: Rotation) => boolean) => {
    let checked = -1n;
    for (let round = 0; round < rounds; round += 1, clock.now += 1_000) {
      for (const { name, keys, part } of running()) {
        const stored = await store.read();
        const { rotation, revision } = stored;
        if (rotation && until?.(rotation)) return rotation;
        restarting.delete(name);
        const [census, restarts] = [await keys.census(), clock.restarts];
        if (rotation) await part.advance(rotation, revision, census);
        else if (part.isDue(census)) await part.begin(stored, census, true);
        if (revision !== checked || restarts !== clock.restarts) await expectSafe();
        checked = revision;
      }
    }
    return (await store.read()).rotation;
  };
  const authority = async () => (await store.issuer())?.certificate;
  const finish = async (rounds = 40) => {
    await run(rounds);
    const certificate = await authority();
    expect(running().map(({ member }) => member.trusted)).toEqual(running().map(() => certificate));
    expect(certificate).not.toBe(old.certificate);
    return certificate;
  };
  const waitsFor = async () => {
    const [first] = running();
    assert(first);
    const [{ rotation }, census] = [await store.read(), await first.keys.census()];
    return (first.part.findObstacle(rotation, census) ?? first.part.findStall(rotation, census))?.reason;
  };
  const remove = (name: string) => nodes.splice(nodes.indexOf(node(name)), 1)[0];
  const beginByHand = async () =>
    node('a').part.begin(await store.read(), await node('a').keys.census(), false);
  const expectNothing = async () => {
    await run(20);
    expect([await authority(), clock.restarts]).toEqual([old.certificate, 0]);
  };
  await run(1);
  return {
    etcd,
    store,
    old,
    joins,
    down,
    loading,
    nodes,
    directory,
    node,
    create,
    remove,
    run,
    finish,
    waitsFor,
    beginByHand,
    expectNothing,
    authority,
  };
}

describe('a rotation', () => {
  it('revokes tokens at once, waits for a node that it needs, and has the secrets replaced at its end', async () => {
    const { etcd, store, down, run, finish, waitsFor, beginByHand } = await setUp('abc');
    await beginByHand();
    expect(await store.issuer()).toBeUndefined();
    down.add('c');
    expect(await run(30)).toMatchObject({ step: 'trust', done: [] });
    expect(await waitsFor()).toBe(
      'c is down, so restarting another node would leave the cluster without a majority',
    );
    expect([...etcd.entries.keys()]).toEqual(['p/authority', 'p/keys']);
    down.clear();
    await finish();
    expect([...etcd.entries.keys()]).toEqual(['p/authority', 'p/keys', 's/requested']);
  });

  it.each([
    ['trust', 'a'],
    ['reissue', 'a'],
    ['distrust', 'a'],
    ['distrust', 'c'],
  ])('starts over with another key if in the step %s the node %s is removed', async (at, name) => {
    const { remove, run, finish, beginByHand } = await setUp('abc');
    await beginByHand();
    const abandoned = await run(25, ({ step, done }) => step === at && done.length === 1);
    assert(abandoned);
    remove(name);
    expect(await finish()).not.toBe(abandoned.certificate);
  });

  it('starts over if the coordinator has lost the new key', async () => {
    const { node, finish, beginByHand } = await setUp('abc');
    await beginByHand();
    await node('a').folder.removeNextAuthority();
    expect(await finish()).toBeDefined();
  });

  it('goes on without a coordinator that has died', async () => {
    const { down, run, finish, beginByHand } = await setUp('abcde');
    await beginByHand();
    const abandoned = await run(25, ({ step, done }) => step === 'reissue' && done.length === 2);
    down.add('a');
    expect(await finish(60)).not.toBe(abandoned?.certificate);
  });

  it('waits for a coordinator whose member takes minutes to restart, and says so', async () => {
    const { down, loading, run, finish, waitsFor, beginByHand } = await setUp('abcde');
    await beginByHand();
    const begun = await run(25, ({ restarting }) => restarting === 'a');
    for (const set of [down, loading]) set.add('a');
    expect(await run(130)).toEqual(begun);
    expect(await waitsFor()).toContain('no progress on a');
    for (const set of [down, loading]) set.clear();
    expect(await finish()).toBe(begun?.certificate);
  });

  it('leaves out no node beside one that has not recorded its key', async () => {
    const { down, run, waitsFor, beginByHand } = await setUp('abcde', 'e');
    await beginByHand();
    down.add('e');
    expect(await run(30)).toMatchObject({ step: 'trust' });
    expect(await waitsFor()).toContain('has recorded its key');
  });
});

describe('a rotation begins by itself', () => {
  it('once after a removal, when the pending joins have finished', async () => {
    const { etcd, joins, node, remove, run, finish, waitsFor, expectNothing, authority } =
      await setUp('abcd');
    await etcd.txn({ success: [put('n/c', ''), put('n/d', '')] });
    remove('d');
    joins.pending = [{ key: 'new', name: 'e' }];
    await expectNothing();
    expect(await waitsFor()).toBe('e has joined but not started yet');
    joins.pending = [];
    joins.freshToken = '3f9c';
    await expectNothing();
    joins.freshToken = undefined;
    node('c').learner = true;
    await expectNothing();
    node('c').learner = false;
    const certificate = await finish();
    await run(10);
    expect([await authority(), await waitsFor()]).toEqual([certificate, undefined]);
    expect([...etcd.entries.keys()].filter((key) => key.startsWith('n/'))).toEqual(['n/c']);
  });

  it('and stays due for the audit log until any node has recorded it', async () => {
    const { store, remove, finish } = await setUp('abcd');
    remove('d');
    await finish(60);
    const audit = vi.fn().mockRejectedValueOnce(new Error('the node has died'));
    await expect(store.auditPending(audit)).rejects.toThrow('died');
    for (let i = 0; i < 2; i += 1) await store.auditPending(audit);
    expect(audit.mock.calls).toMatchObject([[{ strays: ['d'] }], [{ strays: ['d'] }]]);
  });

  it('after a replacement under the same name', async () => {
    const { nodes, create, remove, finish } = await setUp('abc');
    remove('c');
    nodes.push(await create('c', 'c2'));
    expect(await finish()).toBeDefined();
  });

  it('after the revocation of a token that has given a certificate', async () => {
    const { joins, run, finish } = await setUp('abc');
    joins.lapsed = [{ key: '3f9c', name: 'a stranger' }];
    await run(1);
    joins.lapsed = [];
    expect(await finish()).toBeDefined();
  });

  it.each(['abc', 'ab'])(
    'in %s without its last node, once no third node has come for ten minutes',
    async (names) => {
      const { old, remove, run, finish, authority, waitsFor } = await setUp(names);
      remove(names.slice(-1));
      expect([await run(599), await authority()]).toEqual([undefined, old.certificate]);
      await finish();
      expect(await waitsFor()).toBeUndefined();
    },
  );

  it('never for a repair', async () => {
    const { etcd, nodes, remove, expectNothing, waitsFor } = await setUp('abcde');
    const repairs = new RepairStore(etcd);
    await repairs.write(await repairs.read(), { current: { nodeId: 'e', address: '', formerId: 'e' } });
    const damaged = remove('e');
    assert(damaged);
    await expectNothing();
    expect(await waitsFor()).toBeUndefined();
    nodes.push({ ...damaged, id: 'e2' });
    await repairs.write(await repairs.read(), { current: undefined });
    await expectNothing();
  });

  it.each([
    ['abc', '', '', 'would briefly interrupt the workspace'],
    ['abcde', 'b', '', 'b is down, so restarting another node would leave the cluster without a majority'],
    ['abcd', '', 'b', 'once every node has recorded its key'],
  ])(
    'not in %s without its last node, if "%s" is down and "%s" older',
    async (names, dead, older, reason) => {
      const { down, remove, expectNothing, waitsFor } = await setUp(names, older);
      remove(names.slice(-1));
      down.add(dead);
      await expectNothing();
      expect(await waitsFor()).toContain(reason);
    },
  );
});

it.each(['trust', 'reissue', 'distrust', 'the end'])(
  'a node that has missed a rotation returns by its key during %s of the next one, and nobody by the old authority',
  async (at) => {
    const { store, old, down, nodes, directory, node, remove, run, finish, beginByHand } =
      await setUp('abcdef');
    down.add('e');
    const stolen = remove('f');
    assert(stolen);
    await finish(50);
    await beginByHand();
    const rotation = await run(40, ({ step, done }) => step === at && done.length === 2);
    const { authority } = await store.read();
    const { folder } = node('a');
    if (authority) await folder.writeAuthority(authority);
    const ask = async (name: string, shown = '') =>
      reissue(name, shown, { folder, members: nodes, directory, rotation, now: Date.now() });

    const offer = await ask('e', await node('e').folder.readCertificate());
    assert(offer);
    await node('e').folder.adopt(offer);
    for (const { folder: other, member } of nodes.filter(({ name }) => name !== 'e')) {
      const certificate = (await other.readCertificate()) ?? '';
      expect(areCompatible(offer, { certificate, trusted: member.trusted })).toBe(true);
    }
    const publicKey = await stolen.folder.ensureKey();
    for (const nodeId of ['e', 'f']) {
      const forged = await signNodeKey(old, { nodeId, host: 'e.example', publicKey }, Date.now());
      expect(await ask(nodeId, forged)).toMatchObject({ certificate: '' });
    }
    expect(await ask('e', 'no certificate')).toMatchObject({ certificate: '' });
  },
);
