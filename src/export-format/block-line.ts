import { z } from 'zod';
import type { HeadRecord } from '../chat/tables/tables.js';
import { ascends, groupId, id, seq, seqs, time } from './line-fields.js';

/** Message numbers as in src/chat/tables/readable-ranges.ts. */
const readable = seqs.refine(ascends);

/** Which messages each member can read. Only for members who block the other one, or once did. */
export const blocks = z
  .array(z.strictObject({ account_id: id, readable }))
  .min(1)
  .max(2)
  .refine(([one, other]) => one?.account_id !== other?.account_id);

export type BlocksField = z.infer<typeof blocks>;

/** The reason given in a report. */
export const reason = z
  .string()
  .max(500)
  .refine((text) => text.isWellFormed());

const report = z.strictObject({
  /** The member's number. */
  reporter: z.int().min(1).max(0xffffff),
  reason,
  time,
});

/** The lines for blocks and reports. All of them exist since version 3. */
export const blockLines = [
  /** A direct conversation without messages, in which somebody has blocked the other person. */
  z.strictObject({ type: z.literal('unopened'), id, blocks }),
  z.strictObject({
    type: z.literal('report'),
    conversation_id: groupId,
    seq,
    reports: z.array(report).min(1).max(20),
  }),
] as const;

export function blocksIn({ blockers, readable: may }: HeadRecord): BlocksField {
  return blockers.map((accountId, i) => ({ account_id: accountId, readable: [...(may[i] ?? [])] }));
}

export function blocksOf(field: BlocksField = []): Pick<HeadRecord, 'blockers' | 'readable'> {
  return {
    blockers: field.map(({ account_id }) => account_id),
    readable: field.map((one) => one.readable),
  };
}
