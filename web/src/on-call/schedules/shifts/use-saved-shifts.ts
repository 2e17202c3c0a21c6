import { useEffect, useState } from 'react';
import { readOnCallCopy, type OnCallCopy } from '../../../../../src/client/offline-copy/on-call-copy.js';
import { copyStoreOf, isCopyOn, onCopyChange } from '../../../offline-copy/page-copy.js';
import { useSession } from '../../../session/session-context.js';

/** The schedules in the offline copy, which is read only while `isWanted`. */
export function useSavedShifts(isWanted: boolean): OnCallCopy | undefined {
  const { saved, session, model } = useSession();
  const { accountId } = saved;
  const { generation } = session.client.rewinds;
  const [copy, setCopy] = useState<OnCallCopy>();
  useEffect(() => {
    if (!isWanted) return;
    const store = copyStoreOf(accountId);
    let reads = 0;
    const read = async (): Promise<void> => {
      const turn = (reads += 1);
      const found = isCopyOn() ? await readOnCallCopy(store, generation).catch(() => undefined) : undefined;
      if (turn !== reads) return;
      const { people } = model;
      people.learn(found?.people.filter((one) => people.known([one.accountId]).length === 0) ?? []);
      setCopy(found);
    };
    void read();
    const unlisten = onCopyChange(() => void read());
    return () => {
      reads += 1;
      unlisten();
      setCopy(undefined);
    };
  }, [isWanted, accountId, generation, model]);
  return isWanted ? copy : undefined;
}
