import { z } from 'zod';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { ascends, count, id, seq } from '../../../export-format/line-fields.js';
import {
  describeTimes,
  hasWholeRounds,
  storedTimes,
  teamNames,
  timeFields,
} from '../../../export-format/policy-field.js';
import { sectionOfTable } from '../../../export-format/table-lines.js';
import { urgentLimits } from '../../../model/content/urgent.js';

const step = z.strictObject({
  after_seconds: count.max(urgentLimits.maxStepSeconds),
  account_ids: z.array(id).max(urgentLimits.maxNames),
  teams: teamNames,
  next_in: teamNames,
  email: z.boolean(),
});

export const sharedPolicyLines = sectionOfTable({
  table: tables.sharedPolicy,
  position: 69,
  title: 'the shared escalation policies',
  noun: 'a shared policy',
  schema: z
    .strictObject({
      type: z.literal('shared_policy'),
      name: z.string().refine((text) => isTeamName(text) && foldUsername(text) === text),
      ...timeFields,
      steps: z
        .array(step)
        .min(1)
        .max(urgentLimits.maxSteps)
        .refine((steps) => ascends(steps.map((one) => one.after_seconds))),
      owner_ids: z.array(id).max(urgentLimits.maxPolicyOwners),
      version: seq,
    })
    .refine(hasWholeRounds),
  toLine: ({ parts: [name], record }) => ({
    name,
    ...describeTimes(record),
    steps: record.steps.map(({ afterSeconds, accountIds, teams, nextIn, email }) => ({
      after_seconds: afterSeconds,
      account_ids: [...accountIds],
      teams: [...teams],
      next_in: [...nextIn],
      email,
    })),
    owner_ids: [...record.ownerIds],
    version: record.version,
  }),
  toRows: (line) => [
    tables.sharedPolicy.at(line.name).with({
      ...storedTimes(line),
      steps: line.steps.map((one) => ({
        afterSeconds: one.after_seconds,
        accountIds: one.account_ids,
        teams: one.teams,
        nextIn: one.next_in,
        email: one.email,
      })),
      ownerIds: line.owner_ids,
      version: line.version,
    }),
  ],
});
