// Long conversations from a year ago, written straight into the store of a running cluster, whose nodes then pack them.
import { isGroupId } from '../../src/chat/context/ids.js';
import type { Caller } from '../../src/chat/context/types.js';
import { encodeHead } from '../../src/chat/membership/direct-heads.js';
import { plainMessage, putMessage } from '../../src/chat/message-log/message-log.js';
import { blockOf, noSenders, senderBlock, withSender } from '../../src/chat/tables/sender-blocks.js';
import { systemRandom } from '../../src/client/async/random.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Put, Store } from '../../src/storage/kv/store.js';
import { Client, credentials, type Metadata } from '@grpc/grpc-js';
import { packTables } from '../../src/chat/packs/pack-tables.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import { EtcdStore } from '../../src/storage/etcd/etcd-store.js';
import { EtcdMembers } from '../floors/etcd-members.js';
import { join } from './api.js';
import type { MeasuredCluster } from './cluster.js';
import { Filler } from './fill.js';
import { numbers } from './texts.js';
import { wordAt } from './words.js';

const day = 86_400_000;
/** Number of people in a group, and of rows in a commit. */
const members = 20;
const together = 480;
/** Number of a conversation's last messages that the nodes do not pack, if its length is a multiple of 256. */
export const unpacked = 256;
/** Only the second message of each conversation has it. */
export const rareWord = 'zqxfirstday';

/** 100 bytes of words that are as frequent as those of a language. */
function textOf(next: () => number): string {
  let text = '';
  while (text.length < 100) text += `${wordAt(next())} `;
  return text.slice(0, 100);
}

export class OldHistory {
  private readonly next = numbers(30);
  private people = 0;

  private constructor(
    private readonly etcd: EtcdMembers | undefined,
    readonly store: Store,
    private readonly filler: Filler,
    /** A member of all conversations. */
    readonly ann: { readonly metadata: Metadata; readonly caller: Caller },
  ) {}

  /** Uses the store through the first node. */
  static async open(cluster: MeasuredCluster): Promise<OldHistory> {
    const etcd = await EtcdMembers.open(cluster.nodes.map(({ dataFolder }) => dataFolder));
    const store = await EtcdStore.open({ client: etcd.client(0), feedBytes: 1_000_000 });
    const client = new Client(cluster.node(0).address, credentials.createInsecure());
    const metadata = await join(client, 'ann').finally(() => client.close());
    return OldHistory.ofStore(store, metadata, etcd);
  }

  /** `metadata`: of a login in this store. */
  static async ofStore(store: Store, metadata: Metadata, etcd?: EtcdMembers): Promise<OldHistory> {
    const filler = new Filler(store);
    await filler.start();
    const caller = await filler.chat.sessions.authenticate(String(metadata.get('authorization')[0]).slice(7));
    return new OldHistory(etcd, store, filler, { metadata, caller });
  }

  get members(): EtcdMembers {
    if (!this.etcd) throw new Error('a single server has no members');
    return this.etcd;
  }

  /** A conversation with one message. */
  async begin(kind: 'direct' | 'group'): Promise<string> {
    const names = Array.from(
      { length: kind === 'group' ? members - 1 : 1 },
      () => `person${(this.people += 1)}`,
    );
    await this.filler.createAccounts(names);
    if (kind === 'group') return this.filler.createGroup(this.ann.caller, names);
    const request = {
      target: { username: names[0] ?? '' },
      text: 'hello',
      clientMessageId: 'first',
      knownSeq: 0,
    };
    return (await this.filler.chat.messages.send(this.ann.caller, request)).conversationId;
  }

  /**
   * Writes messages up to `count`, a multiple of 256, half a minute apart on average. Returns a function that writes the
   * head. Only then do the nodes know of them.
   */
  async fill(id: string, count: number, { isOld = true } = {}): Promise<() => Promise<void>> {
    const { store, next } = this;
    const isGroup = isGroupId(id);
    const own = isGroup
      ? 1
      : ((await readRow(store, tables.info.at(id)))?.record.memberIds.indexOf(this.ann.caller.accountId) ??
        0);
    const counts = [0, 0];
    let createTime = Date.now() - (isOld ? 365 * day : 0);
    let [senders, rows] = [noSenders, [] as Put[]];
    const running: Promise<void>[] = [];
    for (let seq = 1; seq <= count; seq += 1) {
      const sender = seq <= 2 ? own : isGroup ? 1 + Math.floor(next() * members) : Math.floor(next() * 2);
      const ordinal = isGroup ? 0 : (counts[sender] = (counts[sender] ?? 0) + 1);
      createTime += Math.floor(next() * 60_000);
      const text = seq === 2 ? `${rareWord} ${textOf(next)}`.slice(0, 100) : textOf(next);
      const about = { sender, ordinal, createTime, text, clientMessageId: systemRandom.id(), appended: null };
      senders = withSender(senders, sender);
      if (isGroup && seq % senderBlock === 0)
        rows.push({
          type: 'put',
          key: tables.senders.key(id, blockOf(seq)),
          value: tables.senders.encode({ senders }),
        });
      if (seq % senderBlock === 0) senders = noSenders;
      rows.push(putMessage(id, seq, { ...plainMessage, ...about, mentions: [], event: '', subjects: [] }));
      if (rows.length < together || seq === count) continue;
      running.push(this.write(rows));
      rows = [];
      if (running.length === 4) await Promise.all(running.splice(0));
    }
    // The last message comes with the head, as always.
    const last = rows.splice(-1);
    await Promise.all([...running, this.write(rows)]);
    const head = await this.headOf(id, { seq: count, lastTime: createTime }, counts);
    return async () => this.write([...last, head]);
  }

  /** Writes any number of rows of one conversation. */
  async write(rows: readonly Put[]): Promise<void> {
    for (let at = 0; at < rows.length;) {
      try {
        await this.store.commit({ checks: [], writes: rows.slice(at, at + together + 2) });
        at += together + 2;
      } catch (error) {
        if (!(error instanceof StoreError) || !(error.retryable || error.code === 'UNKNOWN_OUTCOME'))
          throw error;
        await new Promise((resolve) => setTimeout(resolve, 500));
      }
    }
  }

  /** Resolves once the nodes have begun to pack a conversation. */
  async begun(id: string): Promise<void> {
    const { start } = packTables.loose.range(id);
    const range = { start, end: packTables.pack.range(id).end };
    await this.until('packing has begun', async () => (await this.store.count(range)) > 0);
  }

  /** Resolves once the store has let go of all old messages of a conversation. */
  async packed(id: string, count: number): Promise<void> {
    const key = tables.message.key(id, count - unpacked);
    await this.until(
      'all is packed',
      async () => (await this.store.read([{ key }])).results[0]?.length === 0,
    );
  }

  async close(): Promise<void> {
    await this.filler.close();
    await this.etcd?.close();
  }

  /** `eventually` looks too rarely after a while to time anything by it. */
  private async until(what: string, isDone: () => Promise<boolean>): Promise<void> {
    const end = performance.now() + 600_000;
    while (!(await isDone().catch(() => false))) {
      if (performance.now() > end) throw new Error(`waited in vain until ${what}`);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }

  private async headOf(id: string, end: { seq: number; lastTime: number }, counts: number[]): Promise<Put> {
    const key = isGroupId(id) ? tables.groupHead.key(id) : tables.head.key(id);
    const [[stored] = []] = (await this.store.read([{ key }])).results;
    if (!stored) throw new Error('there is no such conversation');
    const value = isGroupId(id)
      ? tables.groupHead.encode({ ...tables.groupHead.decode(stored.value), ...end, senders: noSenders })
      : encodeHead({ ...tables.head.decode(stored.value), ...end, counts });
    return { type: 'put', key, value };
  }
}
