import { z } from 'zod';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { serviceField } from '../../../export-format/export-part.js';
import { passwordResetTables } from './tables.js';

const { setting } = passwordResetTables;

/** Missing unless the admins have turned it off. */
export const passwordResetField = serviceField({
  name: 'password_reset',
  position: 320,
  schema: z.strictObject({ enabled: z.boolean() }),
  async read(reader) {
    const record = (await readRow(reader, setting.at()))?.record;
    return record?.enabled === false ? record : undefined;
  },
  toRows: (record) => [setting.at().with(record)],
});
