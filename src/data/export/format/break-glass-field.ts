import { z } from 'zod';
import { tables } from '../../../chat/tables/tables.js';
import { readGrants } from '../../../chat/service/break-glass-grants.js';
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
  for await (const { key, value } of reader.entries(tables.providerRefusal.range())) {
    const id = String(decodeKey(key).at(-2));
    const field: BreakGlassField = fields.get(id) ?? { named: false, tested_passkey: '', refused_by: [] };
    field.refused_by.push(tables.providerRefusal.decode(value).source);
    fields.set(id, field);
  }
  return fields;
}

export function breakGlassRows(accountId: string, field: BreakGlassField): NewEntry[] {
  const refusals = [...new Set(field.refused_by)].map((source) => ({
    key: tables.providerRefusal.key(accountId, source),
    value: tables.providerRefusal.encode({ source }),
  }));
  const value = tables.breakGlassGrant.encode({
    withdrawn: false,
    testedPasskey: field.tested_passkey,
    sessionIds: [],
  });
  return field.named ? [...refusals, { key: tables.breakGlassGrant.key(accountId), value }] : refusals;
}
