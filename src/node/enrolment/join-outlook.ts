import type { JoinOutlook } from '../pki/node-keys.js';
import { isPending, type EnrolmentRecord, type JoinStore } from './join-store.js';

/** Milliseconds for which an unused token shows that a machine is about to join. */
const freshTime = 10 * 60_000;

/** Throws EtcdError. */
export async function readJoinOutlook(
  store: JoinStore,
  now: number,
  serializable: boolean,
): Promise<JoinOutlook> {
  const { state, guard } = await store.load(serializable);
  const { tokens, enrolments } = state;
  const holder = ({ key, nodeId }: EnrolmentRecord) => ({ key, name: nodeId });
  const usable = tokens.filter(
    ({ revoked, expires, uses, maxUses }) => !revoked && now < expires && uses < maxUses,
  );
  const expired = enrolments.filter((one) => one.memberId === undefined && !isPending(one, now));
  const misused = tokens
    .filter(({ hasStrays }) => hasStrays)
    .map(({ id }) => ({ key: id, name: `a machine that used join token ${id}` }));
  return {
    admitted: new Map(
      enrolments.flatMap((one) => (one.memberId === undefined ? [] : [[one.memberId, holder(one)]])),
    ),
    pending: enrolments.filter((one) => isPending(one, now)).map(holder),
    lapsed: [...expired.map(holder), ...misused],
    freshToken: usable.find(({ uses, created }) => uses === 0 && now - created < freshTime)?.id,
    hasUsableToken: usable.length > 0,
    guard,
  };
}
