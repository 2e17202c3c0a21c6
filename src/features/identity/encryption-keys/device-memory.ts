import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { encryptionLimits, maxOpaqueBytes } from '../../../model/content/encryption.js';
import { requireKeyProof } from './account-keys.js';
import { encryptionReasons } from './reasons.js';
import { encryptionTables, type RosterEntry } from './tables.js';
import { checkBatch, checkName, checkOpaque } from './validation.js';

const { identity, trust, device, deviceMark, change } = encryptionTables;

type TrustPart = RosterEntry & { readonly index: number };

/** Remembers what a new or restored device can't know: whom its user trusts, and how far its keys were used. */
export class DeviceMemory {
  constructor(private readonly core: Pick<Core, 'context'>) {}

  async trust({ accountId }: Caller, identityId: string): Promise<{ parts: TrustPart[]; current: boolean }> {
    checkName(identityId);
    const [rows, own] = await read(this.core.context.store, [
      trust.range(accountId, identityId),
      identity.at(accountId),
    ]);
    const all = rows.map(({ parts: [, , index], record }) => ({ index, ...record }));
    return { parts: all, current: own?.record.id === identityId };
  }

  async putTrust(
    { accountId }: Caller,
    request: {
      readonly keyProof: string;
      readonly parts: readonly TrustPart[];
      readonly previousSignatures: readonly string[];
    },
  ): Promise<{ outdated: boolean }> {
    const { keyProof, parts, previousSignatures } = request;
    checkBatch(previousSignatures);
    for (const [i, { index, statement, signature }] of parts.entries()) {
      if (index >= encryptionLimits.trustParts || index <= (parts[i - 1]?.index ?? -1))
        throw new ChatError('ENCRYPTION_INVALID');
      if (Buffer.byteLength(statement) > maxOpaqueBytes.document)
        throw new ChatError(encryptionReasons.ENCRYPTION_CONTACTS_TOO_MANY);
      checkOpaque(signature, maxOpaqueBytes.key);
    }
    return transactAs(this.core.context.store, accountId, async (tx) => {
      const { id } = await requireKeyProof(tx, accountId, keyProof);
      const stored = await tx.read(parts.map(({ index }) => trust.at(accountId, id, index)));
      if (stored.some((row) => row && !previousSignatures.includes(row.record.signature)))
        return { outdated: true };
      for (const { index, statement, signature } of parts)
        tx.put(trust.at(accountId, id, index), { statement, signature });
      tx.put(change.at(accountId), {});
      tx.useReserve();
      return { outdated: false };
    });
  }

  /** Returns the session's mark afterward. */
  async advance(
    { accountId, sessionId }: Caller,
    previous: readonly string[],
    next: string,
  ): Promise<string> {
    checkBatch(previous);
    checkName(next);
    return transactAs(this.core.context.store, accountId, async (tx) => {
      const place = deviceMark.at(accountId, sessionId);
      const [own, stored] = await tx.read([device.at(accountId, sessionId), place]);
      // Only the deletion of a device deletes its mark.
      if (!own) throw new ChatError('ENCRYPTION_OUTDATED');
      if (stored && !previous.includes(stored.record.mark)) return stored.record.mark;
      tx.put(place, { mark: next });
      tx.useReserve();
      return next;
    });
  }
}
