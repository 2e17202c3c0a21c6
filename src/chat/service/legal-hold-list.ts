import type { Entry, Store } from '../../storage/kv/store.js';
import { isGroupId } from '../context/ids.js';
import { ChatError } from '../errors/chat-error.js';
import { foldUsername } from '../people/username.js';
import { tables } from '../tables/tables.js';
import { serviceTables, type HoldsRecord } from '../tables/service-tables.js';
import { read, readRow } from '../store-access/read-rows.js';

/** Whether a legal hold covers a sender's messages. `sender`: the person's number in the conversation. */
export type IsHeld = (sender: number) => boolean;

const nothing: HoldsRecord = { ids: [], names: [], times: [], ending: [] };

/** The legal holds of the service (docs/development/design/history.md#legal-holds). */
export class LegalHoldList {
  constructor(readonly record: HoldsRecord = nothing) {}

  static from(entry: Entry | undefined): LegalHoldList {
    return new LegalHoldList(entry && serviceTables.holds.decode(entry.value));
  }

  static async read(store: Pick<Store, 'read'>): Promise<LegalHoldList> {
    return new LegalHoldList((await readRow(store, tables.holds.at()))?.record);
  }

  /** Whether an account or a group is under a legal hold. */
  has(id: string): boolean {
    return this.record.ending[this.record.ids.indexOf(id)] === false;
  }

  get groups(): readonly string[] {
    return this.record.ids.filter((id) => isGroupId(id) && this.has(id));
  }

  private get people(): readonly { readonly id: string; readonly folded: string }[] {
    const { ids, names } = this.record;
    return ids.flatMap((id, i) =>
      !isGroupId(id) && this.has(id) ? [{ id, folded: foldUsername(names[i] ?? '') }] : [],
    );
  }

  /** Which senders in the conversation are under a legal hold. Usually undefined: nobody is. */
  async inConversation(store: Pick<Store, 'read'>, id: string): Promise<IsHeld | undefined> {
    if (this.has(id)) return () => true;
    const { people } = this;
    if (people.length === 0) return undefined;
    const numbers = new Set<number>();
    if (isGroupId(id)) {
      const rows = await read(
        store,
        people.map(({ folded }) => tables.member.at(id, folded)),
      );
      people.forEach((person, i) => {
        const member = rows[i]?.record;
        if (member?.accountId === person.id) numbers.add(member.number);
      });
    } else {
      const members = (await readRow(store, tables.info.at(id)))?.record.memberIds ?? [];
      for (const person of people) numbers.add(members.indexOf(person.id));
      numbers.delete(-1);
    }
    return numbers.size === 0 ? undefined : (sender) => numbers.has(sender);
  }

  /** Throws ACCOUNT_HELD if the account can't be deleted because of a legal hold. */
  static async requireFree(store: Pick<Store, 'read'>, accountId: string): Promise<void> {
    if (!(await LegalHoldList.isFree(store, accountId))) throw new ChatError('ACCOUNT_HELD');
  }

  /**
   * Whether an account can be deleted. It can't while it is under a legal hold, or is or was in a group that
   * is: its messages there could no longer be attributed to it.
   */
  static async isFree(store: Pick<Store, 'read'>, accountId: string): Promise<boolean> {
    const holds = await LegalHoldList.read(store);
    const entries = await read(
      store,
      holds.groups.map((id) => tables.groupEntry.at(accountId, id)),
    );
    return !holds.has(accountId) && entries.every((entry) => !entry);
  }
}
