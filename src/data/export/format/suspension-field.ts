import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Suspension } from '../../../chat/context/types.js';
import { tables } from '../../../chat/tables/tables.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import { text, time } from './line-fields.js';

export const suspensionField = z.strictObject({
  provider: text,
  cause: z.enum(['token_refused', 'logout', 'not_admitted']),
  create_time: time,
});

type SuspensionField = z.infer<typeof suspensionField>;

export function exportSuspension({ provider, cause, createTime }: Suspension): SuspensionField {
  return { provider, cause, create_time: isoTime(createTime) };
}

export function suspensionRow(accountId: string, field: SuspensionField): NewEntry {
  const value = tables.suspension.encode({ ...field, createTime: Date.parse(field.create_time) });
  return { key: tables.suspension.key(accountId), value };
}
