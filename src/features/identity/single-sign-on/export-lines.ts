import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import { text, time } from '../../../export-format/line-fields.js';
import { breakGlassTables } from './break-glass/break-glass-tables.js';
import { externalIdHash } from './identities/external-id-hash.js';
import { signInTables } from './tables.js';

/** Who the person is at providers of sign-ins. */
export const signInsField = accountField({
  name: 'sign_ins',
  position: 30,
  importPosition: 75,
  schema: z
    .array(z.strictObject({ provider: text, issuer: text, subject: text, label: text, create_time: time }))
    .min(1),
  tables: [signInTables.link],
  toField(rows) {
    const links = rows
      .all(signInTables.link)
      .map(({ record: { provider, issuer, subject, label, createTime } }) => ({
        provider,
        issuer,
        subject,
        label,
        create_time: isoTime(createTime),
      }));
    return links.length > 0 ? links : undefined;
  },
  toRows: (links, { id: accountId }) =>
    links.flatMap(({ create_time, ...link }) => {
      const hash = externalIdHash('person', link.issuer, link.subject);
      const record = { ...link, createTime: Date.parse(create_time), username: '', admitted: true };
      return [
        signInTables.person.at(hash).with({ accountId }),
        signInTables.link.at(accountId, hash).with(record),
      ];
    }),
});

/** Whether the account has break-glass access, and which providers have last refused the person. */
export const breakGlassField = accountField({
  name: 'break_glass',
  position: 90,
  schema: z.strictObject({
    named: z.boolean(),
    tested_passkey: z.string().regex(/^[\w-]{0,1400}$/),
    refused_by: z.array(z.string().regex(/^[\w.-]{1,64}$/)).max(100),
  }),
  tables: [breakGlassTables.grant, breakGlassTables.refusal],
  toField(rows) {
    const grant = rows.one(breakGlassTables.grant);
    const named = grant?.withdrawn === false;
    const sources = rows.all(breakGlassTables.refusal).map(({ record }) => record.source);
    if (!named && sources.length === 0) return undefined;
    return { named, tested_passkey: named ? grant.testedPasskey : '', refused_by: sources };
  },
  toRows({ named, tested_passkey: testedPasskey, refused_by: sources }, { id }) {
    const refusals = [...new Set(sources)].map((source) =>
      breakGlassTables.refusal.at(id, source).with({ source }),
    );
    const grant = breakGlassTables.grant.at(id).with({ withdrawn: false, testedPasskey, sessionIds: [] });
    return named ? [...refusals, grant] : refusals;
  },
});

export const suspensionField = accountField({
  name: 'suspension',
  position: 100,
  schema: z.strictObject({
    provider: text,
    cause: z.enum(['token_refused', 'logout', 'not_admitted']),
    create_time: time,
  }),
  tables: [tables.suspension],
  toField(rows) {
    const record = rows.one(tables.suspension);
    return (
      record && { provider: record.provider, cause: record.cause, create_time: isoTime(record.createTime) }
    );
  },
  toRows: ({ provider, cause, create_time }, { id }) => [
    tables.suspension.at(id).with({ provider, cause, createTime: Date.parse(create_time) }),
  ],
});
