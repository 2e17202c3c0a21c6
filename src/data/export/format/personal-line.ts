import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { draftTables } from '../../../features/drafts/tables.js';
import { savedTables } from '../../../features/saved-messages/tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { conversationId, count, id, seq, text, time } from './line-fields.js';

const saved = z.strictObject({ conversation_id: conversationId, seq, time });

/** The lines for drafts and saved messages. Both exist since version 3. */
export const personalLines = [
  z.strictObject({
    type: z.literal('personal'),
    account_id: id,
    /** Version of the last change to a draft; 0 if there was none. */
    last_draft: count,
    /** In the order in which they were saved. */
    saved: z.array(saved).max(1_000),
  }),
  z.strictObject({
    type: z.literal('draft'),
    account_id: id,
    conversation_id: conversationId,
    version: seq,
    save_time: time,
    text,
  }),
] as const;

export type PersonalLine = z.infer<(typeof personalLines)[number]>;

/** Exports an account's drafts and saved messages, if it has or had any. */
export async function* exportPersonal(reader: MomentReader, accountId: string): AsyncGenerator<PersonalLine> {
  const { results } = await reader.read([
    { key: draftTables.head.key(accountId) },
    { key: savedTables.head.key(accountId) },
  ]);
  const [drafting, saving] = [results[0]?.[0], results[1]?.[0]];
  if (!drafting && !saving) return;
  const all: (z.infer<typeof saved> & { readonly order: number })[] = [];
  for await (const { key, value } of reader.entries(savedTables.saved.range(accountId))) {
    const [, , , id, number] = decodeKey(key);
    const { order, saveTime } = savedTables.saved.decode(value);
    all.push({ conversation_id: String(id), seq: Number(number), time: isoTime(saveTime), order });
  }
  all.sort((a, b) => a.order - b.order);
  yield {
    type: 'personal',
    account_id: accountId,
    last_draft: drafting ? draftTables.head.decode(drafting.value).lastVersion : 0,
    saved: all.map(({ conversation_id, seq, time }) => ({ conversation_id, seq, time })),
  };
  for await (const { key, value } of reader.entries(draftTables.draft.range(accountId))) {
    const draft = draftTables.draft.decode(value);
    yield {
      type: 'draft',
      account_id: accountId,
      conversation_id: String(decodeKey(key)[3]),
      version: draft.version,
      save_time: isoTime(draft.saveTime),
      text: draft.text,
    };
  }
}

export function personalRows(line: PersonalLine): readonly NewEntry[] {
  const { account_id: accountId } = line;
  if (line.type === 'draft') {
    const { text, version, save_time } = line;
    const value = draftTables.draft.encode({ text, version, saveTime: Date.parse(save_time) });
    return [{ key: draftTables.draft.key(accountId, line.conversation_id), value }];
  }
  const { last_draft: lastVersion, saved } = line;
  const { length: count } = saved;
  return [
    ...(lastVersion > 0
      ? [
          {
            key: draftTables.head.key(accountId),
            value: draftTables.head.encode({ lastVersion, removed: '' }),
          },
        ]
      : []),
    ...(count > 0
      ? [
          {
            key: savedTables.head.key(accountId),
            value: savedTables.head.encode({ count, lastOrder: count }),
          },
        ]
      : []),
    ...saved.map(({ conversation_id, seq, time }, i) => ({
      key: savedTables.saved.key(accountId, conversation_id, seq),
      value: savedTables.saved.encode({ order: i + 1, saveTime: Date.parse(time) }),
    })),
  ];
}

/** Checks the order of these lines of one account. */
export class PersonalOrder {
  private first: PersonalLine | undefined;
  private lastDraft = '';

  accept(line: PersonalLine): string | undefined {
    const { first, lastDraft } = this;
    if (line.type === 'personal') {
      if (first) return 'is out of order';
      this.first = line;
      const places = line.saved.map((one) => `${one.conversation_id} ${one.seq}`);
      return new Set(places).size < places.length ? 'has a saved message twice' : undefined;
    }
    if (first?.type !== 'personal' || line.conversation_id <= lastDraft) return 'is a draft out of order';
    this.lastDraft = line.conversation_id;
    return line.version > first.last_draft ? 'is a draft of a later version than the last' : undefined;
  }
}
