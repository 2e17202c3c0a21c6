import type { Store } from '../../storage/kv/store.js';
import type { GroupPeople } from '../membership/group-people.js';
import { read } from '../store-access/read-rows.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';

/** Ids of the accounts that a user blocks. */
export type Blocked = ReadonlySet<string>;

/** `rows`: all of an account's blocks. They fit into one read. */
export function decodeBlocked(rows: readonly RowOf<typeof tables.block>[]): Blocked {
  return new Set(rows.map(({ parts: [, blockedId] }) => blockedId));
}

export async function readBlocked(store: Pick<Store, 'read'>, accountId: string): Promise<Blocked> {
  const [rows] = await read(store, [tables.block.range(accountId)]);
  return decodeBlocked(rows);
}

/** Tells which members of a group the reader blocks. Their messages don't count as unread. */
export class IgnoredSenders {
  /** Whether the reader blocks a member, by the member's number. */
  private readonly known = new Map<number, boolean>([[0, false]]);

  private constructor(
    private readonly people: GroupPeople,
    private readonly groupId: string,
    private readonly blocked: Blocked,
  ) {}

  /** Undefined if the reader blocks nobody. */
  static of(people: GroupPeople, groupId: string, blocked: Blocked): IgnoredSenders | undefined {
    return blocked.size === 0 ? undefined : new IgnoredSenders(people, groupId, blocked);
  }

  /** Looks up these members. Call this before `has`. */
  async look(numbers: Iterable<number>): Promise<void> {
    const missing = [...new Set(numbers)].filter((number) => !this.known.has(number));
    if (missing.length === 0) return;
    const people = await this.people.of(this.groupId, [], missing);
    for (const number of missing) this.known.set(number, this.blocked.has(people(number).accountId));
  }

  has(number: number): boolean {
    return this.known.get(number) === true;
  }
}
