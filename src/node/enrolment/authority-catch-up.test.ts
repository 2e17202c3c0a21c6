import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { makeClusterAuthority, signNodeKey } from '../../cluster/certs/node-certificate.js';
import type { NodeCredentials } from '../../cluster/certs/node-credentials.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { removed } from '../../cluster/etcd-supervisor/member.js';
import { AuthorityCatchUp } from './authority-catch-up.js';

type Offer = 'older' | 'same' | 'newer' | 'forged' | 'removed' | 'silent';

/** A node of the second generation without a leader, and what the nodes that it knows respond. */
async function ask(...responses: Offer[]) {
  const path = await mkdtemp(join(tmpdir(), 'holdfast-pki-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const folder = new PkiFolder(path);
  const subject = { nodeId: 'a', host: 'a.example', publicKey: await folder.ensureKey() };
  const after = async (predecessor?: NodeCredentials): Promise<NodeCredentials> => {
    const authority = await makeClusterAuthority(predecessor?.trusted);
    return { certificate: await signNodeKey(authority, subject, Date.now()), trusted: authority.certificate };
  };
  const older = await after();
  const same = await after(older);
  const [newer, forged] = [await after(same), await after(same)];
  const offers = { older, same, newer, forged, removed: { ...newer, certificate: '' }, silent: undefined };
  await folder.install(same.certificate, same.trusted);
  const halt = vi.fn(() => Promise.resolve());
  const catchUp = new AuthorityCatchUp({
    nodeId: 'a',
    folder,
    halt,
    logger: pino({ level: 'silent' }),
    jobObserver: undefined,
    knownNodes: () => Promise.resolve(responses.map((key, i) => ({ name: `n${i}`, address: '', key }))),
    ask: ({ key }) => {
      const offer = offers[key as Offer];
      return offer ? Promise.resolve(offer) : Promise.reject(new Error('no response'));
    },
    hasLeader: () => false,
    removed: () => removed(path),
  });
  await catchUp.run();
  const [certificate, trusted] = [await folder.readCertificate(), await folder.readTrusted()];
  const [has] =
    Object.entries(offers).find(([, one]) => one?.certificate === certificate && one?.trusted === trusted) ??
    [];
  assert(has);
  const halts = (halt.mock.calls as unknown as [{ code: string }][]).map(([{ code }]) => code);
  return [has, ...halts, ...catchUp.conditions.map(({ id }) => id)];
}

it.each<[Offer[], string[]]>([
  [
    ['newer', 'newer', 'silent', 'silent'],
    ['newer', 'REISSUED'],
  ],
  [
    ['forged', 'newer', 'newer', 'older'],
    ['newer', 'REISSUED'],
  ],
  [
    ['forged', 'silent', 'silent', 'silent'],
    ['same', 'CA_OUTDATED'],
  ],
  [
    ['forged', 'forged', 'newer', 'newer'],
    ['same', 'CA_OUTDATED'],
  ],
  [['older', 'older', 'silent', 'silent'], ['same']],
  [['same', 'same', 'same', 'silent'], ['same']],
  [
    ['removed', 'removed', 'silent'],
    ['same', 'REMOVED'],
  ],
  [
    ['removed', 'silent', 'silent'],
    ['same', 'CA_OUTDATED'],
  ],
])('after the responses %j, a node has %j', async (responses, outcome) => {
  expect(await ask(...responses)).toEqual(outcome);
});
