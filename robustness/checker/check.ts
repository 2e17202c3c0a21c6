import type { History } from '../history/history.js';
import { checkAccounts } from './accounts.js';
import { checkAdministration } from './administration.js';
import { checkAssumptions, longRound, type Expected } from './assumptions.js';
import { checkAvailability } from './availability.js';
import { checkChanges } from './changes/changes.js';
import { checkClocks } from './clocks.js';
import { checkConversationLists } from './conversation-lists.js';
import { conversationsOf } from './conversations.js';
import { checkDeletions } from './deletions.js';
import { checkDenials } from './denials.js';
import { checkEncryption } from './encryption/encryption.js';
import { checkEscalations } from './escalations.js';
import { Facts } from './facts.js';
import { checkFileCopies, checkFiles } from './files.js';
import { checkBusyGroup } from './groups/busy-group.js';
import { checkGroups } from './groups/groups.js';
import { checkHeads } from './heads.js';
import { checkLastCalls } from './last-calls.js';
import { checkLists } from './lists.js';
import { checkMessages } from './messages.js';
import { checkPages } from './pages.js';
import { checkOutages } from './outages.js';
import { checkPartialFailures } from './partial-failures.js';
import { checkRefusals } from './refusals.js';
import { checkRepairs } from './repairs.js';
import { checkScheduled } from './scheduled.js';
import { checkSearches } from './searches.js';
import { checkSessions } from './sessions.js';
import { checkSilentPages } from './silent-pages.js';
import { checkStreams } from './streams.js';
import { checkThreads } from './threads.js';
import { Findings } from './violation.js';

export type Report = {
  readonly findings: Findings;
  /** Number of faults for which it was possible to check whether the other nodes serve (G2). */
  readonly judged: number;
};

/** Checks a whole history: first whether the run is meaningful, then each guarantee. */
export function check(history: History, expected: Expected): Report {
  const findings = new Findings();
  checkAssumptions(history, expected, findings);
  checkPromises(history, expected.nodes, findings);
  // A round reports it if this workload can't start.
  if (history.encryption.length > 0)
    checkEncryption(history.encryption, expected.duration >= longRound, findings);
  const judged = checkAvailability(history, expected.nodes, findings);
  return { findings, judged };
}

/** Checks all guarantees except G2, which needs faults. */
export function checkPromises(history: History, nodes: number, findings: Findings): void {
  const conversations = conversationsOf(history);
  const facts = new Facts(history, conversations);
  checkMessages(history, conversations, nodes, findings);
  checkLastCalls(history, findings);
  checkHeads(facts, findings);
  checkPages(facts, findings);
  checkLists(facts, findings);
  checkConversationLists(facts, findings);
  checkDeletions(facts, findings);
  checkDenials(facts, findings);
  checkStreams(facts, findings);
  checkAccounts(history, findings);
  checkSessions(facts, findings);
  checkRefusals(history, nodes, findings);
  checkRepairs(history, findings);
  checkGroups(history, findings);
  checkChanges(history, findings);
  checkBusyGroup(history, findings);
  checkFiles(history, findings);
  checkFileCopies(history, nodes, findings);
  checkClocks(history, findings);
  checkSearches(history, findings);
  checkThreads(history, findings);
  checkScheduled(history, findings);
  checkEscalations(history, findings);
  checkSilentPages(history, findings);
  checkPartialFailures(history, nodes, findings);
  checkOutages(history, nodes, findings);
  checkAdministration(history, nodes, findings);
}
