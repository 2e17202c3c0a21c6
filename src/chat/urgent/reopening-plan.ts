import type { Reopening } from '../commits/messages/message-operations.js';
import { roundsOf } from '../commits/messages/rounds.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Time } from '../context/types.js';
import { readPolicy } from '../membership/read-policy.js';
import { readRotas } from '../people/schedule-lookup.js';
import { read, readRows } from '../store-access/read-rows.js';
import type { PolicyStep } from '../tables/policy-tables.js';
import { isReadable } from '../tables/readable-ranges.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import type { UrgentTarget } from '../../model/content/urgent.js';
import { membersNamed } from './recipients.js';
import { readStepTeams, teamNamesIn, type StepNames, type StepTeam } from './step-teams.js';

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
  const names = teamNamesIn(await addressedNames(context, subject, steps));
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
  const source = open?.record ?? (await readPolicy(context.store, id));
  const { steps, repeatSeconds } = source;
  const rounds = 'senders' in source ? roundsOf(source) : source.rounds;
  const onDuty = await onDutyFor(context, subject, steps);
  return { steps, repeatSeconds, ...(rounds && { rounds }), earlier: numbersIn(lists), onDuty };
}

/** All who were paged before. */
export async function readEarlier(
  { store }: ChatContext,
  { conversationId, seq }: UrgentTarget,
): Promise<readonly number[]> {
  return numbersIn(await readRows(store, tables.urgentRecipients.range(conversationId, seq)));
}

function numbersIn(lists: readonly RowOf<typeof tables.urgentRecipients>[]): readonly number[] {
  return [...new Set(lists.flatMap(({ record }) => record.numbers))];
}

/** The teams and schedules of the send, the hand-overs, and the steps that have begun. */
export async function addressedTeams(
  context: ChatContext,
  subject: Omit<Subject, 'sender'>,
  steps: readonly PolicyStep[],
): Promise<readonly StepTeam[]> {
  return readStepTeams(context.store, await addressedNames(context, subject, steps), context.now());
}

async function addressedNames(
  { store }: ChatContext,
  { conversationId, seq, stepsBegun }: Omit<Subject, 'sender'>,
  steps: readonly PolicyStep[],
): Promise<readonly StepNames[]> {
  const [alert] = await read(store, [tables.alert.at(conversationId, seq)]);
  return [{ teams: alert?.record.teams ?? [] }, ...steps.slice(0, stepsBegun)];
}
