import type { Reopening } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Time } from '../context/types.js';
import { readPolicy } from '../membership/read-policy.js';
import { readRotas } from '../people/schedule-lookup.js';
import { readTeams } from '../people/team-lookup.js';
import type { FoundTeam } from '../people/team-lookup.js';
import { read } from '../store-access/read-rows.js';
import type { PolicyStep } from '../tables/policy-tables.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { UrgentTarget } from '../../model/content/urgent.js';
import { membersNamed } from './recipients.js';

/** `sender`: a number in the conversation. */
type Subject = UrgentTarget & { readonly sender: number; readonly stepsBegun: number };

/** Numbers of the people who are on call now in the schedules that a message has addressed, and can answer it. */
export async function onDutyFor(
  context: ChatContext,
  subject: Subject,
  steps: readonly PolicyStep[],
): Promise<readonly number[]> {
  const { conversationId: id, seq, sender } = subject;
  if (!isGroupId(id)) return [];
  const teams = await addressedTeams(context, subject, steps);
  const members = await membersNamed(
    context.store,
    id,
    [],
    teams.filter(({ isSchedule }) => isSchedule),
  );
  return members.flatMap(({ number, readable }) =>
    number !== sender && isReadable(readable, seq) ? number : [],
  );
}

/** When those people can change next. Undefined if the message has addressed no schedule. */
export async function nextHandoffFor(
  context: ChatContext,
  subject: Subject,
  steps: readonly PolicyStep[],
): Promise<Time | undefined> {
  const time = context.now();
  const names = await addressedNames(context, subject, steps);
  const rows = await read(
    context.store,
    names.map((name) => tables.schedule.at(name)),
  );
  const rotas = await readRotas(
    context.store,
    rows.flatMap((row) => row?.record ?? []),
    time,
  );
  return rotas.length > 0 ? Math.min(...rotas.map((rota) => rota.nextChange(time))) : undefined;
}

export async function planReopening(context: ChatContext, subject: Subject): Promise<Reopening> {
  const { conversationId: id, seq } = subject;
  const [open, lists] = await read(context.store, [
    tables.escalation.at(id, seq),
    tables.urgentRecipients.range(id, seq),
  ]);
  const { steps, repeatSeconds } = open?.record ?? (await readPolicy(context.store, id));
  const earlier = [...new Set(lists.flatMap(({ record }) => record.numbers))];
  return { steps, repeatSeconds, earlier, onDuty: await onDutyFor(context, subject, steps) };
}

/** The teams and schedules of the send, the hand-overs, and the steps that have begun. */
export async function addressedTeams(
  context: ChatContext,
  subject: Omit<Subject, 'sender'>,
  steps: readonly PolicyStep[],
): Promise<readonly FoundTeam[]> {
  return readTeams(context.store, await addressedNames(context, subject, steps), context.now());
}

async function addressedNames(
  { store }: ChatContext,
  { conversationId, seq, stepsBegun }: Omit<Subject, 'sender'>,
  steps: readonly PolicyStep[],
): Promise<readonly string[]> {
  const [alert] = await read(store, [tables.alert.at(conversationId, seq)]);
  const ofSteps = steps.slice(0, stepsBegun).flatMap(({ teams }) => teams);
  return [...new Set([...(alert?.record.teams ?? []), ...ofSteps])];
}
