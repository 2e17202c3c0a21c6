import type { Core } from '../../../chat/chat-host.js';
import { isId } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { historyInbox, isEncrypted, maxOpaqueBytes } from '../../../model/content/encryption.js';
import { readAccountKeys, requireKeyProof, type AccountKeys } from './account-keys.js';
import { deleteEnded } from './identities.js';
import { encryptionReasons } from './reasons.js';
import { keptIdentities } from './replaced-identities.js';
import { encryptionTables, type InboxHeadRecord, type ItemRecord } from './tables.js';
import { checkBatch, checkName, checkOpaque } from './validation.js';

const { identity, dehydrated, device, accountShare, change } = encryptionTables;

const kinds = {
  device: { head: encryptionTables.deviceInbox, item: encryptionTables.deviceItem },
  account: { head: encryptionTables.accountInbox, item: encryptionTables.accountItem },
};

/** A device that misses an item gets its key from the backup or the dehydrated device, so a full inbox drops items. */
const maxDeviceBytes = 2_000_000;
/** The other inboxes refuse items instead. They limit each sender, so that nobody can block another member's sends. */
const maxSenderBytes = { dehydrated: 8_000_000, history: 32_000_000 };

const emptyHead: InboxHeadRecord = { last: 0, count: 0, bytes: 0 };
const pageSize = 50;
/** The bytes of all items in a request. They may all go into one commit. */
const maxRequestBytes = 512 * 1_024;

export type OutgoingItem = { readonly accountId: string; readonly inbox: string; readonly content: string };

type Kind = (typeof kinds)[keyof typeof kinds];

/** Holds encrypted keys for each device until it has fetched them. */
export class Inboxes {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses'>) {}

  /** Returns whether a recipient or an inbox no longer exists. */
  async send(caller: Caller, conversationId: string, items: readonly OutgoingItem[]): Promise<boolean> {
    checkBatch(items);
    for (const { inbox, content } of items) {
      checkName(inbox);
      checkOpaque(content, maxOpaqueBytes.document);
    }
    if (bytesOf(items) > maxRequestBytes) throw new ChatError('ENCRYPTION_INVALID');
    const wanted = [...new Set(items.map(({ accountId }) => accountId))];
    const recipients = await this.recipientsAmong(caller, conversationId, wanted);
    const from = { senderId: caller.accountId, conversationId };
    const complete = await Promise.all(
      recipients.map(async (keys) =>
        this.deliver(
          keys,
          from,
          items.filter(({ accountId }) => accountId === keys.accountId),
        ),
      ),
    );
    return recipients.length < wanted.length || complete.includes(false);
  }

  async list(
    caller: Caller,
    inbox: string,
    afterItemId: string,
  ): Promise<{ readonly items: readonly (ItemRecord & { readonly id: string })[]; readonly more: boolean }> {
    const { accountId } = caller;
    checkName(inbox);
    if (afterItemId !== '') checkName(afterItemId);
    const { item } = (await this.isOwnDevice(caller, inbox)) ? kinds.device : kinds.account;
    const range = item.range(accountId, inbox).after(item.at(accountId, inbox, afterItemId));
    const [rows] = await read(this.core.context.store, [range.first(pageSize + 1)]);
    const items = rows.slice(0, pageSize).map(({ parts: [, , id], record }) => ({ id, ...record }));
    return { items, more: rows.length > pageSize };
  }

  /** The dehydrated device keeps its items until it is replaced, because it can only decrypt them in order. */
  async delete(
    caller: Caller,
    request: { readonly inbox: string; readonly itemIds: readonly string[]; readonly keyProof: string },
  ): Promise<void> {
    const { accountId } = caller;
    const { inbox, itemIds } = request;
    checkBatch(itemIds);
    for (const name of [inbox, ...itemIds]) checkName(name);
    const isHistory = inbox === historyInbox;
    if (!isHistory && !(await this.isOwnDevice(caller, inbox))) return;
    const { head, item } = isHistory ? kinds.account : kinds.device;
    await transactAs(this.core.context.store, accountId, async (tx) => {
      if (isHistory) await requireKeyProof(tx, accountId, request.keyProof);
      const places = [...new Set(itemIds)].map((id) => item.at(accountId, inbox, id));
      const [[stored, rows], kept] = await Promise.all([
        tx.read([head.at(accountId, inbox), places]),
        isHistory ? keptIdentities(this.core.context, tx, accountId) : [],
      ]);
      // What was waiting for a replaced identity isn't the new one's to delete.
      const found = rows
        .filter((row) => row !== undefined)
        .filter(({ parts }) => kept.every(({ record }) => parts[2] > record.historyItemId));
      if (!stored || found.length === 0) return;
      for (const row of found) tx.delete(row);
      const { last, count, bytes } = stored.record;
      const freed = bytesOf(found.map(({ record }) => record));
      tx.put(stored, { last, count: count - found.length, bytes: bytes - freed });
      if (isHistory)
        await freeShares(
          tx,
          accountId,
          found.map(({ record }) => record),
        );
      tx.useReserve();
    });
  }

  private async isOwnDevice({ accountId, sessionId }: Caller, inbox: string): Promise<boolean> {
    const [own] = await read(this.core.context.store, [device.at(accountId, sessionId)]);
    return own?.record.deviceId === inbox;
  }

  /** The caller, and those who are in the conversation with the caller. */
  private async recipientsAmong(
    caller: Caller,
    conversationId: string,
    accountIds: readonly string[],
  ): Promise<readonly AccountKeys[]> {
    const { context, accesses } = this.core;
    if (conversationId === '' && accountIds.every((id) => id === caller.accountId))
      return readAccountKeys(context, accountIds);
    if (!isEncrypted(conversationId)) throw new ChatError('ENCRYPTION_INVALID');
    await accesses.requireGroup(caller, conversationId);
    // Someone who has only signed in can then deliver no key, and so no readable message.
    const [own, sender] = await read(context.store, [
      identity.at(caller.accountId),
      device.at(caller.accountId, caller.sessionId),
    ]);
    if (!own || sender?.record.identityId !== own.record.id)
      throw new ChatError(encryptionReasons.ENCRYPTION_DEVICE_UNAPPROVED);
    const people = await readAccountKeys(context, accountIds.filter(isId));
    const members = await read(
      context.store,
      people.map(({ username }) => tables.member.at(conversationId, foldUsername(username))),
    );
    return people.filter(({ accountId }, i) => {
      const member = members[i]?.record;
      return member?.accountId === accountId && member.state === 'in';
    });
  }

  /** Returns false if one of the inboxes doesn't exist. */
  private async deliver(
    keys: AccountKeys,
    from: Omit<ItemRecord, 'content'>,
    items: readonly OutgoingItem[],
  ): Promise<boolean> {
    const { accountId } = keys;
    const inboxes = new Set(items.map(({ inbox }) => inbox));
    const addressed = keys.devices.filter(({ record }) => inboxes.has(record.deviceId));
    return transact(this.core.context.store, async (tx) => {
      // If the dehydrated device is replaced meanwhile, the commit fails, so that no key is lost with its inbox.
      // The check of a device keeps items out of an inbox that nobody would delete again.
      const [profile, own, spare, devices] = await tx.read([
        tables.profile.at(accountId),
        identity.at(accountId),
        dehydrated.at(accountId),
        addressed.map(({ parts }) => device.at(...parts)),
      ]);
      if (!own || !profile || profile.record.state === 'deleting') return false;
      let isComplete = true;
      for (const inbox of inboxes) {
        const isDevice = devices.some((row) => row?.record.deviceId === inbox);
        const isShared = inbox === historyInbox || inbox === spare?.record.deviceId;
        const records = items
          .filter((one) => one.inbox === inbox)
          .map(({ content }) => ({ ...from, content }));
        if (isShared || isDevice)
          await Promise.all([
            this.append(tx, isShared ? kinds.account : kinds.device, accountId, inbox, records),
            isShared && useShare(tx, keys, inbox, from.senderId, bytesOf(records)),
          ]);
        else isComplete = false;
        if (inbox === historyInbox) tx.put(change.at(accountId), {});
      }
      deleteEnded(tx, keys.ended);
      return isComplete;
    });
  }

  private async append(
    tx: Transaction,
    kind: Kind,
    accountId: string,
    inbox: string,
    records: readonly ItemRecord[],
  ): Promise<void> {
    const place = kind.head.at(accountId, inbox);
    const { last, count, bytes: before } = (await tx.readRow(place))?.record ?? emptyHead;
    const bytes = before + bytesOf(records);
    if (kind === kinds.device && bytes > maxDeviceBytes) return;
    // A restore reuses numbers, so the random part keeps a late deletion from hitting a new item.
    const unique = Buffer.from(this.core.context.random(6)).toString('hex');
    for (const [i, record] of records.entries())
      tx.put(kind.item.at(accountId, inbox, `${String(last + 1 + i).padStart(12, '0')}-${unique}`), record);
    tx.put(place, { last: last + records.length, count: count + records.length, bytes });
  }
}

async function useShare(
  tx: Transaction,
  { accountId, username }: AccountKeys,
  inbox: string,
  senderId: string,
  added: number,
): Promise<void> {
  const place = accountShare.at(accountId, inbox, senderId);
  const bytes = ((await tx.readRow(place))?.record.bytes ?? 0) + added;
  if (bytes > (inbox === historyInbox ? maxSenderBytes.history : maxSenderBytes.dehydrated))
    throw new ChatError(encryptionReasons.ENCRYPTION_INBOX_FULL, { about: username });
  tx.put(place, { bytes });
}

async function freeShares(tx: Transaction, accountId: string, deleted: readonly ItemRecord[]): Promise<void> {
  const senderIds = [...new Set(deleted.map(({ senderId }) => senderId))];
  for (const row of await tx.read(senderIds.map((id) => accountShare.at(accountId, historyInbox, id)))) {
    if (!row) continue;
    const bytes = row.record.bytes - bytesOf(deleted.filter(({ senderId }) => senderId === row.parts[2]));
    if (bytes > 0) tx.put(row, { bytes });
    else tx.delete(row);
  }
}

/** Includes an allowance for each row, so that tiny items also fill an inbox. */
export function bytesOf(items: readonly Pick<ItemRecord, 'content'>[]): number {
  return items.reduce((sum, { content }) => sum + Buffer.byteLength(content) + 200, 0);
}
