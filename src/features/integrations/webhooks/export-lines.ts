import { z } from 'zod';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { accountField } from '../../../export-format/export-part.js';
import type { RowReader } from '../../../export-format/row-reader.js';
import { alertSeverities, ruleHours, type RuleAction } from '../../../model/content/integrations.js';
import { checkJsonFields, checkedRules } from './rules.js';
import { integrationTables, type IntegrationRecord } from './tables.js';

const { integration } = integrationTables;

const actions = {
  page: 'page',
  post: 'post',
  wait_for_working_hours: 'waitForWorkingHours',
  wait_for_recovery: 'waitForRecovery',
} as const satisfies Record<string, RuleAction>;
const actionNames = Object.keys(actions) as (keyof typeof actions)[];

const tokenId = z.string().regex(/^[\w-]{43}$/);
const schema = z.strictObject({
  token_id: tokenId,
  key_scope: tokenId,
  pages_all: z.boolean(),
  rules: z.array(
    z.strictObject({
      severities: z.array(z.enum(alertSeverities)),
      labels: z.array(z.strictObject({ name: z.string(), value: z.string(), negated: z.boolean() })),
      hours: z.enum(ruleHours),
      action: z.enum(actionNames),
      wait_seconds: z.int(),
      resolve_after_seconds: z.int(),
    }),
  ),
  working_hours: z.array(z.tuple([z.int(), z.int()])),
  time_zone: z.string().max(64),
  json_fields: z.strictObject({
    key: z.string(),
    title: z.string(),
    state: z.string(),
    resolved_values: z.array(z.string()),
    severity: z.string(),
  }),
});

type Exported = z.infer<typeof schema>;

/** The settings of a bot's tokens. What they have received is left out. */
export const integrationsField = accountField({
  name: 'integrations',
  position: 51,
  schema: z.array(schema.refine(isValid, "has rules or JSON fields that aren't valid")),
  readAll,
  toRows: (all, account) => all.map((one) => integration.at(account.id, one.token_id).with(recordOf(one))),
});

/** By the bot's account ID. */
async function readAll(reader: RowReader): Promise<ReadonlyMap<string, Exported[]>> {
  const found = new Map<string, Exported[]>();
  for (const { record: bot } of await readRows(reader, tables.bot.range())) {
    const rows = bot.external ? [] : await readRows(reader, integration.range(bot.accountId));
    const tokens = await read(
      reader,
      rows.map(({ parts }) => tables.session.at(...parts)),
    );
    const live = rows.filter((_, i) => tokens[i]).map(({ parts, record }) => exported(parts[1], record));
    if (live.length > 0) found.set(bot.accountId, live);
  }
  return found;
}

function exported(id: string, { keyScope, pagesAll, rules, jsonFields }: IntegrationRecord): Exported {
  const { key, title, state, resolvedValues, severity } = jsonFields;
  return {
    token_id: id,
    key_scope: keyScope,
    pages_all: pagesAll,
    rules: rules.rules.map((rule) => ({
      severities: [...rule.severities],
      labels: [...rule.labels],
      hours: rule.hours,
      action: actionNames.find((name) => actions[name] === rule.action) ?? 'page',
      wait_seconds: rule.waitSeconds,
      resolve_after_seconds: rule.resolveAfterSeconds,
    })),
    working_hours: rules.workingHours.map(([start, end]) => [start, end]),
    time_zone: rules.timeZone,
    json_fields: { key, title, state, resolved_values: [...resolvedValues], severity },
  };
}

function recordOf(one: Exported): IntegrationRecord {
  const { key, title, state, resolved_values: resolvedValues, severity } = one.json_fields;
  const rules = one.rules.map(({ severities, labels, hours, action, ...times }) => ({
    severities,
    labels,
    hours,
    action: actions[action],
    waitSeconds: times.wait_seconds,
    resolveAfterSeconds: times.resolve_after_seconds,
  }));
  return {
    pagesAll: one.pages_all,
    keyScope: one.key_scope,
    rules: { rules, workingHours: one.working_hours, timeZone: one.time_zone },
    jsonFields: { key, title, state, resolvedValues, severity },
  };
}

/** A time zone that this version doesn't know counts as UTC, and refuses no import. */
function isValid(one: Exported): boolean {
  const { rules, jsonFields } = recordOf(one);
  try {
    checkedRules({ ...rules, timeZone: '' });
    checkJsonFields(jsonFields);
    return true;
  } catch {
    return false;
  }
}
