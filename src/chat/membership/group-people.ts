import { peopleInContent } from '../tables/stored-content.js';
import type { Store } from '../../storage/kv/store.js';
import { lruCache } from '../concurrency/lru-cache.js';
import type { Member } from '../context/types.js';
import { membersIn, type MemberLookup } from '../message-log/member-lookup.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables } from '../tables/tables.js';
import { readAll } from '../store-access/read-all.js';

const most = 100_000;

/** `changes`: the minimum value of the group head's `changes` that the answer must reflect. */
type Wanted = { readonly groupId: string; readonly number: number; readonly changes: number };

/** A cached person. `changes`: the value of the group head's `changes` that it reflects at least. */
type Remembered = { readonly member: Member; readonly changes: number };

/**
 * Finds the people to whom messages in groups refer by number. The feed removes deleted accounts from this
 * cache with a delay. To get current names, pass the group head's `changes`.
 */
export class GroupPeople {
  private readonly remembered = lruCache<string, Remembered>(most);
  /** Number of times that an entry was removed. */
  private forgotten = 0;

  constructor(private readonly store: Pick<Store, 'read'>) {}

  /** Finds the people that these messages mention or come from, and `others` by number. */
  async of(
    groupId: string,
    messages: readonly MessageRecord[],
    others: readonly number[] = [],
    changes = 0,
  ): Promise<MemberLookup> {
    const found = new Map<number, Member>();
    const missing = new Set<number>();
    const look = (number: number) => {
      const known = number === 0 ? undefined : this.remembered.get(nameOf(groupId, number));
      if (known && known.changes >= changes) found.set(number, known.member);
      else if (number !== 0) missing.add(number);
    };
    for (const { sender, mentions, subjects, content } of messages) {
      look(sender);
      mentions.forEach(look);
      subjects.forEach(look);
      peopleInContent(content).forEach(look);
    }
    others.forEach(look);
    const numbers = [...missing];
    const members = await this.read(numbers.map((number) => ({ groupId, number, changes })));
    members.forEach((member, i) => {
      if (member) found.set(numbers[i] ?? 0, member);
    });
    return membersIn(found);
  }

  /** The people in a message, but only if all of them are cached. */
  known(
    groupId: string,
    {
      sender,
      mentions,
      subjects,
      content,
    }: Pick<MessageRecord, 'sender' | 'mentions' | 'subjects' | 'content'>,
  ): MemberLookup | undefined {
    const found = new Map<number, Member>();
    for (const number of [sender, ...mentions, ...subjects, ...peopleInContent(content)]) {
      const known = number === 0 ? undefined : this.remembered.get(nameOf(groupId, number));
      if (known) found.set(number, known.member);
      else if (number !== 0) return undefined;
    }
    return membersIn(found);
  }

  /** Reads people of many groups at once into the cache. */
  async load(wanted: readonly Wanted[]): Promise<void> {
    await this.read(
      wanted.filter(
        ({ groupId, number, changes }) =>
          (this.remembered.get(nameOf(groupId, number))?.changes ?? -1) < changes,
      ),
    );
  }

  forget(groupId: string, number: number): void {
    this.forgotten += 1;
    this.remembered.delete(nameOf(groupId, number));
  }

  /** Empties the cache, because changes in the feed may have been missed. */
  clear(): void {
    this.forgotten += 1;
    this.remembered.clear();
  }

  private async read(wanted: readonly Wanted[]): Promise<readonly (Member | undefined)[]> {
    const { forgotten } = this;
    const rows = await readAll(
      this.store,
      wanted.map(({ groupId, number }) => ({ key: tables.person.key(groupId, number) })),
    );
    return wanted.map(({ groupId, number, changes }, i) => {
      const entry = rows[i]?.[0];
      if (!entry) return undefined;
      const { accountId, username } = tables.person.decode(entry.value);
      const member = { accountId, username, deleted: username === '' };
      // Don't cache a person that was read before the feed reported a change.
      if (forgotten === this.forgotten) this.remembered.set(nameOf(groupId, number), { member, changes });
      return member;
    });
  }
}

function nameOf(groupId: string, number: number): string {
  return `${groupId} ${number}`;
}
