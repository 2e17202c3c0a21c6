import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { PkiFolder } from '../../src/cluster/certs/pki-folder.js';
import { askCluster } from '../../src/node/enrolment/join-client.js';
import { parseJoinToken } from '../../src/node/enrolment/join-token.js';
import { objects } from '../testkit/cli/cli-people.js';
import { ManagedNode, succeeded } from '../testkit/cluster/managed-cluster.js';

it('a token is made, used up, listed, revoked and audited', { timeout: 300_000 }, async () => {
  const alpha = await ManagedNode.create('alpha');
  const beta = await ManagedNode.create('beta');
  const gamma = await ManagedNode.create('gamma');
  const delta = await ManagedNode.create('delta');
  succeeded(await alpha.init());
  await alpha.start();
  const json = async (...words: string[]) => objects(succeeded(await alpha.run(...words, '--json')));
  const [made] = await json('node', 'token', '--uses', '2', '--ttl', '30m');
  const { token, ...info } = made as Record<'token' | 'id' | 'create_time' | 'expire_time', string>;
  expect(Date.parse(info.expire_time) - Date.parse(info.create_time)).toBe(30 * 60_000);
  expect((await alpha.run('node', 'token', '--as', 'ann')).stderr).toContain('without --as');

  for (const node of [beta, gamma, beta]) succeeded(await node.join(token));
  const refused = await delta.join(token);
  expect([refused.status, refused.stderr]).toEqual([
    1,
    expect.stringContaining('the token has no uses left'),
  ]);
  expect(await json('node', 'token', '--list')).toEqual([
    { tokens: [{ ...info, uses: 2, max_uses: 2, pending_nodes: ['beta', 'gamma'] }] },
  ]);

  const target = parseJoinToken(token);
  const admit = async (node?: ManagedNode) => {
    const files = node && new PkiFolder(node.folder).files;
    const identity = files && {
      cert: await readFile(files.cert, 'utf8'),
      key: await readFile(files.key, 'utf8'),
    };
    return (await askCluster({ ...target, ...(identity && { identity }) }, (client) => client.admit({})))
      .outcome;
  };
  expect((await admit()).case).toBe('refusal');
  expect((await admit(beta)).case).toBe('admitted');
  succeeded(await alpha.run('node', 'remove', `127.0.0.1:${beta.ports.raft}`));
  expect((await admit(beta)).value).toContain('beta has been removed');

  expect(await json('node', 'token', '--revoke', token)).toMatchObject([
    { id: info.id, pending_nodes: ['gamma'] },
  ]);
  const start = await gamma.command('serve', gamma.configPath);
  expect([start.status, start.stderr]).toEqual([2, expect.stringContaining('expired or been revoked')]);
  expect(await alpha.members()).toEqual(['alpha']);

  const log = await json('admin', 'audit');
  expect(log.filter(({ subject }) => subject === info.id)).toMatchObject([
    { action: 'join-token.revoke', by: 'operator' },
    { action: 'join-token.use', after: `gamma (127.0.0.1:${gamma.ports.raft})`, address: '127.0.0.1' },
    { action: 'join-token.use' },
    { action: 'join-token.create', by: 'operator' },
  ]);
  expect(JSON.stringify(log) + alpha.log).not.toContain(token);

  succeeded(await gamma.join(succeeded(await alpha.run('node', 'token'))));
  await gamma.start();
  await gamma.awaitVote();
});
