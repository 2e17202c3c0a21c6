import { createHash } from 'node:crypto';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { encryptionReasons } from './reasons.js';
import { encryptionTables, type DehydratedRecord, type DeviceKeys, type IdentityRecord } from './tables.js';

const { identity, dehydrated, device, deviceCount, signature, change } = encryptionTables;

export type DeviceRow = RowOf<typeof device>;

/** One person's stored keys. */
export type AccountKeys = {
  readonly accountId: string;
  readonly username: string;
  readonly isDisabled: boolean;
  readonly identity: IdentityRecord | undefined;
  readonly dehydrated: DehydratedRecord | undefined;
  /** The devices whose sessions last. */
  readonly devices: readonly DeviceRow[];
  /** The other ones. Nobody sees them, and the next change of the person's keys deletes them. */
  readonly ended: readonly DeviceRow[];
  /** How many devices the person has ever had. */
  readonly deviceCount: number;
};

/** What one person may see of another's keys. */
export type PersonKeys = Pick<AccountKeys, 'accountId' | 'username'> & {
  readonly version: string;
  readonly identity: string;
  readonly devices: readonly DeviceKeys[];
  readonly signature: string;
  /** How many devices have signed out or expired. */
  readonly formerDevices: number;
  readonly disabled?: boolean;
};

type Reading = Pick<ChatContext, 'store' | 'now'>;

/** Omits accounts that are deleted or being deleted. */
export async function readAccountKeys(
  { store, now }: Reading,
  accountIds: readonly string[],
): Promise<AccountKeys[]> {
  const found = await read(
    store,
    accountIds.map(
      (id) =>
        [
          tables.profile.at(id),
          identity.at(id),
          dehydrated.at(id),
          device.range(id),
          deviceCount.at(id),
        ] as const,
    ),
  );
  const sessions = await read(
    store,
    found.map(([, , , rows]) => rows.map(({ parts }) => tables.session.at(...parts))),
  );
  return found.flatMap(([profile, own, spare, rows, counted], i) => {
    if (!profile || profile.record.state === 'deleting') return [];
    const devices = rows.filter((_, k) => (sessions[i]?.[k]?.record.expireTime ?? 0) > now());
    return {
      accountId: profile.parts[0],
      username: profile.record.username,
      isDisabled: profile.record.state === 'disabled',
      identity: own?.record,
      dehydrated: spare?.record,
      devices,
      ended: rows.filter((row) => !devices.includes(row)),
      deviceCount: Math.max(counted?.record.count ?? 0, devices.length),
    };
  });
}

export function approvedDevices({ devices, identity: own }: AccountKeys): readonly DeviceRow[] {
  return devices.filter(({ record }) => record.identityId === own?.id);
}

export async function readPersonKeys(
  context: Reading,
  readerId: string,
  accountIds: readonly string[],
): Promise<PersonKeys[]> {
  const all = await readAccountKeys(context, accountIds);
  const [signatures, changed] = await read(context.store, [
    all.map(({ accountId }) => signature.at(readerId, accountId)),
    change.at(readerId),
  ]);
  return all.map((keys, i) => {
    const { accountId, username } = keys;
    const rows = accountId === readerId ? keys.devices : approvedDevices(keys);
    const records = [...rows.map(({ record }) => record), ...(keys.dehydrated ? [keys.dehydrated] : [])];
    const shown = {
      accountId,
      identity: keys.identity?.keys ?? '',
      devices: records.map(publicKeysOf),
      signature: signatures[i]?.record.signature ?? '',
      formerDevices: keys.deviceCount - keys.devices.length,
      ...(keys.isDisabled && { disabled: true, devices: [] }),
    };
    // This tells the reader's devices that another one has changed whom they trust.
    const revision = accountId === readerId ? String(changed?.revision) : '';
    return { ...shown, username, version: hashOf(JSON.stringify(shown) + revision).slice(0, 22) };
  });
}

export function publicKeysOf({ deviceId, keys, fallbackKey }: DeviceKeys): DeviceKeys {
  return { deviceId, keys, fallbackKey };
}

/** Makes the commit depend on the identity whose proof the caller has. Throws ENCRYPTION_DEVICE_UNAPPROVED. */
export async function requireKeyProof(
  tx: Transaction,
  accountId: string,
  keyProof: string,
): Promise<IdentityRecord> {
  const stored = await tx.readRow(identity.at(accountId));
  if (stored?.record.proofHash !== hashOf(keyProof))
    throw new ChatError(encryptionReasons.ENCRYPTION_DEVICE_UNAPPROVED);
  return stored.record;
}

export function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url');
}
