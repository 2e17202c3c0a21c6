import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { cleanLabel } from '../../../chat/people/profile-text.js';
import { hasFactor, noFactors } from '../../../chat/tables/factor-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import { count, time } from '../../../export-format/line-fields.js';

const bytes = z.string().regex(/^[A-Za-z0-9_-]{1,1400}$/);

const factors = z.strictObject({
  /** Of the authenticator app. Missing: there is none. */
  codes: z.strictObject({ secret: bytes, since: time, last_step: count }).optional(),
  /** Hashes. */
  recovery_codes: z.array(z.string().regex(/^[A-Za-z0-9_-]{22}$/)).max(10),
  recovery_time: time,
  passkeys: z
    .array(
      z.strictObject({
        id: bytes,
        name: z.string().refine((text) => cleanLabel(text, 64) === text),
        public_key: bytes,
        counter: count,
        transports: z.array(z.string().regex(/^[a-z-]{1,20}$/)).max(8),
        domain: z.string().regex(/^[a-z0-9.-]{1,253}$/),
        create_time: time,
        use_time: time,
        synced: z.boolean(),
      }),
    )
    .max(20),
});

/** The second factors of an account. Without them, an import would let people in with the password only. */
export const factorsField = accountField({
  name: 'second_factor',
  position: 40,
  schema: factors,
  tables: [tables.factors],
  toField(rows) {
    const record = rows.one(tables.factors);
    if (!record || !hasFactor(record)) return undefined;
    const { secret, secretTime, lastStep, recoveryCodes, recoveryTime, passkeys } = record;
    const codes = { secret: Buffer.from(secret).toString('base64url'), since: isoTime(secretTime) };
    return {
      ...(secret.length > 0 && { codes: { ...codes, last_step: lastStep } }),
      recovery_codes: [...recoveryCodes],
      recovery_time: isoTime(recoveryTime),
      passkeys: passkeys.map(({ publicKey, transports, createTime, useTime, ...passkey }) => ({
        ...passkey,
        public_key: publicKey,
        transports: [...transports],
        create_time: isoTime(createTime),
        use_time: isoTime(useTime),
      })),
    };
  },
  toRows: ({ codes, recovery_codes: recoveryCodes, recovery_time: recoveryTime, passkeys }, { id }) => [
    tables.factors.at(id).with({
      ...noFactors,
      ...(codes && {
        secret: new Uint8Array(Buffer.from(codes.secret, 'base64url')),
        secretTime: Date.parse(codes.since),
        lastStep: codes.last_step,
      }),
      recoveryCodes,
      recoveryTime: Date.parse(recoveryTime),
      passkeys: passkeys.map(({ public_key: publicKey, create_time, use_time, ...passkey }) => ({
        ...passkey,
        publicKey,
        createTime: Date.parse(create_time),
        useTime: Date.parse(use_time),
      })),
    }),
  ],
});
