import { z } from 'zod';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { put, unchanged, type TxnCompare } from '../../cluster/etcd-client/txn-operations.js';
import { AuthorityStore, joinPrefix, type Issuer } from '../pki/authority-store.js';
import { JoinError } from './join-error.js';

const stateKey = `${joinPrefix}state`;
const deadline = 3_000;
/** An attempt fails only because another one has succeeded. */
const maxAttempts = 100;

// Loose objects keep the fields that a newer node has written. Times are the service's, in milliseconds.
const tokenSchema = z.looseObject({
  id: z.string(),
  hash: z.string(),
  created: z.number(),
  expires: z.number(),
  uses: z.int(),
  maxUses: z.int(),
  revoked: z.boolean(),
  /** It was revoked after a non-member received a certificate with it. */
  hasStrays: z.boolean().optional(),
});

const enrolmentSchema = z.looseObject({
  /** The fingerprint of the node's key. */
  key: z.string(),
  tokenId: z.string(),
  nodeId: z.string(),
  address: z.string(),
  /** The member id of the dead node that it replaces. */
  replaces: z.string().optional(),
  /** Until when it can be admitted. */
  expires: z.number(),
  /** Whether the audit log has its entry. */
  audited: z.boolean(),
  /** Set by its admission. */
  memberId: z.string().optional(),
  /** The cluster removes the member because it has never started, so the node may ask again. */
  evicted: z.boolean().optional(),
});

const stateSchema = z.looseObject({ tokens: z.array(tokenSchema), enrolments: z.array(enrolmentSchema) });

export type TokenRecord = z.infer<typeof tokenSchema>;
export type EnrolmentRecord = z.infer<typeof enrolmentSchema>;
export type JoinState = z.infer<typeof stateSchema>;

/**
 * The tokens and enrolments of a cluster. Both lists are bounded and share one etcd key, so that one comparison keeps
 * uses exact and names unique. Methods throw EtcdError.
 */
export class JoinStore {
  constructor(private readonly client: Pick<EtcdClient, 'range' | 'txn'>) {}

  async read(): Promise<JoinState> {
    return (await this.load()).state;
  }

  /**
   * Stores what `apply` changes in the state, and runs it again after a conflict. Throws its errors, and JoinError
   * during a rotation of the authority.
   */
  async change<T>(apply: (state: JoinState, issuer: Issuer) => T | Promise<T>): Promise<T> {
    for (let attempt = 0; attempt < maxAttempts; attempt += 1) {
      const issuer = await new AuthorityStore(this.client).issuer();
      if (!issuer)
        throw new JoinError(
          'the cluster is rotating its certificate authority (CA), which revokes all tokens. Create a new token with "holdfast node token".',
        );
      const { state, guard } = await this.load();
      const before = JSON.stringify(state);
      const result = await apply(state, issuer);
      const after = JSON.stringify(state);
      if (after === before) return result;
      const txn = { compare: [issuer.guard, guard], success: [put(stateKey, after)] };
      if ((await this.client.txn(txn, { deadline })).succeeded) return result;
    }
    throw new JoinError('too many machines are joining at once. Try again.');
  }

  /** `guard`: fails a transaction if the state has changed. `serializable`: asks no other member, and may be behind. */
  async load(serializable = false): Promise<{ state: JoinState; guard: TxnCompare }> {
    const [entry] = (await this.client.range({ key: Buffer.from(stateKey), serializable }, { deadline })).kvs;
    return {
      state: entry
        ? stateSchema.parse(JSON.parse(Buffer.from(entry.value).toString()))
        : { tokens: [], enrolments: [] },
      guard: unchanged(stateKey, entry?.modRevision ?? 0n),
    };
  }
}

/** Whether the enrolment can still lead to an admission. */
export function isPending({ memberId, evicted, expires }: EnrolmentRecord, now: number): boolean {
  return (memberId === undefined || evicted === true) && now < expires;
}
