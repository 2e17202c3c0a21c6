import { expect, it } from 'vitest';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { NodeDirectory } from './node-directory.js';

it('reads the secrets from an etcd that is full, and refuses every transaction with a put', async () => {
  const client = {
    range: () => Promise.resolve({ kvs: ['s/nodes', 's/commits'].map((key) => ({ key, value: key })) }),
    txn: () => Promise.reject(new Error('etcdserver: mvcc: database space exceeded')),
  };
  const directory = new NodeDirectory(client as unknown as EtcdClient);
  await directory.secrets.read();
  expect([directory.secret, directory.commitSecret]).toEqual(['s/nodes', 's/commits']);
});
