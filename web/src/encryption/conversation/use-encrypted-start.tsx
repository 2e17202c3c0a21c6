import { useState } from 'react';
import type { Encryption } from '../../../../src/client/encryption/encryption.js';
import type { Conversation } from '../../../../src/client/types.js';
import { go } from '../../navigation/route.js';
import { useSession } from '../../session/session-context.js';
import { asClientError } from '../encryption-failure.js';
import { KeysDialog } from '../keys-dialog.js';
import { encryptionOf } from '../encryption-of.js';
import { ownStatus, useEncryptionOverview } from '../use-encryption.js';
import { useAdmission, type Admission } from './use-admission.js';

type Create = (encryption: Encryption) => Promise<Pick<Conversation, 'id'>>;

type EncryptedStart = Admission & {
  /** Whether the workspace allows new encrypted conversations. */
  readonly isAllowed: boolean;
  /** Creates a conversation and opens it. A device without keys gets them first, in `dialog`. */
  readonly start: (create: Create) => void;
};

/** `useAdmission` for a screen that can also start an encrypted conversation. Loads the library only in `start`. */
export function useEncryptedStart(): EncryptedStart {
  const { client } = useSession().session;
  const action = useAdmission();
  const [waiting, setWaiting] = useState<{ readonly create: Create }>();
  const attempt = async (create: Create) => {
    try {
      const [status] = await ownStatus.load(client, new AbortController().signal);
      if (status === 'unsupported' || status?.state !== 'ready') setWaiting({ create });
      else go({ page: 'conversation', id: (await create(await encryptionOf(client))).id });
    } catch (error) {
      throw asClientError(error);
    }
  };
  const start = (create: Create) => void action.run(async () => attempt(create));
  return {
    ...action,
    isAllowed: useEncryptionOverview()?.isAllowed === true,
    start,
    dialog: waiting ? (
      <KeysDialog onClose={() => setWaiting(undefined)} onReady={() => start(waiting.create)} />
    ) : (
      action.dialog
    ),
  };
}
