import { createHash } from 'node:crypto';

/** The id that clients see. etcd's own id is part of what its Raft port checks. */
export function publicClusterId(etcdClusterId: string): string {
  return createHash('sha256').update(etcdClusterId).digest('base64url');
}
