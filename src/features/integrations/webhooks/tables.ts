import { z } from 'zod';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import {
  alertSeverities,
  ruleActions,
  ruleHours,
  type AlertFields,
  type AlertRules,
  type JsonFields,
} from '../../../model/content/integrations.js';

const { text, number, time, flag } = kinds;

const label = z.object({ name: z.string(), value: z.string() });
const rules = z.object({
  rules: z.array(
    z.object({
      severities: z.array(z.enum(alertSeverities)),
      labels: z.array(label.extend({ negated: z.boolean() })),
      hours: z.enum(ruleHours),
      action: z.enum(ruleActions),
      waitSeconds: z.int(),
      resolveAfterSeconds: z.int(),
    }),
  ),
  workingHours: z.array(z.tuple([z.int(), z.int()])),
  timeZone: z.string(),
});
const jsonFields = z.object({
  key: z.string(),
  title: z.string(),
  state: z.string(),
  resolvedValues: z.array(z.string()),
  severity: z.string(),
});
const alerts = z.array(
  z.object({
    title: z.string(),
    severity: z.enum(alertSeverities).optional(),
    labels: z.array(label),
    links: z.array(z.object({ title: z.string(), url: z.string() })),
  }),
);

function kindOf<T>(schema: z.ZodType<T>): (value: unknown) => value is T {
  return (value): value is T => schema.safeParse(value).success;
}

/** What a token has besides its session. A token without this row has no rules. */
export type IntegrationRecord = RecordOf<typeof integrationRecord>;
const integrationRecord = defineRecord('integration', {
  /** It was created as an integration, so alerts of any severity page. */
  pagesAll: flag,
  /** The ID of its first token. Keys belong to it, so that open alerts outlast a new URL. */
  keyScope: text,
  rules: kindOf<AlertRules>(rules),
  jsonFields: kindOf<JsonFields>(jsonFields),
});

/** A request that a token has received. `alerts` is deleted once the message `seq` is (G8). */
export type RequestRecord = RecordOf<typeof requestRecord>;
const requestRecord = defineRecord('request to an integration', {
  time,
  /** In the slot 'sns', a hash of the topic. */
  format: text,
  /** Why it was refused, or in the slot 'sns', the confirmation link. */
  note: text,
  seq: number,
  alerts: kindOf<readonly AlertFields[]>(alerts),
  /** As `isMinor` of an `IncomingPost`. */
  isMinor: flag,
});

/** The latest request of each kind has a slot, and recent alerts share the numbered ones. */
export type RequestSlot = 'accepted' | 'refused' | 'sns' | 'example' | `${number}`;

export const integrationTables = {
  integration: defineTable({
    key: keyIn.user<[tokenId: string]>('in'),
    record: integrationRecord,
    export: 'custom',
  }),
  request: defineTable({
    key: keyIn.user<[keyScope: string, slot: RequestSlot]>('inr'),
    record: requestRecord,
    backup: false,
  }),
};
