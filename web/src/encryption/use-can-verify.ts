import { useCallback } from 'react';
import { EncryptionService } from '../../../src/api/holdfast/v1/encryption_pb.js';
import { unary } from '../../../src/client/rpc/service-client.js';
import { useSession } from '../session/session-context.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { useEncryptionOverview } from './use-encryption.js';

/** Whether the user and this other person have both set up encryption. Doesn't load the library. */
export function useCanVerify(accountId: string | undefined): boolean {
  const { client } = useSession().session;
  const isSetUp = useEncryptionOverview()?.isSetUp === true;
  const load = useCallback(
    async (signal: AbortSignal) => {
      if (!isSetUp || accountId === undefined) return false;
      const request = unary(EncryptionService.method.getKeys, { accountIds: [accountId] });
      const { people } = await client.extend(async (failover) => failover.repeat(request, { signal }));
      return people.some(({ identity }) => identity !== '');
    },
    [accountId, client, isSetUp],
  );
  return useLoaded(load).value === true;
}
