// A log has no gaps, and pins, reactions, threads and counts refer to its messages. So a pack that is lost is
// replaced by one of the same length, whose messages say that they were lost.
import { randomBytes } from 'node:crypto';
import { isGroupId } from '../../chat/context/ids.js';
import {
  decodeMessage,
  plainMessage,
  putMessage,
  readMessage,
  type StoredMessage,
} from '../../chat/message-log/message-log.js';
import { encodeBlock, type PackedRow } from '../../chat/packs/pack-block.js';
import { PackFiles } from '../../chat/packs/pack-files.js';
import { blockOf, endOf, firstIn, messageSeries, packOf, senderSeries } from '../../chat/packs/pack-keys.js';
import { chunksOf, packFileOf, packTables } from '../../chat/packs/pack-tables.js';
import { PackedReader } from '../../chat/packs/packed-reader.js';
import { withoutFile } from '../../chat/packs/side-index.js';
import { latin1 } from '../../chat/packs/side-keys.js';
import { readRow, readRows } from '../../chat/store-access/read-rows.js';
import type { MessageRecord } from '../../chat/tables/message-record.js';
import { tables } from '../../chat/tables/tables.js';
import { noSenders, senderBlock, withAside, withSender } from '../../chat/tables/sender-blocks.js';
import { inOrder } from '../../data/store-io/in-order.js';
import type { LostPack } from '../../data/store-io/missing-content.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import { hashOf, inBlocks, putCopy, type BlobStore } from '../../storage/blobs/blob-store.js';
import type { Moment } from '../../storage/kv/moment.js';
import type { Entry, Store } from '../../storage/kv/store.js';
import { wait } from './export-import.js';

export const lostText = '(This message was lost with its server. Its sender and time are unknown.)';
const lostTitle = '(lost)';

/** A store at one moment, with its files and packs. */
export type Data = { readonly moment: Moment; readonly blobs: Pick<BlobStore, 'read'> };

/** What other rows say about the messages of a conversation, by their numbers. */
type Traces = ReadonlyMap<number, Partial<MessageRecord>>;

/** A view of the data in which all packs can be read. `lost`: in the order of their messages. */
export async function replaceLostPacks(data: Data, lost: readonly LostPack[]): Promise<Data> {
  if (lost.length === 0) return data;
  const rows = new Map<string, Uint8Array>();
  const files = new Map<string | undefined, Buffer>();
  const replace = (entry: Entry): Entry => ({ ...entry, value: rows.get(latin1(entry.key)) ?? entry.value });
  const view: Data = {
    moment: {
      count: async (range) => data.moment.count(range),
      close: async () => data.moment.close(),
      read: async (requests) => {
        const snapshot = await data.moment.read(requests);
        return { ...snapshot, results: snapshot.results.map((entries) => entries.map(replace)) };
      },
    },
    blobs: {
      read: (chunk, from, to) => {
        const file = files.get(packFileOf(chunk.name));
        return file ? inOrder([file.subarray(from, to)]) : data.blobs.read(chunk, from, to);
      },
    },
  };
  for (const { conversationId, first } of lost) {
    const index = await readRow(
      data.moment,
      packTables.index.at(conversationId, 'seq', packOf(messageSeries, first)),
    );
    if (index) rows.set(latin1(index.key), withoutFile(index.value));
  }
  let traces: Traces = new Map();
  for (const [i, pack] of lost.entries()) {
    const { conversationId, first, last } = pack;
    if (conversationId !== lost[i - 1]?.conversationId) traces = await readTraces(view, conversationId);
    const { bytes, ...content } = await encodePack(pack, await placeholders(view, pack, lost, traces));
    const fileId = randomBytes(16).toString('base64url');
    files.set(fileId, bytes);
    rows.set(
      latin1(packTables.pack.key(conversationId, packOf(messageSeries, first))),
      packTables.pack.encode({ ...content, last, fileId, restored: true }),
    );
  }
  return view;
}

/** Does the same in a restored store, which no server uses yet. Can be repeated. */
export async function replaceLostPacksIn(
  store: Store,
  blobs: BlobStore,
  lost: readonly LostPack[],
): Promise<void> {
  const moment: Moment = {
    read: async (requests) => store.read(requests),
    count: async (range) => store.count(range),
    close: async () => Promise.resolve(),
  };
  const view = await replaceLostPacks({ moment, blobs }, lost);
  for (const { conversationId, first } of lost) {
    const number = packOf(messageSeries, first);
    const { results } = await view.moment.read([
      { key: packTables.pack.key(conversationId, number) },
      { key: packTables.index.key(conversationId, 'seq', number) },
    ]);
    for (const { value } of results[0] ?? [])
      for (const chunk of chunksOf(packTables.pack.decode(value)))
        await putCopy(chunk, view.blobs.read(chunk, 0, chunk.size), blobs);
    const writes = results.flat().map(({ key, value }) => ({ type: 'put' as const, key, value }));
    await store.commit({ reserve: true, checks: [], writes });
  }
}

async function placeholders(
  view: Data,
  pack: LostPack,
  lost: readonly LostPack[],
  traces: Traces,
): Promise<MessageRecord[]> {
  const { conversationId: id, first, last } = pack;
  const store = new MomentReader(view.moment, wait, 500);
  const log = new PackedReader(view.moment, new PackFiles(view.blobs));
  let end = last + 1;
  for (const other of lost) if (other.conversationId === id && other.first === end) end = other.last + 1;
  // Messages that have changed since they were packed are still in the store.
  const known: StoredMessage[] = [];
  for await (const entry of store.entries(tables.message.between([id, first], [id, end])))
    known.push(decodeMessage(entry));
  const after = await readMessage(log, id, end);
  if (after) known.push(after);
  let previous = first > 1 ? (await readMessage(log, id, first - 1))?.record : undefined;
  const messages: MessageRecord[] = [];
  for (let seq = first; seq <= last; seq += 1) {
    const next = known.find((message) => message.seq >= seq);
    previous =
      next?.seq === seq
        ? next.record
        : {
            ...plainMessage,
            ...(isGroupId(id) ? { sender: 1, ordinal: 0 } : directSender(seq, previous, next)),
            clientMessageId: `lost-message-${seq}`,
            text: lostText,
            appended: null,
            mentions: [],
            event: '',
            subjects: [],
            createTime: (previous ?? next?.record)?.createTime ?? 0,
            ...traces.get(seq),
          };
    messages.push(previous);
  }
  return messages;
}

/** Each message of a direct conversation counts those of its sender, so the numbers must meet the next known one. */
function directSender(
  seq: number,
  previous: MessageRecord | undefined,
  next: StoredMessage | undefined,
): Pick<MessageRecord, 'sender' | 'ordinal'> {
  const byFirstMember = (at: number, { sender, ordinal }: MessageRecord): number =>
    sender === 0 ? ordinal : at - ordinal;
  const sent = previous ? byFirstMember(seq - 1, previous) : 0;
  const due = next ? byFirstMember(next.seq, next.record) - Number(next.record.sender === 0) : Infinity;
  return sent < due ? { sender: 0, ordinal: sent + 1 } : { sender: 1, ordinal: seq - sent };
}

async function readTraces({ moment, blobs }: Data, id: string): Promise<Traces> {
  const store = new MomentReader(moment, wait, 1_000, new PackFiles(blobs));
  const traces = new Map<number, Partial<MessageRecord>>();
  for (const { parts } of await readRows(store, tables.kept.range(id)))
    traces.set(parts[1], { text: null, appended: 0 });
  for (const { parts, record } of await readRows(store, tables.thread.range(id)))
    if (record.titled) traces.set(parts[1], { title: lostTitle });
  for (const { parts, record } of await readRows(store, tables.answer.range(id))) {
    const [, thread, seq] = parts;
    // In a direct conversation, `directSender` decides.
    traces.set(seq, { thread, ...(isGroupId(id) && { sender: record.sender }) });
  }
  return traces;
}

/** Equal texts compress to far less than one chunk. */
async function encodePack(
  { conversationId: id, first, last }: LostPack,
  messages: readonly MessageRecord[],
): Promise<{ readonly bytes: Buffer; readonly ends: number[]; readonly hashes: Buffer }> {
  const senderRows: PackedRow[] = [];
  const firstRow = firstIn(senderSeries, packOf(messageSeries, first));
  const endRow = isGroupId(id) ? endOf(senderSeries, last) : 0;
  for (let number = firstRow; number < endRow; number += 1) {
    const at = (number - firstRow) * senderBlock;
    // Sender 0: none of them counts as unread.
    let senders = noSenders;
    for (const { thread } of messages.slice(at, at + senderBlock))
      senders = withAside(withSender(senders, 0), thread > 0);
    senderRows.push({ number, revision: 0, value: tables.senders.encode({ senders }) });
  }
  const blocks = [senderRows];
  for (const [i, record] of messages.entries()) {
    const number = first + i;
    // A message that is still in the store overrides this copy.
    const { value } = putMessage(id, number, {
      ...record,
      text: record.text && lostText,
      content: undefined,
    });
    (blocks[blockOf(messageSeries, number)] ??= []).push({ number, revision: 0, value });
  }
  const parts = await Promise.all(blocks.map(encodeBlock));
  const bytes = Buffer.concat(parts);
  const hashes: Buffer[] = [];
  for await (const block of inBlocks(inOrder(parts))) hashes.push(hashOf(block));
  let size = 0;
  return { bytes, ends: parts.map(({ length }) => (size += length)), hashes: Buffer.concat(hashes) };
}
