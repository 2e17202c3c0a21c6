import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { assert } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import type { Credentials } from '../../../src/cluster/certs/certificate-maker.js';
import { keyFingerprint, signNodeKey } from '../../../src/cluster/certs/node-certificate.js';
import { PkiFolder } from '../../../src/cluster/certs/pki-folder.js';
import type { EtcdClient } from '../../../src/cluster/etcd-client/etcd-client.js';
import { memberStatus } from '../../../src/cluster/etcd-supervisor/member-status.js';
import { PeerClient } from '../../../src/cluster/etcd-supervisor/peer-client.js';
import { openLocalEtcd } from '../../../src/operations/operator/local-etcd.js';
import { NodeClient } from '../../../src/node/peers/node-client.js';
import { NodeSecrets, type StoredSecrets } from '../../../src/node/peers/node-secrets.js';
import { AuthorityStore } from '../../../src/node/pki/authority-store.js';
import { repeated } from '../client/repeated.js';
import type { ManagedNode } from './managed-cluster.js';

const host = '127.0.0.1';

async function readEtcd<T>(
  { folder, id }: ManagedNode,
  read: (client: EtcdClient) => Promise<T>,
): Promise<T> {
  const { client, close } = await openLocalEtcd(dirname(folder), id);
  try {
    return await repeated(
      'etcd responds',
      async () => read(client),
      () => true,
    );
  } finally {
    await close();
  }
}

export async function authorityOf(node: ManagedNode): Promise<Credentials> {
  const { authority } = await readEtcd(node, async (client) => new AuthorityStore(client).read());
  assert(authority);
  return authority;
}

/** Resolves once all these nodes have the key of another authority. */
export async function awaitRotation(nodes: readonly ManagedNode[], old: Credentials): Promise<void> {
  const isDone = async () => {
    const copies = await Promise.all(nodes.map(async ({ folder }) => new PkiFolder(folder).readAuthority()));
    return copies.every((copy) => copy && copy.key !== old.key);
  };
  await eventually('the authority is replaced', isDone, 240_000, 250);
}

export async function secretsOf(node: ManagedNode): Promise<StoredSecrets> {
  return readEtcd(node, async (client) => new NodeSecrets(client).read());
}

/** A certificate for the node's own key. */
export async function certify(node: ManagedNode, authority: Credentials, now = Date.now()): Promise<string> {
  return signNodeKey(
    authority,
    { nodeId: node.id, host, publicKey: await new PkiFolder(node.folder).ensureKey() },
    now,
  );
}

/** The ports of `node` that serve a caller with the current secret, and with its key certified by this authority. */
export async function portsAccepting(
  node: ManagedNode,
  authority: Credentials,
  caller = node,
): Promise<string[]> {
  const read = async ({ folder }: ManagedNode, name: string) => readFile(join(folder, 'pki', name));
  const own = {
    cert: Buffer.from(await certify(caller, authority)),
    key: await read(caller, 'node.key'),
    ca: await read(node, 'ca.pem'),
  };
  const request = { deadline: 10_000 };
  const { clusterId } = await readEtcd(node, async (client) => memberStatus(client, request));
  const raft = await new PeerClient({ scheme: 'https', tls: () => Promise.resolve(own) }).answers(
    `${host}:${node.ports.raft}`,
    request,
  );
  const client = new NodeClient({ own });
  const peer = await client
    .probe({
      clusterId,
      nodeId: node.id,
      sender: caller.id,
      address: `${host}:${node.ports.peer}`,
      raftHost: host,
      secret: (await secretsOf(node)).current.secret,
      key: keyFingerprint(String(await read(node, 'node.pem'))),
    })
    .catch(() => undefined);
  client.close();
  return [...(raft ? ['raft'] : []), ...(peer ? ['peer'] : [])];
}
