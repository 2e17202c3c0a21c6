// What a new device needs to read the history with the recovery key. Devices end with their sessions, which no export
// has. Rosters are among the lines of their groups (src/data/export).
import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { count, groupId, id, opaque, time } from '../../../export-format/line-fields.js';
import { accountLinesOfTable } from '../../../export-format/table-lines.js';
import { historyInbox, isEncrypted, maxOpaqueBytes } from '../../../model/content/encryption.js';
import { encryptionTables } from './tables.js';
import { keyNamePattern } from './validation.js';

const { identity, dehydrated, replaced, accountInbox, accountItem, backupKey, signature } = encryptionTables;

const name = z.string().regex(keyNamePattern);
const hash = z.string().regex(/^[\w-]{43}$/);
const encryptedId = groupId.refine(isEncrypted);

const identityLines = accountLinesOfTable({
  table: identity,
  position: 70,
  noun: 'an encryption identity',
  schema: z.strictObject({
    type: z.literal('encryption_identity'),
    account_id: id,
    identity_id: name,
    keys: opaque(maxOpaqueBytes.key),
    secrets: opaque(maxOpaqueBytes.document),
    proof_hash: hash,
  }),
  toLine: ({ record: { id: identityId, keys, secrets, proofHash } }) => ({
    identity_id: identityId,
    keys,
    secrets,
    proof_hash: proofHash,
  }),
  toRows: ({ account_id, identity_id, keys, secrets, proof_hash }) => [
    identity.at(account_id).with({ id: identity_id, keys, secrets, proofHash: proof_hash }),
  ],
});

const dehydratedLines = accountLinesOfTable({
  table: dehydrated,
  position: 71,
  noun: 'a dehydrated device',
  schema: z.strictObject({
    type: z.literal('dehydrated_device'),
    account_id: id,
    device_id: name.refine((given) => given !== historyInbox),
    keys: opaque(maxOpaqueBytes.key),
    fallback_key: opaque(maxOpaqueBytes.key),
    data: opaque(maxOpaqueBytes.dehydrated),
    create_time: time,
  }),
  toLine: ({ record: { deviceId, keys, fallbackKey, data, createTime } }) => ({
    device_id: deviceId,
    keys,
    fallback_key: fallbackKey,
    data,
    create_time: isoTime(createTime),
  }),
  toRows: ({ account_id, device_id: deviceId, keys, fallback_key: fallbackKey, data, create_time }) => [
    dehydrated
      .at(account_id)
      .with({ deviceId, keys, fallbackKey, data, createTime: Date.parse(create_time) }),
  ],
});

const inboxLines = accountLinesOfTable({
  table: accountInbox,
  position: 72,
  noun: 'a key inbox',
  schema: z.strictObject({
    type: z.literal('key_inbox'),
    account_id: id,
    inbox: name,
    last: count,
    count,
    bytes: count,
  }),
  toLine: ({ parts: [, inbox], record }) => ({ inbox, ...record }),
  toRows: (line) => [
    accountInbox
      .at(line.account_id, line.inbox)
      .with({ last: line.last, count: line.count, bytes: line.bytes }),
  ],
});

const itemLines = accountLinesOfTable({
  table: accountItem,
  position: 73,
  noun: 'an inbox item',
  schema: z.strictObject({
    type: z.literal('key_inbox_item'),
    account_id: id,
    inbox: name,
    item_id: name,
    sender_id: id,
    conversation_id: encryptedId.or(z.literal('')),
    content: opaque(maxOpaqueBytes.document),
  }),
  toLine: ({ parts: [, inbox, itemId], record: { senderId, conversationId, content } }) => ({
    inbox,
    item_id: itemId,
    sender_id: senderId,
    conversation_id: conversationId,
    content,
  }),
  toRows: ({ account_id, inbox, item_id, sender_id: senderId, conversation_id: conversationId, content }) => [
    accountItem.at(account_id, inbox, item_id).with({ senderId, conversationId, content }),
  ],
});

const backupKeyLines = accountLinesOfTable({
  table: backupKey,
  position: 74,
  noun: 'a backed-up key',
  schema: z.strictObject({
    type: z.literal('backup_key'),
    account_id: id,
    conversation_id: encryptedId,
    key_id: name,
    identity_id: name,
    first_index: z.uint32(),
    data: opaque(maxOpaqueBytes.key),
  }),
  toLine: ({ parts: [, conversationId, keyId, identityId], record: { firstIndex, data } }) => ({
    conversation_id: conversationId,
    key_id: keyId,
    identity_id: identityId,
    first_index: firstIndex,
    data,
  }),
  toRows: ({ account_id, conversation_id, key_id, identity_id, first_index: firstIndex, data }) => [
    backupKey.at(account_id, conversation_id, key_id, identity_id).with({ firstIndex, data }),
  ],
});

const signatureLines = accountLinesOfTable({
  table: signature,
  position: 75,
  noun: 'a signature',
  schema: z.strictObject({
    type: z.literal('identity_signature'),
    account_id: id,
    other_id: id,
    signature: opaque(maxOpaqueBytes.key),
  }),
  toLine: ({ parts: [, otherId], record }) => ({ other_id: otherId, signature: record.signature }),
  toRows: (line) => [signature.at(line.account_id, line.other_id).with({ signature: line.signature })],
});

const replacedLines = accountLinesOfTable({
  table: replaced,
  position: 76,
  noun: 'a replaced identity',
  schema: z.strictObject({
    type: z.literal('replaced_identity'),
    account_id: id,
    identity_id: name,
    secrets: opaque(maxOpaqueBytes.document),
    proof_hash: hash,
    device_id: name.refine((given) => given !== historyInbox),
    data: opaque(maxOpaqueBytes.dehydrated),
    history_item_id: name.or(z.literal('')),
    replace_time: time,
    expire_time: time,
  }),
  toLine: ({ parts: [, identityId], record }) => ({
    identity_id: identityId,
    secrets: record.secrets,
    proof_hash: record.proofHash,
    device_id: record.deviceId,
    data: record.data,
    history_item_id: record.historyItemId,
    replace_time: isoTime(record.replaceTime),
    expire_time: isoTime(record.expireTime),
  }),
  toRows: (line) => [
    replaced.at(line.account_id, line.identity_id).with({
      secrets: line.secrets,
      proofHash: line.proof_hash,
      deviceId: line.device_id,
      data: line.data,
      historyItemId: line.history_item_id,
      replaceTime: Date.parse(line.replace_time),
      expireTime: Date.parse(line.expire_time),
    }),
  ],
});

export const encryptionLines = [
  identityLines,
  dehydratedLines,
  inboxLines,
  itemLines,
  backupKeyLines,
  signatureLines,
  replacedLines,
];
