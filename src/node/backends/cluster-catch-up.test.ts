import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { clusterOf, writeWitnessRecord } from '../repair/witness-record.js';
import { findKnownNodes } from './cluster-catch-up.js';

function contactsOf(...names: string[]) {
  const member = { learner: false, started: true, tls: true };
  const record = { server: '', web: '', schema: 8, peer: { port: 7_003, raftTls: true } };
  return {
    clusterId: '1',
    members: names.map((name) => ({ ...member, id: name, name, address: `${name}.example:7002` })),
    records: Object.fromEntries(names.map((name) => [name, { ...record, key: `key of ${name}` }])),
    secrets: [],
  };
}

async function folderThatRemembers(...names: string[]) {
  const folder = await temporaryFolder();
  await writeWitnessRecord(folder, { spans: [], seen: {}, contacts: contactsOf(...names) });
  return folder;
}

it('finds a node that joined after the witness record was written', async () => {
  const nodes = await findKnownNodes(clusterOf(contactsOf('a', 'b')), await folderThatRemembers('a'));

  expect(nodes).toEqual([
    { name: 'a', key: 'key of a', address: 'a.example:7003' },
    { name: 'b', key: 'key of b', address: 'b.example:7003' },
  ]);
});

it('uses the witness record before the member has started', async () => {
  const nodes = await findKnownNodes(clusterOf(contactsOf()), await folderThatRemembers('a'));

  expect(nodes.map(({ name }) => name)).toEqual(['a']);
});

it('leaves out a node whose key is unknown', async () => {
  const cluster = clusterOf({ ...contactsOf('a', 'b'), records: contactsOf('b').records });

  const nodes = await findKnownNodes(cluster, await temporaryFolder());

  expect(nodes.map(({ name }) => name)).toEqual(['b']);
});
