import { EtcdError, type EtcdErrorCode } from './etcd-error.js';

// Most of etcd's errors differ only in their text (api/v3rpc/rpctypes/error.go). This table only has texts
// that etcd sends before it proposes the request, or when applying it had no effect. The exception is
// NO_SPACE, which proves nothing. Some texts are missing on purpose, because the request may still be applied
// later: all forms of "request timed out", "leader changed", and "server stopped".
const texts = new Map<string, EtcdErrorCode>([
  ['etcdserver: no leader', 'NO_LEADER'],
  ['etcdserver: rpc not supported for learner', 'LEARNER'],
  ['etcdserver: too many requests', 'BUSY'],
  ['etcdserver: not capable', 'BUSY'],
  ['etcdserver: mvcc: database space exceeded', 'NO_SPACE'],
  ['etcdserver: mvcc: required revision has been compacted', 'COMPACTED'],
  ['etcdserver: mvcc: required revision is a future revision', 'INVALID'],
  ['etcdserver: key is not provided', 'INVALID'],
  ['etcdserver: key not found', 'INVALID'],
  ['etcdserver: too many operations in txn request', 'INVALID'],
  ['etcdserver: duplicate key given in txn request', 'INVALID'],
  ['etcdserver: request is too large', 'INVALID'],
  ['etcdserver: given member URLs are invalid', 'INVALID'],
  ['etcdserver: member not found', 'MEMBER_NOT_FOUND'],
  ['etcdserver: member ID already exist', 'MEMBER_EXISTS'],
  ['etcdserver: Peer URLs already exists', 'MEMBER_EXISTS'],
  ['etcdserver: can only promote a learner member', 'MEMBER_NOT_LEARNER'],
  ['etcdserver: can only promote a learner member which is in sync with leader', 'LEARNER_NOT_READY'],
  ['etcdserver: too many learner members in cluster', 'TOO_MANY_LEARNERS'],
  ['etcdserver: unhealthy cluster', 'UNHEALTHY'],
  ['etcdserver: re-configuration failed due to not enough started members', 'UNHEALTHY'],
  ['etcdserver: not leader', 'NOT_LEADER'],
  ['etcdserver: bad leader transferee', 'BAD_TRANSFEREE'],
  ['etcdserver: corrupt cluster', 'CORRUPT'],
]);

/** gRPC's status for a method that the server does not have. */
const unimplemented = 12;

/** Converts the status and the message with which etcd has ended a call. */
export function toEtcdError(status: number, details: string, method: string): EtcdError {
  return new EtcdError(codeOf(status, details, method), `etcd ${method}: ${details}`);
}

function codeOf(status: number, details: string, method: string): EtcdErrorCode {
  const known = texts.get(details);
  // The member forwards a promotion to the leader and repeats this, so a leader may have accepted it.
  if (known === 'NO_LEADER' && method === 'MemberPromote') return 'OUTCOME_UNKNOWN';
  if (known) return known;
  return status === unimplemented ? 'INVALID' : 'OUTCOME_UNKNOWN';
}
