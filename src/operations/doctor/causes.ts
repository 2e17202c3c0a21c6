// One fault shows in many checks. This file says which results of probes explain which findings, and puts the causes first.
import { conditionKinds, kindOf } from '../../node/conditions/condition-kinds.js';
import { isProblem, type CheckedFinding } from './finding.js';

type Rule = {
  readonly causes: readonly string[];
  /** `same`: cause and effect are about one node. `own`: the cause is about this node. */
  readonly scope: 'same' | 'own' | 'any';
  /** Still true, so they are listed as consequences. */
  readonly marks?: readonly string[];
  /** They would repeat the cause, or blame the wrong thing. */
  readonly drops?: readonly string[];
};

const wrongMachine = ['NODE_CLONED', 'ADDRESS_CHANGED'];
const noEtcd = ['ETCD_DOWN', 'NODE_DAMAGED', 'NODE_REPAIRING', 'DATA_DIFFERS'];
const wrongName = ['NODE_NAME_UNRESOLVED', 'NAME_MISDIRECTED', 'OTHER_CLUSTER'];
const probedPort = ['PORT_OUTBOUND', 'PORT_INBOUND'];
const listedPort = ['PEER_LINK_BROKEN', 'RAFT_PORT_BLOCKED'];
const blockedPort = [...probedPort, ...listedPort];
const notServing = ['SERVER_STOPPED', 'SERVER_SILENT', 'STORE_UNAVAILABLE', 'NODE_CUT_OFF', 'NO_MAJORITY'];
const cutOff = ['NODE_UNREACHABLE', 'NODE_CUT_OFF', 'NO_MAJORITY'];
const urlDown = ['URL_UNREACHABLE', 'URL_NOT_READY'];

/** The first rule that applies counts. No chain of rules may lead back to its start. */
const rules: readonly Rule[] = [
  {
    causes: wrongMachine,
    scope: 'own',
    marks: [...cutOff, ...blockedPort, 'SERVER_STOPPED'],
    drops: ['RAFT_REFUSED', 'PORT_TAKEN', 'NODE_CERTIFICATE', 'ETCD_DOWN', 'NODE_CUT_OFF'],
  },
  {
    causes: ['CLOCK_OFF', 'CLOCK_JUMPED'],
    scope: 'same',
    marks: ['CERTIFICATE_NOT_YET_VALID', 'NODE_CERTIFICATE'],
  },
  {
    causes: ['NODE_CERTIFICATE', 'CA_OUTDATED'],
    scope: 'own',
    marks: [...cutOff, 'RAFT_REFUSED', 'PORT_INBOUND', 'ETCD_DOWN'],
  },
  {
    causes: ['DISK_FULL', 'DISK_FAILING'],
    scope: 'same',
    marks: ['ETCD_DOWN', 'STORE_UNAVAILABLE', 'DISK_UNWRITABLE', 'BACKUP_SKIPPED'],
    drops: ['DISK_LOW'],
  },
  {
    causes: noEtcd,
    scope: 'same',
    marks: [...cutOff, 'PORTS_CLOSED'],
    drops: ['NODE_CUT_OFF', 'RAFT_REFUSED', ...blockedPort],
  },
  { causes: wrongName, scope: 'same', marks: [...cutOff, 'PORTS_CLOSED', 'RAFT_REFUSED'] },
  { causes: ['NAME_UNRESOLVED', 'NODE_NAME_UNRESOLVED'], scope: 'any', drops: ['DNS_FAILING'] },
  { causes: probedPort, scope: 'same', drops: listedPort },
  { causes: blockedPort, scope: 'same', marks: cutOff },
  // The node's port is open, so starting the node would not help.
  { causes: ['RAFT_REFUSED'], scope: 'same', marks: ['NODE_UNREACHABLE'] },
  { causes: ['NODE_UNREACHABLE'], scope: 'same', marks: ['PORTS_CLOSED'] },
  {
    causes: ['NODE_UNREACHABLE', ...noEtcd, ...blockedPort],
    scope: 'any',
    marks: ['NO_MAJORITY', ...urlDown],
  },
  {
    causes: ['NODE_UNFIT'],
    scope: 'same',
    marks: [...urlDown, 'NAME_SERVER_NOT_READY', 'RAFT_REFUSED', 'PORT_OUTBOUND'],
  },
  { causes: ['PORT_TAKEN'], scope: 'own', marks: [...urlDown, 'URL_OTHER_SERVICE'] },
  {
    causes: [...noEtcd, ...notServing],
    scope: 'own',
    marks: urlDown,
    drops: ['ACME_NOT_ISSUED', 'ACME_NOT_RENEWED', 'ACME_PORT_CLOSED'],
  },
  { causes: ['DELEGATION_MISSING'], scope: 'any', marks: ['URL_UNRESOLVED', 'ACME_NOT_ISSUED'] },
  {
    causes: ['NAME_SERVER_FAILING', 'NODE_UNREACHABLE', ...noEtcd, ...notServing],
    scope: 'same',
    marks: ['NAME_SERVER_UNREACHABLE', 'NAME_SERVER_NOT_READY', 'NAME_SERVER_WRONG'],
  },
  { causes: ['PUSH_UNREACHABLE', 'PUSH_FORBIDDEN'], scope: 'same', drops: ['PUSH_FAILING'] },
  ...Object.entries(conditionKinds).flatMap(([id, { explains }]): Rule[] =>
    explains ? [{ causes: [id], scope: 'any', marks: explains }] : [],
  ),
];

/** What keeps a server from starting comes before the news that it is stopped. A health condition has its own urgency. */
const ranks: readonly (readonly string[])[] = [
  ['NO_PERMISSION', 'CONFIG_INVALID', ...wrongMachine],
  ['damage', 'DATABASE_DAMAGED', 'DISK_UNWRITABLE'],
  ['PORT_TAKEN', 'ETCD_UNUSABLE', 'CERTIFICATE_UNUSABLE', 'NODE_CERTIFICATE'],
  ['halt', 'SERVER_STOPPED', 'SERVER_SILENT', 'ETCD_DOWN'],
  ['error'],
  ['warning'],
  ['consequence', 'symptom', 'ALERTS_NOT_POSTED'],
  // Standing advice, which is the same on a good day.
  ['advice', 'DISK_SLOW', 'NODE_REPAIRED'],
  ['ALERTS_UNHEARD'],
  ['tip', 'BACKUP_LOCAL', 'ETCD_OLD', 'DATA_UNUSED', 'CERTIFICATE_PRIVATE', 'PUSH_CONTACT'],
  ['ok', 'skipped'],
];

/** Marks or drops the findings that others explain, and sorts the rest. `ownId`: of this server, as its status has it. */
export function causesFirst(findings: readonly CheckedFinding[], ownId: string): CheckedFinding[] {
  const problems = findings.filter(isProblem);
  const isOwn = ({ nodeId = ownId }: CheckedFinding): boolean => nodeId === ownId;
  const links = new Map(problems.map((one) => [one, findCause(one, problems, ownId)]));
  const rootOf = (one: CheckedFinding): CheckedFinding => {
    const cause = links.get(one)?.cause;
    return cause ? rootOf(cause) : one;
  };
  // A cause is as urgent as its worst consequence.
  const rank = (one: CheckedFinding): number =>
    links.get(one)
      ? rankOf('consequence')
      : Math.min(ownRank(one), ...problems.filter((other) => rootOf(other) === one).map(ownRank));
  const isUrgentElsewhere = (one: CheckedFinding): boolean => rank(one) < rankOf('error') && !isOwn(one);
  return findings
    .filter((one) => !links.get(one)?.isDropped)
    .sort((a, b) => rank(a) - rank(b) || Number(isUrgentElsewhere(a)) - Number(isUrgentElsewhere(b)))
    .map((one) => (links.get(one) ? asConsequence(one, rootOf(one)) : one));
}

function findCause(
  effect: CheckedFinding,
  problems: readonly CheckedFinding[],
  ownId: string,
): { readonly cause: CheckedFinding; readonly isDropped: boolean } | undefined {
  const topic = topicOf(effect);
  for (const { causes, scope, marks = [], drops = [] } of rules) {
    if (!marks.includes(topic) && !drops.includes(topic)) continue;
    const node = scope === 'own' ? ownId : (effect.nodeId ?? ownId);
    const cause = problems.find(
      (one) => causes.includes(topicOf(one)) && (scope === 'any' || (one.nodeId ?? ownId) === node),
    );
    // The exit status depends on whether an error is left.
    if (cause)
      return {
        cause,
        isDropped: drops.includes(topic) && (cause.level === 'error' || effect.level !== 'error'),
      };
  }
  return undefined;
}

function asConsequence(finding: CheckedFinding, { code, check }: CheckedFinding): CheckedFinding {
  return {
    ...finding,
    causedBy: code,
    advice: `Probably a consequence. Fix the "${check}" problem above first.`,
  };
}

function ownRank(finding: CheckedFinding): number {
  const topic = topicOf(finding);
  const listed = rankOf(kindOf(topic).urgency ?? topic);
  return listed < 0 ? rankOf(finding.level) : listed;
}

function rankOf(name: string): number {
  return ranks.findIndex((names) => names.includes(name));
}

function topicOf({ topic, code }: CheckedFinding): string {
  return topic ?? code;
}
