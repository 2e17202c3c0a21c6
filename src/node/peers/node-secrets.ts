import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import type { KeyValue } from '../../cluster/etcd-client/api/mvccpb/kv_pb.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { prefixRange } from '../../cluster/etcd-client/prefix-range.js';
import { deleteKey, put, unchanged, type TxnOperation } from '../../cluster/etcd-client/txn-operations.js';
import type { SecretPair } from '../../rpc/node-view.js';

export const secretPrefix = 's/';
export const secretKey = 's/nodes';
// These keys are separate from those of the store.
const keys = {
  secret: secretKey,
  commitSecret: 's/commits',
  rotation: 's/rotation',
  requested: 's/requested',
  retired: 's/retired',
};
const deadline = 3_000;
const maxRetired = 32;

export const secretPairSchema = z.object({
  secret: z.string(),
  commitSecret: z.string(),
});

const rotationSchema = z.object({
  /** The ids of all members, present or removed, that may know the newest secrets. */
  holders: z.array(z.string()),
  /** Accepted already, but not used yet. */
  next: secretPairSchema.optional(),
  /** Still accepted, but no longer used. */
  previous: secretPairSchema.optional(),
});

type RotationState = z.infer<typeof rotationSchema>;
export type StoredSecrets = RotationState & {
  readonly current: SecretPair;
  /** Accepted only for Witness requests. Newest first. */
  readonly retired: readonly SecretPair[];
  /** Of the rotation's state, and of the request for a rotation; 0 if there is none. */
  readonly revision: bigint;
  readonly requestRevision: bigint;
};

/** Has the secrets replaced although no member was removed. */
export const requestSecretRotation: TxnOperation = put(keys.requested, '');

export function randomSecret(): string {
  return randomBytes(32).toString('base64url');
}

/** `entries`: those with `secretPrefix`. Undefined if a secret is missing. */
export function decodeSecrets(entries: readonly KeyValue[]): StoredSecrets | undefined {
  const secret = find(entries, keys.secret)?.text;
  const commitSecret = find(entries, keys.commitSecret)?.text;
  if (secret === undefined || commitSecret === undefined) return undefined;
  const rotation = find(entries, keys.rotation);
  return {
    ...(rotation ? rotationSchema.parse(JSON.parse(rotation.text)) : { holders: [] }),
    current: { secret, commitSecret },
    retired: z.array(secretPairSchema).parse(JSON.parse(find(entries, keys.retired)?.text ?? '[]')),
    revision: rotation?.revision ?? 0n,
    requestRevision: find(entries, keys.requested)?.revision ?? 0n,
  };
}

function find(entries: readonly KeyValue[], name: string): { text: string; revision: bigint } | undefined {
  const entry = entries.find(({ key }) => Buffer.from(key).toString() === name);
  return entry && { text: Buffer.from(entry.value).toString(), revision: entry.modRevision };
}

/** The secrets that the nodes of a cluster share, in etcd. Methods throw EtcdError. */
export class NodeSecrets {
  private stored: StoredSecrets | undefined;

  constructor(private readonly client: Pick<EtcdClient, 'range' | 'txn'>) {}

  /** What this node uses. Undefined until `read` has succeeded. */
  get current(): SecretPair | undefined {
    return this.stored?.current;
  }

  /** What other nodes may use. */
  get accepted(): readonly SecretPair[] {
    const { current, next, previous } = this.stored ?? {};
    return [current, next, previous].filter((pair) => pair !== undefined);
  }

  /** Earlier secrets, which an old copy of a node's folder may still use. */
  get retired(): readonly SecretPair[] {
    return this.stored?.retired ?? [];
  }

  /** The first node that finds a secret missing creates it. `serializable`: needs no majority, but may be behind. */
  async read(serializable = true): Promise<StoredSecrets> {
    const { kvs } = await this.client.range({ ...prefixRange(secretPrefix), serializable }, { deadline });
    const stored = decodeSecrets(kvs);
    // A full etcd refuses every transaction with a put, even in the branch that is not taken.
    if (!stored) {
      const key = find(kvs, keys.secret) ? keys.commitSecret : keys.secret;
      await this.client.txn(
        { compare: [unchanged(key, 0n)], success: [put(key, randomSecret())] },
        { deadline },
      );
      return this.read(serializable);
    }
    this.adopt(stored);
    return stored;
  }

  /** Ignores an older state: concurrent reads can end in any order. */
  adopt(stored: StoredSecrets): void {
    if (!this.stored || stored.revision >= this.stored.revision) this.stored = stored;
  }

  /** Returns false if another node was faster. A new `next` fulfils the request for a rotation. */
  async write(before: StoredSecrets, state: RotationState, current?: SecretPair): Promise<boolean> {
    const compare = [
      unchanged(keys.rotation, before.revision),
      unchanged(keys.requested, before.requestRevision),
    ];
    const success = [put(keys.rotation, JSON.stringify(state))];
    if (current) success.push(put(keys.secret, current.secret), put(keys.commitSecret, current.commitSecret));
    if (before.previous && !state.previous)
      success.push(
        put(keys.retired, JSON.stringify([before.previous, ...before.retired].slice(0, maxRetired))),
      );
    if (state.next && !before.next) success.push(deleteKey(keys.requested));
    return (await this.client.txn({ compare, success }, { deadline })).succeeded;
  }
}
