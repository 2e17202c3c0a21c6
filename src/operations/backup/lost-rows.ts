// A lost pack takes the rows beside its messages with it, except for those that the store has. What is left must agree
// with itself again: counts would be wrong otherwise, and no import would accept an export.
import { maxEdits } from '../../chat/commits/messages/log-commit-builder.js';
import { firstAnnotation } from '../../chat/commits/messages/message-commit-builder.js';
import { decodeMessage, putMessage, type StoredMessage } from '../../chat/message-log/message-log.js';
import { PackFiles } from '../../chat/packs/pack-files.js';
import { PackedStore } from '../../chat/packs/packed-store.js';
import { fileWrites } from '../../chat/tables/attached-file.js';
import { partitions } from '../../chat/tables/partitions.js';
import { tables } from '../../chat/tables/tables.js';
import { readRange } from '../../chat/store-access/read-all.js';
import { read, readRow, readRows } from '../../chat/store-access/read-rows.js';
import type { LostPack } from '../../data/store-io/missing-content.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { Store, Write } from '../../storage/kv/store.js';
import { wait } from './export-import.js';
import { replyWrites, threadWrites } from './lost-threads.js';
import { put, readGrouped, replacing } from './row-repair.js';

const lostVersion = '(This earlier text was lost with its server.)';
/** The marks also count a message's edits, whose number is limited. */
const lostEditMark = '-'.repeat(18);
const writesPerCommit = 200;

/** `restored`: has the result of `replaceLostPacks`, and no server uses it yet. Idempotent. Throws StoreError. */
export async function repairLostRows(
  restored: Store,
  blobs: Pick<BlobStore, 'read'>,
  lost: readonly LostPack[],
): Promise<void> {
  if (lost.length === 0) return;
  const store = new PackedStore(restored, new PackFiles(blobs));
  const commit = async (writes: readonly Write[]): Promise<void> => {
    for (let at = 0; at < writes.length; at += writesPerCommit)
      await store.commit({ reserve: true, checks: [], writes: writes.slice(at, at + writesPerCommit) });
  };
  for (const pack of lost) {
    const { conversationId: id, first, last } = pack;
    const all = (await readRange(store, tables.message.between([id, first], [id, last + 1]))).map(
      decodeMessage,
    );
    const messages = all.filter(({ record }) => record.text !== null);
    await commit(await changeWrites(store, pack, messages));
    await commit(await reactedWrites(store, pack));
    await commit(await replyWrites(store, id, messages));
  }
  const lostSeqs = new Map(lost.map(({ conversationId, first }) => [conversationId, first]));
  for (const id of lostSeqs.keys()) await commit(await threadWrites(store, id));
  for await (const write of uploadWrites(store, lostSeqs)) await commit([write]);
}

/** Counts the reactions that are left, and fills in earlier texts, marks of pins and lists of files. */
async function changeWrites(
  store: Store,
  pack: LostPack,
  messages: readonly StoredMessage[],
): Promise<Write[]> {
  const { conversationId: id, first, last } = pack;
  const from: [string, number] = [id, first];
  const to: [string, number] = [id, last + 1];
  const annotations = await readGrouped(store, tables.annotation.between(from, to), ([, seq]) => seq);
  const reactions = await readGrouped(store, tables.reaction.between(from, to), ([, seq]) => seq);
  const texts = await readGrouped(store, tables.version.between(from, to), ([, seq]) => seq);
  const pins = (await readRow(store, tables.pins.at(id)))?.record.seqs ?? [];
  return messages.flatMap(({ seq, record }) => {
    const stored = annotations.get(seq) ?? [];
    const before = stored[0]?.record ?? firstAnnotation(record);
    const given = (reactions.get(seq) ?? []).map(({ parts: [, , emoji] }) => emoji);
    const numbers = (texts.get(seq) ?? []).map(({ parts: [, , number] }) => number);
    const versions = stored[0] ? before.versions : Math.max(...numbers, Number(record.editTime > 0));
    const edits = stored[0] ? before.edits : Array<string>(Math.min(versions, maxEdits)).fill(lostEditMark);
    const fileIds = record.files.map(([fileId]) => fileId);
    const pinned = pins.includes(seq);
    const hasExtras = record.replyTo > 0 || record.forwardedFrom !== null || fileIds.length > 0;
    if (stored.length + given.length + versions === 0 && !pinned && !hasExtras && !record.content) return [];
    const emojis = [...new Set([...before.emojis, ...given])].filter((emoji) => given.includes(emoji));
    const counts = emojis.map((emoji) => given.filter((one) => one === emoji).length);
    const annotation = { ...before, versions, edits, pinned, emojis, counts };
    const writes = replacing(stored, [put(tables.annotation.at(id, seq), annotation)]);
    const placeholder = { text: lostVersion, time: record.createTime };
    for (let number = 1; number <= versions; number += 1)
      if (!numbers.includes(number)) writes.push(put(tables.version.at(id, seq, number), placeholder));
    if (versions > 0 && record.editTime === 0)
      writes.push(putMessage(id, seq, { ...record, editTime: record.createTime, appended: 0 }));
    return fileIds.length > 0 ? [...writes, ...fileWrites(id, seq, fileIds)] : writes;
  });
}

/** Makes the index of reactions by account agree with the reactions. A deleted account has no index in a group. */
async function reactedWrites(store: Store, pack: LostPack): Promise<Write[]> {
  const { conversationId: id, first, last } = pack;
  const pair = (await readRow(store, tables.info.at(id)))?.record.memberIds;
  const members = (await readRows(store, tables.member.range(id))).map(({ record }) => record.accountId);
  const reactions = (await readRows(store, tables.reaction.between([id, first], [id, last + 1]))).map(
    ({ parts }) => parts,
  );
  const writes: Write[] = [];
  for (const accountId of pair ?? members) {
    const wanted = reactions
      .filter(([, , , , reactorId]) => reactorId === accountId)
      .map(([, seq, emoji, order]) => put(tables.reacted.at(id, accountId, seq, emoji), { order }));
    writes.push(
      ...replacing(
        await readRange(store, tables.reacted.between([id, accountId, first], [id, accountId, last + 1])),
        wanted,
      ),
    );
  }
  return writes;
}

/**
 * An upload without a message may have had a lost one, perhaps under a legal hold, so the collector must not delete it.
 * `lostSeqs`: the number of one lost message, by conversation.
 */
async function* uploadWrites(store: Store, lostSeqs: ReadonlyMap<string, number>): AsyncGenerator<Write> {
  for await (const { key } of new MomentReader(store, wait, 500).entries(partitions.file.all())) {
    if (!tables.fileUse.has(key)) continue;
    const [fileId, id] = tables.fileUse.partsOf(key);
    const seq = lostSeqs.get(id);
    if (seq === undefined) continue;
    const [messages] = await read(store, [tables.messageOfFile.range(id, fileId).first(1)]);
    if (messages.length === 0) yield put(tables.messageOfFile.at(id, fileId, seq), { seq });
  }
}
