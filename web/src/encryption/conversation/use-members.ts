import { useEffect } from 'react';
import type { EncryptedMember } from '../../../../src/client/encryption/encryption.js';
import { useSession } from '../../session/session-context.js';
import { sharedList, useLiveList, type ListSource, type ShownList } from '../../session/use-live-list.js';
import { asClientError } from '../encryption-failure.js';
import { encryptionOf } from '../encryption-of.js';

const sources = new Map<string, ListSource<EncryptedMember>>();

function sourceOf(id: string): ListSource<EncryptedMember> {
  const source = sources.get(id) ?? {
    async load(client, signal) {
      try {
        return await (await encryptionOf(client)).members(id, { signal });
      } catch (error) {
        throw asClientError(error);
      }
    },
    changed: (event) =>
      event.type === 'encryptionChanged' ||
      (event.type === 'message' &&
        event.message.conversationId === id &&
        (event.message.event !== undefined || event.message.encryption === 'untrusted')),
    isShared: true,
  };
  sources.set(id, source);
  return source;
}

/**
 * The other members, as this device judges them. The device must have keys. No event tells of another person's new keys,
 * so the members are loaded again for each component, and whenever `turn` changes.
 */
export function useMembers(id: string, turn = ''): ShownList<EncryptedMember> {
  const open = useSession();
  useEffect(() => {
    void sharedList(open, sourceOf(id)).load();
  }, [open, id, turn]);
  return useLiveList(sourceOf(id));
}
