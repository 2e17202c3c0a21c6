import { z } from 'zod';
import { cleanLabel } from '../../../chat/people/profile-text.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { serviceField } from '../../../export-format/export-part.js';
import { groupId, id } from '../../../export-format/line-fields.js';
import { layoutNames } from '../../../model/layout.js';
import { maxSelectedGroups, maxServiceName } from '../../../model/limits.js';
import { adminTables } from './tables.js';

/** Missing if none of it was ever set. */
export const setupField = serviceField({
  name: 'setup',
  position: 10,
  schema: z.strictObject({
    name: z.string().refine((name) => name === '' || cleanLabel(name, maxServiceName) === name),
    default_layout: z.enum(layoutNames),
    default_groups: z
      .array(z.strictObject({ id: groupId, sponsor_id: id.optional() }))
      .max(maxSelectedGroups),
    allows_encryption: z.literal(true).optional(),
  }),
  async read(reader) {
    const setup = (await readRow(reader, adminTables.setup.at()))?.record;
    if (!setup) return undefined;
    const groups = setup.defaultGroups.map((one) => ({
      id: one.groupId,
      ...(one.sponsorId !== '' && { sponsor_id: one.sponsorId }),
    }));
    return {
      name: setup.name,
      default_layout: setup.defaultLayout,
      default_groups: groups,
      ...(setup.allowsEncryption && { allows_encryption: true as const }),
    };
  },
  toRows({
    name,
    default_layout: defaultLayout,
    default_groups: groups,
    allows_encryption: allowsEncryption,
  }) {
    const defaultGroups = groups.map((one) => ({ groupId: one.id, sponsorId: one.sponsor_id ?? '' }));
    return [adminTables.setup.at().with({ name, defaultLayout, defaultGroups, allowsEncryption })];
  },
});
