import type { UrgentTarget } from '../../model/content/urgent.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Store, Write } from '../../storage/kv/store.js';
import { readRange } from '../../chat/store-access/read-all.js';
import { escalationTables } from './tables.js';

const rowsPerCommit = 50;

/** Whose devices may show an urgent message. The rows outlive the escalation, so that the next leader can silence them. */
export class NotifiedPeople {
  constructor(private readonly store: Store) {}

  async targets(): Promise<readonly UrgentTarget[]> {
    return (await readRange(this.store, escalationTables.notified.range())).map(({ key }) => {
      const [id, seq] = decodeKey(key).slice(-3);
      return { conversationId: String(id), seq: Number(seq) };
    });
  }

  async of({ conversationId, seq }: UrgentTarget): Promise<readonly string[]> {
    const rows = await readRange(this.store, escalationTables.notified.range(conversationId, seq));
    return rows.map(({ key }) => String(decodeKey(key).at(-1)));
  }

  async add(target: UrgentTarget, accountIds: readonly string[]): Promise<void> {
    const known = new Set(await this.of(target));
    await this.write(
      accountIds
        .filter((id) => !known.has(id))
        .map((id) => ({
          type: 'put',
          key: escalationTables.notified.key(target.conversationId, target.seq, id),
          value: escalationTables.notified.encode({}),
        })),
    );
  }

  async remove({ conversationId, seq }: UrgentTarget, accountIds: readonly string[]): Promise<void> {
    await this.write(
      accountIds.map((id) => ({
        type: 'delete',
        key: escalationTables.notified.key(conversationId, seq, id),
      })),
    );
  }

  private async write(writes: readonly Write[]): Promise<void> {
    const commits: Promise<unknown>[] = [];
    for (let i = 0; i < writes.length; i += rowsPerCommit)
      commits.push(
        this.store.commit({ reserve: true, checks: [], writes: writes.slice(i, i + rowsPerCommit) }),
      );
    await Promise.all(commits);
  }
}
