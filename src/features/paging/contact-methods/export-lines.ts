import { z } from 'zod';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { accountField, serviceField } from '../../../export-format/export-part.js';
import { count } from '../../../export-format/line-fields.js';
import { contactAddress, contactLimits, maxPagingLimits } from '../../../model/content/contact-methods.js';
import { contactKinds } from '../../../model/content/urgent-timeline.js';
import { contactTables, storedStates } from './tables.js';

const method = z
  .strictObject({
    id: z.string().regex(/^[\da-f]{8}$/),
    kind: z.enum(contactKinds),
    address: z.string(),
    delay_seconds: count.max(contactLimits.maxDelaySeconds),
    state: z.enum(storedStates),
  })
  .refine(({ kind, address }) =>
    kind === 'ntfy' ? /^holdfast-[\da-f]{32}$/.test(address) : contactAddress(kind, address) === address,
  );

export const contactsField = accountField({
  name: 'contacts',
  position: 210,
  schema: z.strictObject({
    with_text: z.boolean(),
    language: z.enum(['en', 'de']),
    methods: z
      .array(method)
      .max(contactLimits.methods)
      .refine((all) => new Set(all.map(({ id }) => id)).size === all.length)
      .refine((all) => all.every((one, i) => one.delay_seconds >= (all[i - 1]?.delay_seconds ?? 0))),
  }),
  tables: [contactTables.contacts],
  toField(rows) {
    const record = rows.one(contactTables.contacts);
    if (!record) return undefined;
    const methods = record.methods.map(({ id, kind, address, delaySeconds, state }) => ({
      id,
      kind,
      address,
      delay_seconds: delaySeconds,
      state,
    }));
    return { with_text: record.withText, language: record.language, methods };
  },
  toRows: ({ with_text: withText, language, methods }, { id }) => [
    contactTables.contacts.at(id).with({
      withText,
      language,
      methods: methods.map(({ delay_seconds: delaySeconds, ...one }) => ({
        ...one,
        delaySeconds,
        code: null,
        lastTest: null,
      })),
    }),
  ],
});

const limit = (most: number) => count.min(1).max(most);

export const pagingField = serviceField({
  name: 'paging',
  position: 210,
  schema: z.strictObject({
    with_text: z.boolean(),
    sms_burst: limit(maxPagingLimits.smsBurst),
    sms_per_day: limit(maxPagingLimits.smsPerDay),
    workspace_sms_per_day: limit(maxPagingLimits.workspaceSmsPerDay),
    call_burst: limit(maxPagingLimits.callBurst),
    calls_per_day: limit(maxPagingLimits.callsPerDay),
    workspace_calls_per_day: limit(maxPagingLimits.workspaceCallsPerDay),
  }),
  async read(reader) {
    const settings = (await readRow(reader, contactTables.settings.at()))?.record;
    return (
      settings && {
        with_text: settings.withText,
        sms_burst: settings.smsBurst,
        sms_per_day: settings.smsPerDay,
        workspace_sms_per_day: settings.workspaceSmsPerDay,
        call_burst: settings.callBurst,
        calls_per_day: settings.callsPerDay,
        workspace_calls_per_day: settings.workspaceCallsPerDay,
      }
    );
  },
  toRows: (field) => [
    contactTables.settings.at().with({
      withText: field.with_text,
      smsBurst: field.sms_burst,
      smsPerDay: field.sms_per_day,
      workspaceSmsPerDay: field.workspace_sms_per_day,
      callBurst: field.call_burst,
      callsPerDay: field.calls_per_day,
      workspaceCallsPerDay: field.workspace_calls_per_day,
    }),
  ],
});
