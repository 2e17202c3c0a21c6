import { checkConversationId } from '../context/ids.js';
import type { Caller, Message } from '../context/types.js';
import { eachUnlessUnreadable } from '../errors/unreadable-pack.js';
import type { Accesses } from '../membership/access.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { PinnedMessage, ReadablePinned } from './message-changes.js';

type ReadMessages = (caller: Caller, id: string, seqs: readonly number[]) => Promise<readonly Message[]>;

/** The username of the person who has pinned each message, by its number. Newest message first. */
type Pins = ReadonlyMap<number, string>;

/** Lists the pinned messages of a conversation. */
export class PinnedList {
  constructor(
    private readonly accesses: Accesses,
    private readonly readMessages: ReadMessages,
  ) {}

  async all(caller: Caller, id: string): Promise<readonly PinnedMessage[]> {
    return this.read(caller, id, await this.pinsOf(caller, id));
  }

  async readable(caller: Caller, id: string): Promise<ReadablePinned> {
    const pins = [...(await this.pinsOf(caller, id))];
    const each = await eachUnlessUnreadable(pins, async (some) => {
      const found = await this.read(caller, id, new Map(some));
      return some.map(([seq]) => found.filter(({ message }) => message.seq === seq));
    });
    const unreadable = pins.flatMap(([seq], i) => (each[i] ? [] : seq));
    return {
      pinned: each.flatMap((one) => one ?? []),
      unreadableSeqs: await this.withoutHidden(caller, id, unreadable),
    };
  }

  private async withoutHidden(
    caller: Caller,
    id: string,
    seqs: readonly number[],
  ): Promise<readonly number[]> {
    if (seqs.length === 0) return [];
    const marks = seqs.map((seq) => tables.hidden.at(caller.accountId, id, seq));
    const { rows } = await this.accesses.read(caller, id, marks);
    return seqs.filter((_, i) => !rows[i]);
  }

  private async pinsOf(caller: Caller, id: string): Promise<Pins> {
    checkConversationId(id);
    const { access, rows } = await this.accesses.read(caller, id, [tables.pins.at(id)]);
    if (!rows[0]) return new Map();
    const { seqs, people } = rows[0].record;
    const names = await this.accesses.membersIn(access, [], people);
    const pins = seqs.map((seq, i) => [seq, names(people[i] ?? 0).username] as const);
    return new Map(pins.filter(([seq]) => isReadable(access.readable, seq)).sort(([a], [b]) => b - a));
  }

  private async read(caller: Caller, id: string, pins: Pins): Promise<readonly PinnedMessage[]> {
    if (pins.size === 0) return [];
    const messages = await this.readMessages(caller, id, [...pins.keys()]);
    // Some messages may have been unpinned since the list was read.
    return messages
      .filter(({ pinned }) => pinned)
      .map((message) => ({ message, pinnedBy: pins.get(message.seq) ?? '' }));
  }
}
