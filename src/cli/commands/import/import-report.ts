import { printable } from '../../../client/display-text/printable.js';
import type { ConversationReport, ImportReport } from '../../../data/importers/import-history.js';
import type { PlannedPerson } from '../../../data/importers/people-plan.js';
import { personRemarks, totalOf, totalsOf } from '../../../data/importers/report-summary.js';
import { whyOmitted } from '../../../data/importers/source/omissions.js';
import {
  countedKinds,
  whyConversationLeftOut,
  whyLeftOut,
  type Count,
} from '../../../data/importers/tally.js';
import { amount } from '../../../platform/text/amount.js';
import { table } from '../../output/lines.js';
import type { Output } from '../../output/output.js';

/** Names that one sentence lists. */
const shown = 20;

const personResults = {
  new: 'added',
  known: 'there',
  same: 'same',
  deleted: 'deleted',
  taken: 'undecided',
  other: 'undecided',
  missing: 'undecided',
} as const;

/** Prints what an import has done, or would do. For programs, it is one object. */
export function printReport(output: Pick<Output, 'print'>, report: ImportReport): void {
  const { dryRun, program, conversations, others, omissions } = report;
  const lines = [
    dryRun ? `Dry run of the ${program} export. Nothing was changed.` : `Imported from ${program}.`,
    '',
    ...report.notes,
    ...peopleNotes(report.people),
    ...conversations.flatMap(conversationNotes),
  ];
  const leftOut = conversations.flatMap(leftOutLines);
  if (leftOut.length > 0) lines.push('', 'Skipped:', ...leftOut);
  if (omissions.length > 0) lines.push('', 'Not imported:');
  for (const { why, count, names } of omissions)
    lines.push(`  ${whyOmitted[why]}: ${number(count)}`, ...namesLine(names, '    '));
  const text = [lines.map((line) => printable(line)).join('\n'), '', totalsTable(report)].join('\n');
  output.print(text.replaceAll('\n\n\n', '\n\n'), {
    program: program.toLowerCase(),
    dry_run: dryRun,
    totals: Object.fromEntries(countedKinds.map((kind) => [kind, countJson(totalOf(report, kind))])),
    people: report.people.map(({ name, outcome, request, formerKeys }) => ({
      name,
      username: outcome.username,
      result: personResults[outcome.state],
      ...(formerKeys !== undefined && { renamed_from: formerKeys[0] }),
      ...(outcome.state === 'new' && { disabled: request.inactive, guest: request.guest }),
      ...(outcome.restricted && { disabled: request.inactive, guest: request.guest }),
      ...(outcome.state !== 'new' && request.inactive && { inactive_in_export: true }),
      ...(outcome.state !== 'new' && request.guest && { guest_in_export: true }),
    })),
    conversations: conversations.map(conversationJson),
    not_imported: Object.fromEntries(others),
    omissions,
  });
}

/** The usernames of those who may get a link that sets a password. */
export function linkedPeople({ people }: ImportReport): readonly string[] {
  return people
    .filter(({ outcome, request }) => outcome.accountId !== '' && !request.inactive)
    .map(({ outcome }) => outcome.username);
}

/** Asks the administrator who the people are whose names exist here. */
export function undecidedText(people: readonly PlannedPerson[]): string {
  const [taken, other] = (['taken', 'other'] as const).map((state) =>
    people.filter(({ outcome }) => outcome.state === state),
  );
  const lines: string[] = [];
  if (taken?.[0]) {
    const { name } = taken[0];
    lines.push(
      `These usernames already exist here: ${listed(taken.map(described))}.`,
      "Choose one of these options for each username. Be careful: a wrong match gives someone another person's private conversations.",
      `  --same ${name}        same person (for a different account: --same ${name}=NAME; for all known members of the exported workspace: --same '*')`,
      `  --separate ${name}    different person, who gets a new account (for all: --separate '*')`,
    );
  }
  if (other?.[0]) {
    const { name, outcome } = other[0];
    lines.push(
      `These people were imported earlier with different email addresses: ${listed(other.map(described))}.`,
      `If they are the same people with new addresses, add --same ${name}=${outcome.username}. If this export is from a different server, add --source NAME.`,
      'If the username now belongs to someone else, rename that person in Slack or Mattermost and export again.',
    );
  }
  return lines.map((line) => printable(line)).join('\n');
}

function described({ name, person: { displayName, mail } }: PlannedPerson): string {
  const about = [displayName === name ? '' : displayName, mail].filter(Boolean).join(', ');
  return about === '' ? name : `${name} (${about})`;
}

function peopleNotes(people: readonly PlannedPerson[]): readonly string[] {
  const fresh = people.filter(({ outcome }) => outcome.state === 'new');
  const note = (
    words: string,
    all: readonly PlannedPerson[],
    show = (one: PlannedPerson) => one.outcome.username,
  ) => (all.length > 0 ? [`${words}: ${listed(all.map(show))}.`] : []);
  const pair = ({ name, outcome }: PlannedPerson) =>
    name === outcome.username ? name : `${name} as ${outcome.username}`;
  return [
    ...note('Matched to existing accounts', people.filter(personRemarks.matched), pair),
    ...note(
      'Renamed since the last import, and matched to their existing accounts',
      people.filter(personRemarks.renamed),
      pair,
    ),
    ...note('Imported under a different username', people.filter(personRemarks.other_username), pair),
    ...note(
      'Imported as disabled (to activate an account, run "admin enable", then "admin reset")',
      people.filter(personRemarks.disabled),
    ),
    ...note(
      'Imported as guests, because the export does not show that they were full members (run "admin role" to change a role)',
      people.filter(personRemarks.made_guest),
    ),
    ...note(
      'Admins in the export, imported as members (run "admin role" to change a role)',
      people.filter(personRemarks.was_admin),
    ),
    ...note(
      'Deactivated in the export, but active here (run "admin disable" to disable an account)',
      people.filter(personRemarks.active_here),
    ),
    ...note(
      'Deactivated in the export, but may still have guest access here (run "admin disable" to disable an account)',
      people.filter(personRemarks.guest_here),
    ),
    ...note(
      'Full members here, but guests or possibly external users in the export (run "admin role" to change a role)',
      people.filter(personRemarks.member_here),
    ),
    ...note('Not imported again, because their accounts were deleted', people.filter(personRemarks.deleted)),
    ...(fresh.some(({ person }) => person.mail !== '')
      ? [
          'Passwords and profile photos are not imported. To invite people by email, run "admin invite-email --waiting".',
        ]
      : []),
  ];
}

function conversationNotes(conversation: ConversationReport): readonly string[] {
  const { label, renamedFrom, beside, merged, tally } = conversation;
  return [
    ...mergeNotes(conversation),
    ...(renamedFrom === undefined || merged ? [] : [`${renamedFrom} is named ${label} here.`]),
    ...(beside === undefined
      ? []
      : [
          `${label}: these people already have a conversation here, so the imported history is in the channel "${beside}".`,
        ]),
    ...(tally.removed.length > 0
      ? [
          `${label}: these people were removed, because the export no longer lists them in this private channel: ${listed(tally.removed)}.`,
        ]
      : []),
    ...(tally.withheld.length > 0 && !merged
      ? [
          `${label}: these people were not added, because the messages imported earlier may be from a newer export, or from a different channel with the same name: ${listed(tally.withheld)}.`,
        ]
      : []),
    ...(tally.edited > 0
      ? [`${label}: ${amount(tally.edited, 'message')} edited since the last import.`]
      : []),
    ...(tally.late > 0
      ? [
          `${label}: ${amount(tally.late, 'message')} imported out of order, after newer messages. The original send time is shown at the start of each message.`,
        ]
      : []),
  ];
}

/** Names everybody: the owner decides by these lines who reads private history. */
function mergeNotes({ label, renamedFrom, merged, tally }: ConversationReport): readonly string[] {
  if (!merged) return [];
  const note = (words: string, names: readonly string[]) =>
    names.length > 0 ? [`${label}: ${words}: ${names.join(', ')}.`] : [];
  return [
    `${renamedFrom ?? label.slice(1)} is merged into the existing channel ${label}.`,
    ...note(
      'these members can read the imported private history, but are not in the exported channel',
      tally.newReaders,
    ),
    ...note(
      "these people were not added, because they could read the channel's earlier messages (its members can add them)",
      tally.withheld,
    ),
  ];
}

function leftOutLines({ label, tally, why: whole }: ConversationReport): readonly string[] {
  const lines = tally.leftOut.flatMap(({ kind, why, count, places, names }) => [
    `    ${amount(count, kind.slice(0, -1))}: ${why === whole ? 'skipped with the conversation' : whyLeftOut[why]}`,
    ...places.map((place) => `      ${place}`),
    ...(count > places.length ? namesLine(names, '      ') : []),
  ]);
  if (whole !== undefined) lines.unshift(`    entire conversation skipped: ${whyConversationLeftOut[whole]}`);
  const { inFile, leftOut } = tally.counts.messages;
  return lines.length === 0
    ? []
    : [`  ${label} (${number(inFile - leftOut)} of ${amount(inFile, 'message')} kept)`, ...lines];
}

function namesLine(names: readonly string[], indent: string): readonly string[] {
  const more = names.length > shown ? ', … (--json lists more)' : '';
  return names.length === 0 ? [] : [indent + names.slice(0, shown).join(', ') + more];
}

function totalsTable(report: ImportReport): string {
  const { dryRun } = report;
  const row = (name: string, { inFile, added, there, leftOut }: Count) => [
    name,
    ...[inFile, added, there, leftOut].map((one) => number(one).padStart(13)),
  ];
  return table([
    [
      '',
      ...['in the export', dryRun ? 'to import' : 'imported', 'already here', 'skipped'].map((title) =>
        title.padStart(13),
      ),
    ],
    ...totalsOf(report).map(([kind, count]) => row(kind, count)),
  ]);
}

function conversationJson({
  label,
  kind,
  open,
  archived,
  result,
  why,
  renamedFrom,
  beside,
  merged,
  taken,
  tally,
}: ConversationReport) {
  return {
    name: label,
    kind,
    open,
    archived,
    result: result === 'leftOut' ? 'left_out' : result,
    ...(why !== undefined && { why }),
    ...(renamedFrom !== undefined && { renamed_from: renamedFrom }),
    ...(merged && { merged }),
    ...(taken && { name_taken_by: `#${taken.handle}` }),
    ...(tally.newReaders.length > 0 && { new_readers: tally.newReaders }),
    ...(beside !== undefined && { history_in: beside }),
    ...Object.fromEntries(countedKinds.map((one) => [one, countJson(tally.counts[one])])),
    late_messages: tally.late,
    edited_messages: tally.edited,
    ...(tally.removed.length > 0 && { removed_members: tally.removed }),
    ...(tally.withheld.length > 0 && { withheld_members: tally.withheld }),
    left_out: tally.leftOut,
  };
}

function countJson({ inFile, added, there, leftOut }: Count) {
  return { in_export: inFile, added, there, left_out: leftOut };
}

function listed(names: readonly string[]): string {
  return (
    names.slice(0, shown).join(', ') +
    (names.length > shown ? ` and ${number(names.length - shown)} more` : '')
  );
}

function number(count: number): string {
  return count.toLocaleString('en');
}
