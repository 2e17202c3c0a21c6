import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { packSize } from '../../src/chat/packs/pack-keys.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { retentionTables } from '../../src/features/workspace/retention/tables.js';
import { operator } from '../testkit/domain/admin.js';
import { PackTwins, restoredCopy } from '../testkit/models/pack-twins.js';
import { howOften } from '../testkit/runner/how-often.js';
import { countSideRows } from '../testkit/store/packed-rows.js';

const seeds = Array.from({ length: howOften(1, 8) }, (_, i) => i + 1);
const timeout = 180_000;

it.each(seeds)(
  'packing changes no response, through a restore, retention and deletions (seed %i)',
  async (seed) => {
    const twins = await PackTwins.start(seed);
    const { history } = twins;
    await twins.run(250);
    await twins.compare();
    await twins.pack();
    const [plain, packed] = [await countSideRows(twins.plain.store), await countSideRows(twins.packed.store)];
    expect(packed).toBeLessThan(plain / 5);
    await history.deleteAccount(false);
    await twins.restart(restoredCopy);
    await twins.compare();
    await twins.run(100);
    await history.deleteAccount(true);
    await twins.compare();

    await twins.restart((data) => data, { retention: { first: 0, maxMessages: 10 } });
    for (const { store } of [twins.plain, twins.packed])
      await eventually('retention has run', async () => {
        const { results } = await store.read(
          history.rooms.map(({ id }) => ({ key: retentionTables.cursor.key(id) })),
        );
        return results.flat().length === history.rooms.length;
      });
    await twins.compare();
    await twins.pack();
    await twins.perform('end the hold', (chat) => chat.holds.end(operator, { username: 'ben' }));
    await twins.compare();

    await twins.perform('delete the group', (chat) => chat.groups.delete(history.owner, history.group.id));
    while (history.people.length > 0) await history.deleteAccount(false);
    await twins.pack();
    expect(await twins.packed.store.count(partitions.conversation.all())).toBe(
      await twins.plain.store.count(partitions.conversation.all()),
    );
  },
  timeout,
);

it.each(seeds)(
  'packing changes no response where threads span packs (seed %i)',
  async (seed) => {
    const twins = await PackTwins.start(100 + seed);
    const { history } = twins;
    await twins.run(100);
    await history.fill(packSize - 10);
    await twins.pack();
    await twins.run(120);
    await history.deleteAccount(false);
    await twins.compare(history.people.slice(1, 2));
    await twins.pack();
    await twins.restart(restoredCopy);
    await twins.compare([history.owner]);
  },
  timeout,
);
