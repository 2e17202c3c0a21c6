import type { MessageInitShape } from '@bufbuild/protobuf';
import type {
  CommitOutcome,
  CommitOutcomeSchema,
  ForwardedCommit,
  ForwardedCommitSchema,
  KeyWrite,
  KeyWriteSchema,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { StoreError, type StoreErrorCode } from '../../storage/kv/store-error.js';
import type { Commit, CommitResult, Write } from '../../storage/kv/store.js';

/** A revision that no key has, so that the check fails. */
const neverHeld = -1n;

/** Error codes that nodes send to each other. */
const codes = new Set<string>([
  'UNAVAILABLE',
  'UNKNOWN_OUTCOME',
  'INVALID',
  'OUT_OF_SPACE',
  'CLOSED',
] satisfies StoreErrorCode[]);

/** `expires`: when the caller gives up, on the other node's clock. */
export function encodeCommit(
  number: number,
  expires: number,
  { checks, writes, canWait = false }: Commit,
): MessageInitShape<typeof ForwardedCommitSchema> {
  return {
    number,
    expires,
    canWait,
    checks: checks.map(({ key, revision }) => ({ key, revision: encodeRevision(revision) })),
    writes: writes.map(encodeWrite),
  };
}

export function decodeCommit({ checks, writes, canWait }: ForwardedCommit): Commit {
  return {
    checks: checks.map(({ key, revision }) => ({ key, revision: revision === 0n ? null : Number(revision) })),
    writes: writes.map(decodeWrite),
    ...(canWait && { canWait }),
  };
}

export function encodeOutcome(
  number: number,
  outcome: CommitResult | StoreError,
): MessageInitShape<typeof CommitOutcomeSchema> {
  if (outcome instanceof StoreError) return { number, error: outcome.code, message: outcome.message };
  const revision = BigInt(outcome.revision ?? 0);
  return outcome.ok ? { number, revision } : { number, failedRevision: revision };
}

/** Throws StoreError. */
export function decodeOutcome({ revision, failedRevision, error, message }: CommitOutcome): CommitResult {
  // A newer node may send a code that this program does not know. The outcome is unknown then.
  if (error !== '')
    throw new StoreError(codes.has(error) ? (error as StoreErrorCode) : 'UNKNOWN_OUTCOME', message);
  if (failedRevision > 0n) return { ok: false, revision: Number(failedRevision) };
  return revision === 0n ? { ok: false } : { ok: true, revision: Number(revision) };
}

function encodeRevision(revision: number | null): bigint {
  if (revision === null) return 0n;
  return Number.isSafeInteger(revision) && revision > 0 ? BigInt(revision) : neverHeld;
}

function encodeWrite(write: Write): MessageInitShape<typeof KeyWriteSchema> {
  switch (write.type) {
    case 'put':
      return { key: write.key, change: { case: 'value', value: write.value }, erase: write.erase === true };
    case 'delete':
      return { key: write.key };
    case 'deleteRange':
      return { key: write.start, change: { case: 'end', value: write.end } };
  }
}

function decodeWrite({ key, change, erase }: KeyWrite): Write {
  if (change.case === 'value') return { type: 'put', key, value: change.value, ...(erase && { erase }) };
  if (change.case === 'end') return { type: 'deleteRange', start: key, end: change.value };
  return { type: 'delete', key };
}
