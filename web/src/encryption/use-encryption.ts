import {
  EncryptionClient,
  type EncryptionOverview,
} from '../../../src/client/encryption/encryption-client.js';
import type { EncryptionStatus } from '../../../src/client/encryption/encryption.js';
import type { ChatEvent } from '../../../src/client/types.js';
import type { OpenSession } from '../session/app.js';
import { usePersistence } from '../session/session-context.js';
import { sharedList, useLiveList, type ListSource } from '../session/use-live-list.js';
import { asClientError, reportFailure } from './encryption-failure.js';
import { supportsEncryption } from './key-databases.js';
import { encryptionOf } from './encryption-of.js';

/** A device's keys end with its session. */
const changed = ({ type }: ChatEvent) => type === 'encryptionChanged' || type === 'devicesChanged';

export const ownOverview: ListSource<EncryptionOverview> = {
  load: async (client, signal) => [await EncryptionClient.of(client).overview({ signal })],
  changed,
  isShared: true,
};

export const ownStatus: ListSource<EncryptionStatus | 'unsupported'> = {
  async load(client, signal) {
    if (!supportsEncryption()) return ['unsupported'];
    const overview = await EncryptionClient.of(client).overview({ signal });
    if (!overview.isSetUp) return [{ ...overview, state: 'new', lacksRecoveryKey: false }];
    try {
      return [await (await encryptionOf(client)).status({ signal })];
    } catch (cause) {
      const error = asClientError(cause);
      if (error !== cause && !signal.aborted) reportFailure(error);
      throw error;
    }
  },
  changed,
  isShared: true,
};

/** What the servers say about the user's encryption. Undefined while it loads. Never loads the library. */
export function useEncryptionOverview(): EncryptionOverview | undefined {
  return useLiveList(ownOverview).items?.[0];
}

/**
 * Whether this device has the user's keys. Loads the library only if the user has set up encryption. Undefined while it
 * loads, and after a failure, which is retried. `StatusProblem` shows that failure.
 */
export function useEncryptionStatus(): EncryptionStatus | 'unsupported' | undefined {
  const status = useLiveList(ownStatus).items?.[0];
  return useSupportsEncryption() ? status : 'unsupported';
}

export function useSupportsEncryption(): boolean {
  return usePersistence().lasts && supportsEncryption();
}

/** Loads both again. No event tells that an admin has allowed encryption. */
export async function refreshEncryption(open: OpenSession): Promise<void> {
  await Promise.all([sharedList(open, ownOverview).load(), sharedList(open, ownStatus).load()]);
}
