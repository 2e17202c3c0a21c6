import type { History } from '../history/history.js';
import type { OperationName } from '../history/record.js';
import type { Transport } from '../history/transport-record.js';
import type { Findings } from './violation.js';

const operations: readonly OperationName[] = [
  'createAccount',
  'login',
  'logout',
  'revoke',
  'listSessions',
  'getAccount',
  'listAccounts',
  'changePassword',
  'deleteAccount',
  'send',
  'listMessages',
  'listUnread',
  'listConversations',
  'markRead',
  'deleteMessages',
  'subscribe',
  'status',
  'joinGroup',
  'leaveGroup',
  'addMember',
  'removeMember',
  'setRole',
  'getGroup',
  'listMembers',
  'sendToGroup',
  'readGroup',
  'markGroupRead',
  'deleteInGroup',
  'post',
  'edit',
  'react',
  'pin',
  'erase',
  'readStates',
  'getMessages',
  'listVersions',
  'listReactions',
  'listPinned',
  'listChanges',
  'disableAccount',
  'enableAccount',
  'setServiceRole',
  'manage',
  'search',
  'answer',
  'moveStray',
  'readThread',
  'lookAtThread',
  'lookAtNews',
  'schedule',
  'lookAtScheduled',
  'sendUrgent',
  'acknowledge',
  'lookAtUrgent',
  'page',
  'lookAtNotices',
  'pipelinedSend',
  'setFlag',
  'readFlag',
];

/**
 * Minimum number of successful calls of all clients, per second and in total. With fewer, a run proves
 * nothing.
 */
const leastRate = 1;
const leastCalls = 100;

/** Minimum milliseconds of a round in which every possible fault must succeed at least once. */
export const longRound = 4 * 60_000;
const leastTries = 2;
/** Number of rounds that together must include every kind of fault. */
const manyRounds = 10;

export type Expected = {
  readonly nodes: number;
  /** Kinds of faults that the run should make. Each must happen at least once if there is enough time. */
  readonly kinds: readonly string[];
  /** Milliseconds during which faults were made. */
  readonly duration: number;
  /** Each must carry events, and calls to every node. */
  readonly transports?: readonly Transport[];
};

/** Checks that the run is meaningful: faults happened, and clients made successful calls meanwhile. */
export function checkAssumptions(history: History, expected: Expected, findings: Findings): void {
  const miss = (kind: string, what: string) => findings.add({ promise: 'run', kind, what });
  const held = history.faults.filter(({ phase }) => phase === 'held');
  if (held.length === 0) miss('no-fault', 'no fault was in force at any time');
  for (const { kind, evidence = '' } of history.faults.filter(
    ({ phase }) => phase === 'held' || phase === 'end',
  )) {
    if (evidence === '') miss('no-evidence', `nothing shows that the fault ${kind} happened`);
  }
  // While other faults are in force, there may be no traffic between the nodes.
  const kinds = kindsHeld(history);
  for (const kind of kinds) {
    const ends = history.faults.filter((fault) => fault.kind === kind && fault.phase === 'end');
    if (ends.length > 0 && ends.every(({ evidence = '' }) => evidence.startsWith('it met 0 ')))
      miss('met-nothing', `the fault ${kind} met nothing: the nodes did not talk to each other`);
  }
  for (const kind of expected.duration >= longRound ? expected.kinds : []) {
    const tries = history.faults.filter((fault) => fault.kind === kind && fault.phase === 'begin').length;
    if (tries >= leastTries && !kinds.has(kind))
      miss('never-held', `the fault ${kind} was begun ${tries} times and never in force`);
  }
  const begin = history.noted('calls');
  const end = history.noted('calm');
  if (begin === undefined || end === undefined || history.noted('end') === undefined) {
    miss(
      'cut-short',
      'the run ended before its last reading, so other findings may come from unseen messages',
    );
    return;
  }
  const clients = history.calls.filter(({ client }) => client !== 'run');
  const served = clients.filter(({ outcome }) => outcome === 'ok');
  const rate = (1_000 * served.length) / (end - begin);
  if (rate < leastRate || served.length < leastCalls)
    miss('too-few', `only ${served.length} calls succeeded, ${rate.toFixed(1)} a second`);
  // Rare calls are chosen at random, so a short run may not include them.
  const long = served.length >= 10_000;
  for (const op of operations) {
    if (long && !served.some(({ request }) => request.op === op))
      miss('never-done', `no ${op} ever succeeded`);
  }
  for (let node = 0; node < expected.nodes; node += 1) {
    if (!served.some((call) => call.node === node)) miss('node-unused', `node${node + 1} has served no call`);
  }
  for (const transport of expected.transports ?? []) {
    const own = history.traffic.filter((record) => record.transport === transport);
    const reached = new Set(own.filter(({ calls }) => calls > 0).map(({ node }) => node)).size;
    if (reached < expected.nodes)
      miss('transport-unused', `${transport} has carried calls to ${reached} of ${expected.nodes} nodes`);
    else if (own.every(({ events }) => events === 0))
      miss('transport-unused', `${transport} has carried no event`);
  }
  const during = served.filter(({ start, end: ended }) =>
    held.some((fault) => start <= fault.at && ended >= fault.at - 1_000),
  );
  if (held.length > 2 && during.length === 0) miss('too-few', 'nobody was calling when faults began');
}

/** Returns the kinds of faults that were in force at some time. */
export function kindsHeld(history: History): Set<string> {
  const held = history.faults.filter(({ phase }) => phase === 'held');
  return new Set(held.flatMap(({ kind, ofWriter }) => (ofWriter ? [kind, 'writer'] : [kind])));
}

/**
 * Returns the expected kinds of faults that happened in none of the rounds. Empty if there are too few rounds
 * to tell.
 */
export function neverHeld(kinds: readonly string[], rounds: readonly ReadonlySet<string>[]): string[] {
  if (rounds.length < manyRounds) return [];
  return kinds.filter((kind) => !rounds.some((held) => held.has(kind)));
}
