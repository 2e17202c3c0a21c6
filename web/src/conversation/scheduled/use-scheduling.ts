import { ClientError } from '../../../../src/client/client-error.js';
import { useSession } from '../../session/session-context.js';
import { useAction, type Action } from '../../ui/feedback/use-action.js';
import { t } from '../../i18n/translate.js';

/** Like `useAction`. Nothing waits for a connection here, because its time might pass meanwhile. */
export function useScheduling(): Action {
  const { model } = useSession();
  const { run, ...state } = useAction();
  const ifOnline = async (action: () => Promise<unknown>) => {
    const { connection } = model.getSnapshot();
    if (connection.state === 'reconnecting' || !navigator.onLine)
      throw new ClientError(ClientError.lost().code, 'OFFLINE', t('messages.scheduled.offline'));
    await action();
  };
  return { ...state, run: async (action) => run(async () => ifOnline(action)) };
}
