import { z } from 'zod';
import type { Credentials } from '../../cluster/certs/certificate-maker.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import {
  deleteKey,
  put,
  unchanged,
  type TxnCompare,
  type TxnOperation,
} from '../../cluster/etcd-client/txn-operations.js';

/** Outside the store's keys, so no export or backup has it. */
const authorityKey = 'p/authority';
/** The prefix of all join tokens and enrolments. A rotation deletes them. */
export const joinPrefix = 'j/';
/** The latest rotation that has begun by itself, until it is in the audit log. */
const unauditedKey = 'p/unaudited';
const deadline = 3_000;

const rotationSchema = z.object({
  /** Each step ends when all members have done it (authority-rotation.ts). */
  step: z.enum(['trust', 'reissue', 'distrust']),
  /** The new authority. */
  certificate: z.string(),
  /** The authorities that it replaces: more than one if an earlier rotation was abandoned. */
  previous: z.array(z.string()),
  /** The member id of the only node that has the new key. */
  coordinator: z.string(),
  /** The ids of the members that have done this step. */
  done: z.array(z.string()),
  /** The id of the one member that may restart. */
  restarting: z.string().optional(),
  /** By member id: the public key, and a certificate that this step accepts. */
  publicKeys: z.record(z.string(), z.string()),
  issued: z.record(z.string(), z.string()),
});

const stateSchema = z.union([
  z.object({ authority: z.object({ certificate: z.string(), key: z.string() }) }),
  z.object({ rotation: rotationSchema }),
]);

const causeSchema = z.object({ fingerprint: z.string(), strays: z.array(z.string()) });

/** `fingerprint`: of the new authority's key. `strays`: the machines that have made the rotation due. */
export type RotationCause = z.infer<typeof causeSchema>;
export type Rotation = z.infer<typeof rotationSchema>;
export type AuthorityState = z.infer<typeof stateSchema>;
/** Has neither an authority nor a rotation before the first start of the first node. */
export type StoredAuthority = {
  readonly authority?: Credentials;
  readonly rotation?: Rotation;
  readonly revision: bigint;
};

/** `guard`: fails a transaction if a rotation has begun since the authority was read. */
export type Issuer = Credentials & { readonly guard: TxnCompare };

/** For the transaction that begins a rotation. */
export function markUnaudited(cause: RotationCause): TxnOperation {
  return put(unauditedKey, JSON.stringify(cause));
}

/** The authority of a managed cluster in etcd. All methods throw EtcdError. */
export class AuthorityStore {
  constructor(private readonly client: Pick<EtcdClient, 'range' | 'txn'>) {}

  /** Undefined during a rotation, when no node may join. */
  async issuer(): Promise<Issuer | undefined> {
    const { authority, revision } = await this.read();
    return authority && { ...authority, guard: unchanged(authorityKey, revision) };
  }

  /** `serializable`: asks no other member, and may be behind. */
  async read(serializable = false): Promise<StoredAuthority> {
    const [entry] = (await this.client.range({ key: Buffer.from(authorityKey), serializable }, { deadline }))
      .kvs;
    if (!entry) return { revision: 0n };
    return {
      ...stateSchema.parse(JSON.parse(Buffer.from(entry.value).toString())),
      revision: entry.modRevision,
    };
  }

  /** Passes a rotation that is not in the audit log yet to `audit`, which has to be idempotent. Also throws its errors. */
  async auditPending(audit: (cause: RotationCause) => Promise<void>): Promise<void> {
    const [entry] = (await this.client.range({ key: Buffer.from(unauditedKey) }, { deadline })).kvs;
    if (!entry) return;
    await audit(causeSchema.parse(JSON.parse(Buffer.from(entry.value).toString())));
    const compare = [unchanged(unauditedKey, entry.modRevision)];
    await this.client.txn({ compare, success: [deleteKey(unauditedKey)] }, { deadline });
  }

  /** Returns false, and changes nothing, if the state has changed since `revision`, or a guard fails. */
  async write(
    revision: bigint,
    state: AuthorityState,
    also: readonly TxnOperation[] = [],
    guards: readonly TxnCompare[] = [],
  ): Promise<boolean> {
    const compare = [unchanged(authorityKey, revision), ...guards];
    const success = [put(authorityKey, JSON.stringify(state)), ...also];
    return (await this.client.txn({ compare, success }, { deadline })).succeeded;
  }
}
