// etcd's Raft port accepts every certificate of the authority. So the cluster records the keys that have one, and a rotation is
// due once a key belongs to no member. A repair keeps the node's key, and therefore never causes a rotation.
import { z } from 'zod';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import {
  deleteKey,
  put,
  unchanged,
  type TxnCompare,
  type TxnOperation,
} from '../../cluster/etcd-client/txn-operations.js';
import type { ClusterMember, Membership } from '../../cluster/etcd-supervisor/membership.js';
import { RepairStore } from '../../cluster/repair/repair-store.js';
import { nodePrefix, type NodeDirectory } from '../peers/node-directory.js';

const recordKey = 'p/keys';
const deadline = 3_000;

/** By fingerprint. Only the node itself adds its public key, which shows that it can return after a missed rotation. */
const keysSchema = z.record(
  z.string(),
  z.looseObject({ name: z.string(), publicKey: z.string().optional() }),
);

type Holder = { readonly key: string; readonly name: string };

/** What the cluster's tokens and enrolments mean for a rotation. */
export type JoinOutlook = {
  /** By member id. */
  readonly admitted: ReadonlyMap<string, Holder>;
  /** The machines that have a certificate, and may still become members. */
  readonly pending: readonly Holder[];
  /** The machines that have a certificate, and never will. */
  readonly lapsed: readonly Holder[];
  /** The id of a token that was just made, and that no machine has used yet. */
  readonly freshToken: string | undefined;
  readonly hasUsableToken: boolean;
  /** Fails a transaction if any of this has changed. */
  readonly guard: TxnCompare;
};

export type KeyedMember = Pick<ClusterMember, 'id' | 'name' | 'address' | 'learner'> & {
  readonly publicKey?: string | undefined;
};

export type Census = {
  readonly members: readonly KeyedMember[];
  /** The names of the machines that have a certificate and should not. */
  readonly strays: readonly string[];
  /** The id of the node that is being repaired. */
  readonly repairing: string | undefined;
  readonly joins: JoinOutlook;
  /** For the transaction that begins a rotation. */
  readonly forgetStrays: readonly TxnOperation[];
};

export type NodeKeysDependencies = {
  readonly client: Pick<EtcdClient, 'range' | 'txn'>;
  readonly membership: Pick<Membership, 'current' | 'list'>;
  readonly directory: Pick<NodeDirectory, 'all' | 'refresh'>;
  readonly readJoins: (serializable: boolean) => Promise<JoinOutlook>;
  /** As PEM. */
  readonly ownPublicKey: string;
};

/** Knows which keys have a certificate from the cluster's authority. Methods throw EtcdError and EngineError. */
export class NodeKeys {
  private readonly ownKey: string;

  constructor(private readonly dependencies: NodeKeysDependencies) {
    this.ownKey = keyFingerprint(dependencies.ownPublicKey);
  }

  /** Also records the keys that are new. `serializable`: asks no other member, and may be behind. */
  async census(serializable = false): Promise<Census> {
    const { client, membership, directory, readJoins, ownPublicKey } = this.dependencies;
    const [entry] = (await client.range({ key: Buffer.from(recordKey), serializable }, { deadline })).kvs;
    const stored = entry ? keysSchema.parse(JSON.parse(Buffer.from(entry.value).toString())) : {};
    const members = serializable ? await membership.list() : await membership.current();
    const repairing = (await new RepairStore(client).read(serializable)).state.current?.nodeId;
    const joins = await readJoins(serializable);
    if (!serializable) await directory.refresh();
    const announced = (name = ''): Holder | undefined => {
      const key = directory.all.get(name)?.key;
      return key === undefined ? undefined : { key, name };
    };
    // Until a replacement has announced itself, its name leads to the key of the machine that it replaces.
    const holders = members.map(({ id, name }) => joins.admitted.get(id) ?? announced(name));
    const keys = { ...stored };
    for (const { key, name } of [...holders.filter((one) => one !== undefined), ...joins.lapsed])
      keys[key] = { name, ...keys[key], ...(key === this.ownKey && { publicKey: ownPublicKey }) };
    if (JSON.stringify(keys) !== JSON.stringify(stored)) {
      if (serializable) return this.census();
      const compare = [unchanged(recordKey, entry?.modRevision ?? 0n), joins.guard];
      await client
        .txn({ compare, success: [put(recordKey, JSON.stringify(keys))] }, { deadline })
        .catch(ignoreFull);
    }
    const allowed = new Set([...holders, ...joins.pending, announced(repairing)].map((one) => one?.key));
    const all = Object.entries(keys);
    // A later node of the same name would otherwise make the key that a former one has announced count again.
    const former = [...directory.all.keys()].filter(
      (name) => name !== repairing && !members.some((one) => one.name === name),
    );
    return {
      members: members.map((member, i) => ({ ...member, publicKey: keys[holders[i]?.key ?? '']?.publicKey })),
      strays: [...new Set(all.filter(([key]) => !allowed.has(key)).map(([, { name }]) => name))],
      repairing,
      joins,
      forgetStrays: [
        put(recordKey, JSON.stringify(Object.fromEntries(all.filter(([key]) => allowed.has(key))))),
        ...former.map((name) => deleteKey(nodePrefix + name)),
      ],
    };
  }
}

/** A node needs the authority's key in its folder also while etcd is full. */
function ignoreFull(error: unknown): void {
  if (!(error instanceof EtcdError) || error.code !== 'NO_SPACE') throw error;
}
