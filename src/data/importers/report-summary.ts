// What the command and the web app both say about an import.
import type {
  ImportCount,
  ImportJobReport,
  ImportLeftOut,
  ImportReportConversation,
  PersonRemark,
} from '../../model/importing/import-job.js';
import type { ConversationReport, ImportReport } from './import-history.js';
import { isUndecided, type PlannedPerson } from './people-plan.js';
import { addName, whyOmitted } from './source/omissions.js';
import {
  countedKinds,
  whyConversationLeftOut,
  whyLeftOut,
  type Count,
  type Counted,
  type LeftOut,
} from './tally.js';

/** Conversations that a job's report lists, and places for one reason. */
const maxListed = 5_000;
const maxPlaces = 20;

const isNew = ({ outcome }: PlannedPerson) => outcome.state === 'new';
/** The account follows the export. */
const follows = (one: PlannedPerson) => isNew(one) || one.outcome.restricted === true;
/** The account stays as it is. The server says only whether it is an active member's. */
const exists = ({ outcome, person }: PlannedPerson) =>
  ['known', 'same'].includes(outcome.state) &&
  !outcome.restricted &&
  !['bot', 'unknown'].includes(person.kind);

/** To whom each remark applies. */
export const personRemarks: Readonly<Record<PersonRemark, (one: PlannedPerson) => boolean>> = {
  matched: ({ outcome }) => outcome.state === 'same',
  renamed: ({ formerKeys, outcome }) => formerKeys !== undefined && outcome.state !== 'deleted',
  other_username: (one) => isNew(one) && one.name !== one.outcome.username,
  disabled: (one) => follows(one) && one.request.inactive,
  made_guest: (one) => follows(one) && one.request.guest && (!isNew(one) || one.person.kind !== 'guest'),
  was_admin: (one) => isNew(one) && one.person.administrator,
  active_here: (one) => exists(one) && one.person.deactivated && one.outcome.canOwn,
  guest_here: (one) => exists(one) && one.person.deactivated && one.request.guest && !one.outcome.canOwn,
  member_here: (one) => exists(one) && !one.person.deactivated && one.request.guest && one.outcome.canOwn,
  deleted: ({ outcome }) => outcome.state === 'deleted',
};

export function totalOf({ conversations }: ImportReport, kind: Counted): Count {
  const sum = (field: keyof Count) =>
    conversations.reduce((all, { tally }) => all + tally.counts[kind][field], 0);
  return { inFile: sum('inFile'), added: sum('added'), there: sum('there'), leftOut: sum('leftOut') };
}

export function totalsOf(report: ImportReport): readonly (readonly [ImportCount['kind'], Count])[] {
  const { people } = report;
  const count = (...states: readonly string[]) =>
    people.filter(({ outcome }) => states.includes(outcome.state)).length;
  const there = count('known', 'same') + people.filter(isUndecided).length;
  const conversations = { inFile: report.conversations.length, added: 0, there: 0, leftOut: 0 };
  for (const { result } of report.conversations) conversations[result] += 1;
  return [
    ['people', { inFile: people.length, added: count('new'), there, leftOut: count('deleted') }],
    ['conversations', conversations],
    ...countedKinds.map((kind) => [kind, totalOf(report, kind)] as const),
  ];
}

/** The report as the API has it. The conversations that matter most come first, because the end may be cut off. */
export function jobReportOf(report: ImportReport): ImportJobReport {
  const { program, dryRun, notes, people, conversations, omissions } = report;
  const rank = ({ taken, kind, label, tally }: ConversationReport) =>
    taken ? 0 : kind === 'group' && label.startsWith('#') ? 1 : tally.leftOut.length > 0 ? 2 : 3;
  const listed = conversations.toSorted((a, b) => rank(a) - rank(b)).slice(0, maxListed);
  const remarks = Object.keys(personRemarks) as PersonRemark[];
  return {
    program,
    dryRun,
    notes,
    totals: totalsOf(report).map(([kind, count]) => countOf(kind, count)),
    people: people.map((one) => {
      const { key, displayName, mail, kind } = one.person;
      const { username, state } = one.outcome;
      const applying = remarks.filter((remark) => personRemarks[remark](one));
      return { key, name: one.name, displayName, mail, username, kind, state, remarks: applying };
    }),
    conversations: listed.map(conversationOf),
    unlistedConversations: conversations.length - listed.length,
    leftOut: addedUp(conversations).map(leftOutOf),
    omissions: omissions.map(({ why, count, names }) => ({ why, text: whyOmitted[why], count, names })),
  };
}

function conversationOf(conversation: ConversationReport): ImportReportConversation {
  const { key, label, kind, open, archived, result, why, renamedFrom, beside, merged, taken, tally } =
    conversation;
  return {
    key,
    label,
    open,
    archived,
    result,
    merged,
    name: renamedFrom ?? (label.startsWith('#') ? label.slice(1) : ''),
    direct: kind === 'direct',
    why: why ?? '',
    whyText: why ? whyConversationLeftOut[why] : '',
    counts: countedKinds.map((one) => countOf(one, tally.counts[one])).filter(({ inExport }) => inExport > 0),
    leftOut: tally.leftOut.map(leftOutOf),
    historyIn: beside ?? '',
    lateMessages: tally.late,
    editedMessages: tally.edited,
    removedMembers: tally.removed,
    withheldMembers: tally.withheld,
    newReaders: tally.newReaders,
    taken: taken && { ...taken, obstacle: taken.obstacle ?? '' },
  };
}

function addedUp(conversations: readonly ConversationReport[]): readonly LeftOut[] {
  const sums = new Map<string, LeftOut>();
  for (const { kind, why, count, places, names } of conversations.flatMap(({ tally }) => tally.leftOut)) {
    const sum = sums.get(`${kind} ${why}`) ?? { kind, why, count: 0, places: [], names: [] };
    sums.set(`${kind} ${why}`, sum);
    sum.count += count;
    sum.places.push(...places.slice(0, maxPlaces - sum.places.length));
    for (const name of names) addName(sum, name);
  }
  const order = ({ kind }: LeftOut) => countedKinds.indexOf(kind);
  return [...sums.values()].sort((a, b) => order(a) - order(b) || b.count - a.count);
}

function countOf(kind: ImportCount['kind'], { inFile, added, there, leftOut }: Count): ImportCount {
  return { kind, inExport: inFile, added, there, leftOut };
}

function leftOutOf({ kind, why, count, places, names }: LeftOut): ImportLeftOut {
  return { kind, why, text: whyLeftOut[why], count, places, names };
}
