import { EtcdError } from '../../src/cluster/etcd-client/etcd-error.js';
import { repeated } from '../testkit/client/repeated.js';

/** Repeats a call to etcd while leadership moves or the member starts again. For calls that may be made twice. */
export async function surely<T>(call: () => Promise<T>): Promise<T> {
  const isPassing = (error: unknown) =>
    error instanceof EtcdError && ['OUTCOME_UNKNOWN', 'NOT_SENT'].includes(error.code);
  return repeated('the member answers', call, isPassing);
}
