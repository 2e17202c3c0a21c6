import type { Core } from '../../../chat/chat-host.js';
import { isId } from '../../../chat/context/ids.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { requireMember } from '../../../chat/people/restrictions.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import { encryptionLimits, historyInbox, maxOpaqueBytes } from '../../../model/content/encryption.js';
import { day } from '../../../platform/time/durations.js';
import type { SetupStore } from '../../workspace/admin/setup-store.js';
import type { SecurityNotices } from '../../messaging/notifications/security-notices.js';
import {
  approvedDevices,
  hashOf,
  publicKeysOf,
  readAccountKeys,
  readPersonKeys,
  requireKeyProof,
  type AccountKeys,
  type DeviceRow,
  type PersonKeys,
} from './account-keys.js';
import { encryptionReasons } from './reasons.js';
import {
  deleteAccountInbox,
  deleteReplaced,
  keptIdentities,
  type ReplacedRow,
} from './replaced-identities.js';
import {
  encryptionTables,
  type DehydratedRecord,
  type DeviceKeys,
  type IdentityRecord,
  type ReplacedRecord,
} from './tables.js';
import { checkBatch, checkName, checkOpaque, checkedDevice } from './validation.js';

const {
  identity,
  dehydrated,
  replaced,
  device,
  deviceMark,
  deviceCount,
  deviceInbox,
  deviceItem,
  accountInbox,
  accountItem,
  signature,
  trust,
  change,
} = encryptionTables;

/** Milliseconds for which a request for approval is shown. */
const requestLifetime = 10 * 60_000;
/** Each replacement makes all senders start a new key, so a dehydrated device is replaced early only if its inbox is large. */
const replacement = { items: 200, age: 7 * 24 * 3_600_000, bytes: 4_000_000 };

const endedAtOnce = 20;

export type OwnKeys = {
  readonly allowed: boolean;
  readonly identityId: string;
  readonly secrets: string;
  readonly devices: readonly {
    readonly sessionId: string;
    readonly device: DeviceKeys;
    readonly approved: boolean;
    readonly requestTime: Time | undefined;
  }[];
  readonly dehydrated: DehydratedRecord | undefined;
  readonly dehydratedIsDue: boolean;
  readonly mark: string;
  /** Oldest first. */
  readonly replaced: readonly (Omit<ReplacedRecord, 'proofHash'> & { readonly identityId: string })[];
};

type NewDehydrated = { readonly device?: DeviceKeys | undefined; readonly data: string };

export type NewIdentity = {
  readonly identityId: string;
  readonly previousIdentityId: string;
  readonly identity: string;
  readonly secrets: string;
  readonly keyProof: string;
  readonly dehydrated?: NewDehydrated | undefined;
  readonly lastItemId?: string | undefined;
  readonly previousKeyProof?: string;
};

type Dependencies = Pick<Core, 'context' | 'members' | 'service'> & {
  readonly setup: SetupStore;
  readonly securityNotices: SecurityNotices;
};

/** People's encryption identities and devices. */
export class Identities {
  constructor(private readonly core: Dependencies) {}

  async own({ accountId, sessionId }: Caller): Promise<OwnKeys> {
    const { store, now } = this.core.context;
    const [keys, allowed, [kept, marked]] = await Promise.all([
      this.keysOf(accountId),
      this.core.setup.allowsEncryption(),
      read(store, [replaced.range(accountId), deviceMark.at(accountId, sessionId)]),
    ]);
    const spare = keys.dehydrated;
    const inbox = spare && (await readRow(store, accountInbox.at(accountId, spare.deviceId)));
    const { count = 0, bytes = 0 } = inbox?.record ?? {};
    const isOld = now() - (spare?.createTime ?? 0) > replacement.age;
    const approved = approvedDevices(keys);
    return {
      allowed,
      identityId: keys.identity?.id ?? '',
      secrets: keys.identity?.secrets ?? '',
      devices: keys.devices.map((row) => ({
        sessionId: row.parts[1],
        device: publicKeysOf(row.record),
        approved: approved.includes(row),
        requestTime: now() - row.record.requestTime < requestLifetime ? row.record.requestTime : undefined,
      })),
      dehydrated: spare,
      dehydratedIsDue: bytes > replacement.bytes || (count > replacement.items && isOld),
      mark: marked?.record.mark ?? '',
      replaced: kept
        .filter(({ record }) => record.expireTime > now())
        .map(({ parts: [, identityId], record }) => {
          const { proofHash: _, ...shown } = record;
          return { identityId, ...shown };
        })
        .sort((a, b) => a.replaceTime - b.replaceTime),
    };
  }

  /**
   * An existing identity can be replaced even where encryption is forbidden, because a device may have been stolen.
   * `address`: the caller's, for the audit log.
   */
  async put({ accountId, sessionId }: Caller, request: NewIdentity, address = ''): Promise<void> {
    const { context, securityNotices } = this.core;
    const { store } = context;
    const { identityId: id, identity: keys, secrets, keyProof } = request;
    checkName(id);
    checkOpaque(keys, maxOpaqueBytes.key);
    checkOpaque(secrets, maxOpaqueBytes.document);
    checkOpaque(keyProof, maxOpaqueBytes.key);
    let isAnnounced = false;
    await transactAs(store, accountId, async (tx) => {
      let keptUntil: Time | undefined;
      const [stored, kept] = await Promise.all([
        tx.readRow(identity.at(accountId)),
        keptIdentities(context, tx, accountId),
      ]);
      const current = stored?.record;
      if (current?.id === id) return;
      if ((current?.id ?? '') !== request.previousIdentityId) throw new ChatError('ENCRYPTION_OUTDATED');
      // Under a kept identity's ID, its backed-up keys could be overwritten.
      if (kept.some(({ parts }) => parts[1] === id)) throw new ChatError('ENCRYPTION_INVALID');
      if (!current && !(await this.core.setup.allowsEncryption()))
        throw new ChatError(encryptionReasons.ENCRYPTION_FORBIDDEN);
      const proofHash = hashOf(request.previousKeyProof ?? '');
      const previous = await this.replaceDehydrated(tx, accountId, request, kept);
      if (current && previous && current.proofHash !== proofHash) {
        makeRoom(tx, kept, proofHash);
        keptUntil = await this.keep(tx, accountId, current, previous);
      } else if (previous) {
        deleteAccountInbox(tx, accountId, previous.deviceId);
        tx.delete(trust.range(accountId, request.previousIdentityId));
      }
      tx.put(identity.at(accountId), { id, keys, secrets, proofHash: hashOf(keyProof) }, { erase: true });
      tx.delete(signature.range(accountId));
      tx.put(change.at(accountId), {});
      if (!current) return;
      tx.useReserve();
      if (isAnnounced) return;
      // The log and the notice are in another partition. They come first, so that no replacement can go unnoticed.
      await this.logReplacement(accountId, address);
      await securityNotices.tellKeysReset({ accountId, sessionId, address, keptUntil });
      isAnnounced = true;
    });
  }

  async putSecrets(
    { accountId }: Caller,
    { keyProof, secrets }: { readonly keyProof: string; readonly secrets: string },
  ): Promise<void> {
    checkOpaque(secrets, maxOpaqueBytes.document);
    await transactAs(this.core.context.store, accountId, async (tx) => {
      const current = await requireKeyProof(tx, accountId, keyProof);
      tx.put(identity.at(accountId), { ...current, secrets }, { erase: true });
      tx.useReserve();
    });
  }

  async putDevice(
    { accountId, sessionId }: Caller,
    request: {
      readonly device?: DeviceKeys | undefined;
      readonly keyProof: string;
      readonly requestsApproval: boolean;
    },
  ): Promise<void> {
    const { store, now } = this.core.context;
    const given = checkedDevice(request.device);
    await transactAs(store, accountId, async (tx) => {
      // Every change of a device writes this row, so the checks below can't be overtaken.
      await Promise.all([tx.readRow(change.at(accountId)), keptIdentities(this.core.context, tx, accountId)]);
      const keys = await this.keysOf(accountId);
      if (!keys.identity) throw new ChatError(encryptionReasons.ENCRYPTION_DEVICE_UNAPPROVED);
      const identityId =
        request.keyProof === '' ? '' : (await requireKeyProof(tx, accountId, request.keyProof)).id;
      const own = keys.devices.find(({ parts }) => parts[1] === sessionId);
      const others = keys.devices.filter((row) => row !== own);
      const taken = [keys.dehydrated, ...others.map(({ record }) => record)];
      if (taken.some((one) => one?.deviceId === given.deviceId)) throw new ChatError('ENCRYPTION_INVALID');
      // Someone who has only signed in can fill the places of unapproved devices, but not those of approved ones.
      const rivals = others.filter(
        ({ record }) => (record.identityId === keys.identity?.id) === (identityId !== ''),
      );
      if (rivals.length >= encryptionLimits.devicesPerPerson)
        throw new ChatError(encryptionReasons.ENCRYPTION_DEVICES_TOO_MANY);
      deleteEnded(
        tx,
        keys.ended.filter(({ parts }) => parts[1] !== sessionId),
      );
      if (own && own.record.deviceId !== given.deviceId) deleteInbox(tx, own);
      if (own?.record.deviceId !== given.deviceId)
        tx.put(deviceCount.at(accountId), { count: keys.deviceCount + 1 });
      const requestTime = request.requestsApproval ? now() : 0;
      tx.put(device.at(accountId, sessionId), { ...given, identityId, requestTime });
      tx.put(change.at(accountId), {});
      tx.useReserve();
    });
  }

  async putDehydrated(
    { accountId }: Caller,
    request: Pick<NewIdentity, 'keyProof' | 'dehydrated' | 'lastItemId'> & {
      readonly previousDeviceId: string;
    },
  ): Promise<void> {
    await transactAs(this.core.context.store, accountId, async (tx) => {
      await requireKeyProof(tx, accountId, request.keyProof);
      const [stored, kept] = await Promise.all([
        tx.readRow(dehydrated.at(accountId)),
        keptIdentities(this.core.context, tx, accountId),
      ]);
      const current = stored?.record.deviceId;
      if (current === request.dehydrated?.device?.deviceId) return;
      if (current !== request.previousDeviceId) throw new ChatError('ENCRYPTION_OUTDATED');
      await this.replaceDehydrated(tx, accountId, request, kept);
      deleteAccountInbox(tx, accountId, request.previousDeviceId);
      tx.useReserve();
    });
  }

  async keys(
    caller: Caller,
    {
      accountIds,
      usernames,
    }: { readonly accountIds: readonly string[]; readonly usernames: readonly string[] },
  ): Promise<readonly PersonKeys[]> {
    checkBatch([...accountIds, ...usernames]);
    if (usernames.length > 0) requireMember(caller);
    const named = usernames.length > 0 ? await this.core.members.findAccounts(caller, usernames) : [];
    return readPersonKeys(this.core.context, caller.accountId, [
      ...new Set([...accountIds.filter(isId), ...named]),
    ]);
  }

  async putSignature(
    { accountId }: Caller,
    request: { readonly keyProof: string; readonly accountId: string; readonly signature: string },
  ): Promise<void> {
    checkOpaque(request.signature, maxOpaqueBytes.key);
    const [other] = await readAccountKeys(this.core.context, [request.accountId].filter(isId));
    if (!other?.identity) throw new ChatError(encryptionReasons.ENCRYPTION_KEYS_MISSING);
    await transactAs(this.core.context.store, accountId, async (tx) => {
      await requireKeyProof(tx, accountId, request.keyProof);
      tx.put(signature.at(accountId, other.accountId), { signature: request.signature });
      tx.put(change.at(accountId), {});
    });
  }

  /** Returns until when. */
  private async keep(
    tx: Transaction,
    accountId: string,
    { id, secrets, proofHash }: IdentityRecord,
    { deviceId, data }: DehydratedRecord,
  ): Promise<Time> {
    const [, [last]] = await tx.read([
      accountInbox.at(accountId, historyInbox),
      accountItem.range(accountId, historyInbox).last(1),
    ]);
    const replaceTime = this.core.context.now();
    const expireTime = replaceTime + encryptionLimits.replacedDays * day;
    const historyItemId = last?.parts[2] ?? '';
    tx.put(replaced.at(accountId, id), {
      secrets,
      proofHash,
      deviceId,
      data,
      historyItemId,
      replaceTime,
      expireTime,
    });
    return expireTime;
  }

  private async logReplacement(accountId: string, address: string): Promise<void> {
    const { username } = await this.keysOf(accountId);
    await this.core.service.log(
      { kind: 'account', accountId, address },
      { action: 'encryption.replace', actor: username, subjectId: accountId, subject: username },
    );
  }

  private async keysOf(accountId: string): Promise<AccountKeys> {
    const [keys] = await readAccountKeys(this.core.context, [accountId]);
    if (!keys) throw new ChatError('SESSION_ENDED');
    return keys;
  }

  /**
   * Returns the previous device, whose inbox is left to the caller. With `lastItemId`, fails if a key has arrived that the
   * client hasn't moved into the backup.
   */
  private async replaceDehydrated(
    tx: Transaction,
    accountId: string,
    { dehydrated: given, lastItemId }: Pick<NewIdentity, 'dehydrated' | 'lastItemId'>,
    kept: readonly ReplacedRow[],
  ): Promise<DehydratedRecord | undefined> {
    const { data = '' } = given ?? {};
    const keys = checkedDevice(given?.device);
    checkOpaque(data, maxOpaqueBytes.dehydrated);
    const previous = (await tx.readRow(dehydrated.at(accountId)))?.record;
    // The next replacement would delete the inbox of that ID.
    if ([previous, ...kept.map(({ record }) => record)].some((one) => one?.deviceId === keys.deviceId))
      throw new ChatError('ENCRYPTION_INVALID');
    if (previous) {
      const items = accountItem.range(accountId, previous.deviceId);
      const [, [last]] = await tx.read([accountInbox.at(accountId, previous.deviceId), items.last(1)]);
      if (lastItemId !== undefined && lastItemId !== (last?.parts[2] ?? ''))
        throw new ChatError('ENCRYPTION_OUTDATED');
    }
    tx.put(dehydrated.at(accountId), { ...keys, data, createTime: this.core.context.now() }, { erase: true });
    return previous;
  }
}

/** Further resets must not push out the real owner's identity, so only one whose proof the caller has can go. */
function makeRoom(tx: Transaction, kept: readonly ReplacedRow[], proofHash: string): void {
  if (kept.length < encryptionLimits.replacedIdentities) return;
  const own = kept.find(({ record }) => record.proofHash === proofHash);
  if (!own) throw new ChatError(encryptionReasons.ENCRYPTION_RESETS_TOO_MANY);
  deleteReplaced(tx, own);
}

/** Deletes as many devices as fit beside the commit's other writes. Later commits delete the rest. */
export function deleteEnded(tx: Transaction, ended: readonly DeviceRow[]): void {
  for (const row of ended.slice(0, endedAtOnce)) {
    tx.delete(row);
    tx.delete(deviceMark.at(...row.parts));
    deleteInbox(tx, row);
  }
}

function deleteInbox(tx: Transaction, { parts: [accountId], record: { deviceId } }: DeviceRow): void {
  tx.delete(deviceInbox.at(accountId, deviceId));
  tx.delete(deviceItem.range(accountId, deviceId));
}
