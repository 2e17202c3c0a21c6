import { z } from 'zod';
import { readGrants } from '../../../features/single-sign-on/break-glass/break-glass-grants.js';
import { breakGlassTables } from '../../../features/single-sign-on/break-glass/break-glass-tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import type { MomentReader } from '../../store-io/moment-reader.js';

/** Whether the account has break-glass access, and which providers have last refused the person. */
export const breakGlassField = z.strictObject({
  named: z.boolean(),
  tested_passkey: z.string().regex(/^[\w-]{0,1400}$/),
  refused_by: z.array(z.string().regex(/^[\w.-]{1,64}$/)).max(100),
});

type BreakGlassField = z.infer<typeof breakGlassField>;

/** By account id. */
export async function exportBreakGlass(reader: MomentReader): Promise<ReadonlyMap<string, BreakGlassField>> {
  const fields = new Map<string, BreakGlassField>();
  for (const [id, { withdrawn, testedPasskey }] of await readGrants(reader))
    if (!withdrawn) fields.set(id, { named: true, tested_passkey: testedPasskey, refused_by: [] });
  for await (const { key, value } of reader.entries(breakGlassTables.refusal.range())) {
    const id = String(decodeKey(key).at(-2));
    const field: BreakGlassField = fields.get(id) ?? { named: false, tested_passkey: '', refused_by: [] };
    field.refused_by.push(breakGlassTables.refusal.decode(value).source);
    fields.set(id, field);
  }
  return fields;
}

export function breakGlassRows(accountId: string, field: BreakGlassField): NewEntry[] {
  const refusals = [...new Set(field.refused_by)].map((source) => ({
    key: breakGlassTables.refusal.key(accountId, source),
    value: breakGlassTables.refusal.encode({ source }),
  }));
  const value = breakGlassTables.grant.encode({
    withdrawn: false,
    testedPasskey: field.tested_passkey,
    sessionIds: [],
  });
  return field.named ? [...refusals, { key: breakGlassTables.grant.key(accountId), value }] : refusals;
}
