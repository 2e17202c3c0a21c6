import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { create } from '@bufbuild/protobuf';
import { pino } from 'pino';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freeStartPort } from '../../../harness/free-port.js';
import { MemoryEtcd } from '../../../test/testkit/cluster/memory-etcd.js';
import { EnrolRequestSchema, type EnrolRequest } from '../../api/holdfast/internal/v1/join_pb.js';
import type { JoinAudit } from '../../features/workspace/admin/join-audit-log.js';
import { keyFingerprint, makeClusterAuthority } from '../../cluster/certs/node-certificate.js';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { AuthorityStore } from '../pki/authority-store.js';
import type { JoinContext } from './join-context.js';
import { readJoinOutlook } from './join-outlook.js';
import { JoinStore } from './join-store.js';
import { parseJoinToken } from './join-token.js';
import { Joining } from './joining.js';
import { LearnerReconciler } from './learner-reconciler.js';
import { ProbeListener } from './port-probe.js';

vi.setConfig({ testTimeout: 60_000 });

const hour = 3_600_000;

/** A cluster of `alpha` and `old` with one token. */
async function setUp(uses = 6) {
  const etcd = new MemoryEtcd();
  await new AuthorityStore(etcd).write(0n, { authority: await makeClusterAuthority() });
  const members = new Map<string, ClusterMember>();
  for (const name of ['alpha', 'old'])
    members.set(name, {
      id: name,
      name,
      address: `${name}.example:9888`,
      learner: false,
      started: true,
      tls: true,
    });
  const down = new Set<string>();
  const clock = { now: 1_000 * hour };
  const list = () => Promise.resolve([...members.values()]);
  const add = (_: string, address = '') => {
    const member = {
      id: randomBytes(8).toString('hex'),
      name: '',
      address,
      learner: true,
      started: false,
      tls: true,
    };
    members.set(member.id, member);
    return Promise.resolve(member);
  };
  const remove = (id: string) => Promise.resolve(members.delete(id));
  const context: JoinContext = {
    nodeId: 'alpha',
    store: new JoinStore(etcd),
    membership: {
      list,
      current: list,
      add,
      remove,
      replace: (id, address) => remove(id).then(() => add(id, address)),
    },
    isUp: ({ name, started }) => Promise.resolve(started && !down.has(name)),
    peerAddress: ({ name }) => `${name}.example:9889`,
    schema: () => Promise.resolve(6),
    etcdVersion: () => '3.6.11',
    settings: () => '{}',
    now: () => clock.now,
    logger: pino({ level: 'silent' }),
  };
  // Each request goes to another node.
  const node = () => new Joining(context, () => true);
  const audit = vi.fn<JoinAudit>(() => Promise.resolve());
  const { token, info } = await node().tokens.create(hour, uses, audit);
  const { secret } = parseJoinToken(token);
  const machine = async (nodeId: string) => {
    const listener = new ProbeListener();
    onTestFinished(() => listener.close());
    const [port, peerPort] = [await freeStartPort([0]), await freeStartPort([0])];
    for (const one of [port, peerPort]) await listener.listen('127.0.0.1', one);
    const publicKey = generateKeyPairSync('ec', { namedCurve: 'P-256' })
      .publicKey.export({ type: 'spki', format: 'pem' })
      .toString();
    const address = `127.0.0.1:${port}`;
    const request = create(EnrolRequestSchema, {
      secret,
      nodeId,
      address,
      peerPort,
      publicKey,
      probe: listener.nonce,
      schema: 6,
    });
    return {
      request,
      listener,
      enrol: (changes: Partial<EnrolRequest> = {}, source = '127.0.0.1') =>
        node().enrolments.enrol({ ...request, ...changes }, source, audit),
      admit: () => node().admissions.admit(keyFingerprint(publicKey)),
      start: (learner = false) => {
        const member = [...members.values()].find((one) => one.address === address);
        assert(member);
        members.set(member.id, { ...member, name: nodeId, started: true, learner });
        return member.id;
      },
    };
  };
  const reconciler = new LearnerReconciler(context, () => true, context.now);
  const pass = async (time: number) => {
    await reconciler.reconcile();
    clock.now += time;
    await reconciler.reconcile();
  };
  const revoke = () => node().tokens.revoke(info.id, audit);
  return {
    etcd,
    context,
    members,
    down,
    node,
    audit,
    secret,
    machine,
    pass,
    revoke,
    beta: await machine('beta'),
  };
}

describe('enrolment', () => {
  it('counts uses exactly when machines ask several nodes at once', async () => {
    const { machine, audit, members, context } = await setUp(2);
    const machines = await Promise.all(['b', 'c', 'd', 'e', 'f'].map(machine));
    // All requests pass their checks before the first one commits.
    const waiting: (() => void)[] = [];
    const change = context.store.change.bind(context.store);
    context.store.change = async (apply) => {
      await new Promise<void>((resolve) => {
        if (waiting.push(resolve) >= machines.length) for (const go of waiting) go();
      });
      return change(apply);
    };
    const results = await Promise.all(machines.map((one) => one.enrol().then(() => 'enrolled', String)));
    expect(results.filter((one) => one === 'enrolled')).toHaveLength(2);
    expect(results.filter((one) => one.includes('no uses left'))).toHaveLength(3);
    expect(audit).toHaveBeenCalledTimes(3);
    expect(members.size).toBe(2);
  });

  it("costs a use at another address, even with a pending node's public key", async () => {
    const { beta, machine } = await setUp(1);
    await beta.enrol();
    await expect((await machine('other')).enrol({ publicKey: beta.request.publicKey })).rejects.toThrow(
      'no uses left',
    );
  });

  it('can be repeated for free, and gives no certificate without an audit entry', async () => {
    const { beta, node, audit, pass, etcd, secret } = await setUp(1);
    audit.mockRejectedValueOnce(new Error('no majority'));
    await expect(beta.enrol()).rejects.toThrow('no majority');
    await beta.enrol();
    await pass(hour);
    expect((await beta.enrol()).certificate).toContain('CERTIFICATE');
    expect(audit).toHaveBeenCalledTimes(3);
    expect(await node().tokens.list()).toMatchObject([{ uses: 1, pendingNodes: ['beta'] }]);
    for (const encoding of ['hex', 'base64url'] as const)
      expect(etcd.contents).not.toContain(Buffer.from(secret).toString(encoding));
  });

  it('refuses bad requests, and stores nothing', async () => {
    const { beta, machine, etcd } = await setUp();
    const gamma = await machine('gamma');
    await gamma.enrol();
    const before = etcd.contents;
    const cases: [Partial<EnrolRequest>, string][] = [
      [{ nodeId: '../x' }, 'not a valid node ID'],
      [{ nodeId: 'Alpha' }, 'already has a node named alpha'],
      [{ nodeId: 'gamma' }, 'is already joining as gamma'],
      [{ address: 'ALPHA.example:9888' }, 'is already used by alpha'],
      [{ address: '*.example:9888' }, 'HOST:PORT'],
      [{ address: gamma.request.address }, 'a different machine or program'],
      [{ peerPort: await freeStartPort([0]) }, 'connection refused'],
      [{ peerPort: 70_000 }, 'peer port'],
      [{ publicKey: 'x' }, 'P-256'],
      [{ schema: 5 }, 'too old'],
      [{ replace: 'old' }, 'old is still running'],
      [{ replace: 'nobody' }, 'no node named nobody'],
    ];
    for (const [changes, problem] of cases) await expect(beta.enrol(changes)).rejects.toThrow(problem);
    await expect(beta.enrol({}, '192.0.2.7')).rejects.toThrow('from 192.0.2.7 instead of 127.0.0.1');
    expect(await beta.enrol({ validateOnly: true })).not.toHaveProperty('certificate');
    expect(etcd.contents).toBe(before);
  });

  it('probes nothing for an unknown, expired or revoked token', async () => {
    const { beta, pass, revoke, node } = await setUp();
    await expect(beta.enrol({ secret: randomBytes(16) })).rejects.toThrow('does not recognize this token');
    await pass(hour);
    await expect(beta.enrol()).rejects.toThrow('has expired');
    expect(await node().tokens.list()).toEqual([]);
    await revoke();
    await expect(beta.enrol()).rejects.toThrow('has been revoked');
    expect(beta.listener.source).toBeUndefined();
  });

  it('lets a wiped machine supersede its abandoned enrolment', async () => {
    const { beta, machine } = await setUp();
    const wiped = await machine('beta');
    await beta.enrol();
    await beta.enrol({ publicKey: wiped.request.publicKey });
    await expect(beta.admit()).rejects.toThrow('revoked');
    expect((await wiped.admit()).case).toBe('admitted');
  });

  it('limits the requests of each network', async () => {
    const joining = (await setUp()).node();
    for (let i = 0; i < 100; i += 1) joining.limit('192.0.2.7');
    expect(() => joining.limit('192.0.2.7')).toThrow(expect.objectContaining({ reason: 'CALLS_TOO_MANY' }));
    joining.limit('192.0.2.8');
  });
});

describe('admission', () => {
  it('takes one learner at a time, and each only once', async () => {
    const { beta, machine, members } = await setUp();
    const gamma = await machine('gamma');
    await Promise.all([beta.enrol(), gamma.enrol()]);
    const admission = await beta.admit();
    expect(admission.value).toMatchObject({ peers: { beta: beta.request.address } });
    expect(await beta.admit()).toEqual(admission);
    expect((await gamma.admit()).case).toBe('wait');
    const id = beta.start();
    await expect(beta.admit()).rejects.toThrow('has run before');
    members.delete(id);
    await expect(beta.admit()).rejects.toThrow('has been removed');
    expect((await gamma.admit()).case).toBe('admitted');
  });

  it('ends after a week', async () => {
    const { beta, pass } = await setUp();
    await beta.enrol();
    await pass(7 * 24 * hour);
    await expect(beta.admit()).rejects.toThrow('expired');
  });

  it('leaves no member if the token is revoked meanwhile', async () => {
    const { beta, revoke, context, members } = await setUp();
    await beta.enrol();
    const { add } = context.membership;
    context.membership.add = (id, address) => revoke().then(() => add(id, address));
    await expect(beta.admit()).rejects.toThrow('revoked');
    expect(members.size).toBe(2);
  });

  it('replaces a dead node, but never one that has come back', async () => {
    const { beta, down, members } = await setUp();
    down.add('old');
    await beta.enrol({ nodeId: 'old', replace: 'old' });
    down.clear();
    await expect(beta.admit()).rejects.toThrow('old is still running');
    down.add('old');
    await expect(beta.admit()).rejects.toThrow('revoked');
    await beta.enrol({ nodeId: 'old', replace: 'old' });
    expect(members.has('old')).toBe(true);
    expect((await beta.admit()).value).toEqual({
      peers: { alpha: 'alpha.example:9888', old: beta.request.address },
    });
  });

  it('evicts a learner that never starts, which may ask again unless its token is revoked', async () => {
    const { beta, pass, members, revoke } = await setUp();
    await beta.enrol();
    await beta.admit();
    await pass(59_000);
    expect(members.size).toBe(3);
    await pass(1_000);
    expect(members.size).toBe(2);
    expect((await beta.admit()).case).toBe('admitted');
    await revoke();
    await pass(60_000);
    await expect(beta.admit()).rejects.toThrow('has been removed');
  });

  it.each(['dies', 'is stuck'])('evicts a learner that %s, and no voter', async (fate) => {
    const { beta, pass, members, down } = await setUp();
    await beta.enrol();
    await beta.admit();
    beta.start(true);
    down.add('old');
    await pass(hour / 2);
    expect(members.size).toBe(3);
    if (fate === 'dies') down.add('beta');
    await pass(fate === 'dies' ? 60_000 : hour / 2);
    expect([...members.keys()]).toEqual(['alpha', 'old']);
  });
});

describe('what joins mean for a rotation', () => {
  const outlookOf = async ({ store, now }: JoinContext) => {
    const { freshToken, pending, lapsed } = await readJoinOutlook(store, now(), false);
    return [freshToken !== undefined, ...[pending, lapsed].map((all) => all.map(({ name }) => name))];
  };

  it('holds it back for a new token and a pending machine, until they are too old', async () => {
    const { beta, context, pass } = await setUp();
    expect(await outlookOf(context)).toEqual([true, [], []]);
    await pass(hour / 6);
    expect(await outlookOf(context)).toEqual([false, [], []]);
    await beta.enrol();
    expect(await outlookOf(context)).toEqual([false, ['beta'], []]);
    await pass(7 * 24 * hour);
    expect(await outlookOf(context)).toEqual([false, [], ['beta']]);
  });

  it.each([
    [true, []],
    [false, [expect.stringContaining('used join token')]],
  ])(
    'after a revocation, if the machine is admitted (%s), asks for it because of %j',
    async (isAdmitted, lapsed) => {
      const { beta, context, revoke } = await setUp();
      await beta.enrol();
      if (isAdmitted) await beta.admit();
      await revoke();
      expect(await outlookOf(context)).toEqual([false, [], lapsed]);
    },
  );
});
