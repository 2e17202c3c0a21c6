import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isKeyword, maxKeywords } from '../../../chat/keywords/keyword-store.js';
import { tables } from '../../../chat/tables/tables.js';
import { layoutNames } from '../../../model/layout.js';
import { accountField, accountLines } from '../../../export-format/export-part.js';
import { id, time } from '../../../export-format/line-fields.js';

export const layoutField = accountField({
  name: 'layout',
  position: 60,
  schema: z.enum(layoutNames),
  tables: [tables.preferences],
  toField(rows) {
    const layout = rows.one(tables.preferences)?.layout;
    return layout === '' ? undefined : layout;
  },
  toRows: (layout, { id }) => [tables.preferences.at(id).with({ layout })],
});

/** Empty if the account once had a keyword. */
export const keywordsField = accountField({
  name: 'keywords',
  position: 70,
  schema: z.array(z.string().refine(isKeyword)).max(maxKeywords),
  tables: [tables.keywords],
  toField: (rows) => rows.one(tables.keywords)?.words.slice(),
  toRows: (words, { id }) => [tables.keywords.at(id).with({ words })],
});

export const blockedLines = accountLines({
  position: 10,
  schemas: [
    z.strictObject({
      type: z.literal('blocked'),
      account_id: id,
      /** The people whom the account blocks, with times. An empty list means that it once blocked somebody. */
      people: z.array(z.strictObject({ id, time })).max(1_000),
    }),
  ],
  tables: [tables.blocking, tables.block],
  toLines(rows) {
    const people = rows
      .all(tables.block)
      .map(({ parts: [, id], record }) => ({ id, time: isoTime(record.createTime) }));
    return rows.one(tables.blocking)
      ? [{ type: 'blocked' as const, account_id: rows.accountId, people }]
      : [];
  },
  toRows: ({ account_id: accountId, people }) => [
    tables.blocking.at(accountId).with({ count: people.length }),
    ...people.map(({ id, time }) => tables.block.at(accountId, id).with({ createTime: Date.parse(time) })),
  ],
  problem({ account_id: accountId, people }, previous) {
    if (previous) return 'is out of order';
    const isOrdered = people.every(({ id }, i) => id > (people[i - 1]?.id ?? '') && id !== accountId);
    return isOrdered ? undefined : 'lists people out of order';
  },
});
