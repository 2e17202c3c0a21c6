import { useEffect, useRef } from 'react';
import type { Encryption } from '../../../../src/client/encryption/encryption.js';
import { useSession } from '../../session/session-context.js';
import { useAction, type Action } from '../../ui/feedback/use-action.js';
import { asClientError, reportFailure } from '../encryption-failure.js';
import { showRecoveryKey } from '../new-recovery-key.js';
import { encryptionOf } from '../encryption-of.js';
import { refreshEncryption } from '../use-encryption.js';

type KeyAction = Omit<Action, 'run'> & {
  readonly run: (work: (encryption: Encryption) => Promise<unknown>) => Promise<boolean>;
  /** For work that returns a new recovery key. */
  readonly create: (work: (encryption: Encryption) => Promise<string>) => Promise<boolean>;
};

/** Like `useAction`. It also shows the library's failures, and failures that come after the dialog has closed. */
export function useKeyAction(): KeyAction {
  const open = useSession();
  const action = useAction();
  const isShown = useRef(false);
  useEffect(() => {
    isShown.current = true;
    return () => void (isShown.current = false);
  }, []);
  const run: KeyAction['run'] = async (work) =>
    action.run(async () => {
      try {
        await work(await encryptionOf(open.session.client));
      } catch (error) {
        if (!isShown.current) reportFailure(error);
        void refreshEncryption(open);
        throw asClientError(error);
      }
      await refreshEncryption(open);
    });
  const create: KeyAction['create'] = async (work) =>
    run(async (encryption) => showRecoveryKey(open.saved.accountId, async () => work(encryption)));
  return { ...action, run, create };
}
