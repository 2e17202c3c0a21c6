import { expect, it, vi } from 'vitest';
import { MemoryEtcd } from '../../../test/testkit/cluster/memory-etcd.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { NodeDirectory } from './node-directory.js';
import { ProcessTokens } from './process-tokens.js';

const addresses = { server: 'b:1', web: 'http://b:2' };
const bearer = (processToken?: string, sender = 'b') => ({ sender, processToken });

function cluster() {
  const etcd = new MemoryEtcd();
  const start = () => {
    const directory = new NodeDirectory(etcd as unknown as EtcdClient);
    return { directory, tokens: new ProcessTokens(etcd, directory) };
  };
  return { etcd, start };
}

it('accepts a node as soon as it has announced its token, and nothing that etcd stores', async () => {
  const { etcd, start } = cluster();
  const [{ tokens, directory }, { directory: first }, { directory: second }] = [start(), start(), start()];
  await first.announce('b', addresses);
  await directory.refresh();
  expect(tokens.accepts(bearer(first.processToken))).toBe(true);
  expect(await tokens.verify(bearer())).toBe(false);
  expect(await tokens.verify(bearer(first.processToken, 'c'))).toBe(false);
  expect(await tokens.verify(bearer(directory.get('b')?.tokenHash))).toBe(false);
  expect(await tokens.verify(bearer(second.processToken))).toBe(false);

  await second.announce('b', addresses);
  const request = bearer(second.processToken);
  expect(await tokens.verify(request)).toBe(true);
  expect(tokens.accepts(request)).toBe(true);
  await directory.refresh();
  expect(await tokens.verify(bearer(first.processToken))).toBe(false);
  expect(etcd.contents).not.toContain(second.processToken);
});

it('raises a condition while etcd refuses the announcement', async () => {
  const { etcd, start } = cluster();
  const { tokens, directory } = start();
  vi.spyOn(etcd, 'txn').mockRejectedValueOnce(new Error('database space exceeded'));
  await expect(directory.announce('b', addresses)).rejects.toThrow('space');
  expect(tokens.conditionsOf('b')).toMatchObject([{ id: 'NODE_UNANNOUNCED' }]);
  await directory.announce('b', addresses);
  expect(tokens.conditionsOf('b')).toEqual([]);
});
