import { hour, minute, second } from '../../platform/time/durations.js';

/**
 * - `damage`: data is at risk, and a server may not start.
 * - `halt`: a node stays down until someone acts.
 * - `symptom`: it counts failures or slow requests, and knows no cause.
 * - `advice`, `tip`: it is the same on a good day.
 */
export type Urgency = 'damage' | 'halt' | 'symptom' | 'advice' | 'tip';

/** How the conditions with one ID are treated. All times are in milliseconds. */
export type ConditionKind = {
  /** How long it has to last until it is announced. Infinity: never. Default: a minute. */
  readonly delay?: number;
  /** A shorter episode is normal, such as an election. It is listed, but is not logged and is not a flap. */
  readonly grace?: number;
  /** Its effects on the same node, and those on any node. They are left out of the list. */
  readonly hides?: readonly string[];
  readonly hidesEverywhere?: readonly string[];
  /** Its effects on any node that stay in the list. `doctor` shows them as consequences. */
  readonly explains?: readonly string[];
  /** Where `doctor` lists it. Default: by its severity. */
  readonly urgency?: Urgency | undefined;
  /** The rules in ops/alerts.yaml that report the same. */
  readonly alerts?: readonly string[];
};

const slowness = ['SLOW_SENDS', 'COMMITS_WAITING', 'FEED_LAGGING'];
/** What goes wrong on a node that cannot use the store. */
const needsStore = [
  ...['CLOCK_UNCONFIRMED', 'COPIES_MISSING', 'ACME_NOT_ISSUED', 'ACME_NOT_RENEWED', 'CA_ROTATION_DUE'],
  ...['BACKUP_FAILED', 'BACKUP_OLD', 'JOB_FAILING', 'ERASURE_OVERDUE', 'FILES_NOT_ERASED', 'FILES_REFUSED'],
  ...['REQUESTS_FAILING', 'OUTCOMES_UNKNOWN', 'LEADER_CHANGING', 'SLOW_STORE', 'IMPORT_FAILED', ...slowness],
];

/** They have no delay, because their rules have one. */
const fromCounters = { delay: 0, urgency: 'symptom' } as const;

/** In the order of the list: causes first. */
export const conditionKinds: Readonly<Record<string, ConditionKind>> = {
  DISK_FAILING: { urgency: 'damage' },
  NODE_DAMAGED: { urgency: 'damage', hides: ['NODE_DOWN', 'NODE_UNFIT', 'DATA_DIFFERS', 'RECORD_DAMAGED'] },
  REPAIR_BLOCKED: { urgency: 'halt' },
  DATA_DIFFERS: { urgency: 'damage', delay: 0, hides: ['NODE_DOWN'], alerts: ['HoldfastNodeDiverged'] },
  DATA_DISPUTED: {},
  DATA_CONFLICT: {},
  RECORD_DAMAGED: { delay: 10 * second },
  CA_OUTDATED: {},
  CERTIFICATE_EXPIRED: { delay: 0, hides: ['CERTIFICATE_EXPIRING'], alerts: ['HoldfastCertificateExpired'] },
  DISK_FULL: { urgency: 'damage', hides: ['DISK_LOW', 'FILES_REFUSED', 'COPIES_MISSING'] },
  DATABASE_FULL: { delay: 0, hides: ['DATABASE_LOW'], alerts: ['HoldfastSpaceFull'] },
  UPGRADE_BLOCKED: {
    urgency: 'halt',
    // A node that stays out of Raft sees no other node.
    hidesEverywhere: ['NODE_DOWN', 'NO_MAJORITY', 'NO_FAULT_TOLERANCE', ...needsStore],
  },
  PAGES_REFUSED: { delay: 0 },
  WORKSPACE_EMPTY: { delay: 0 },
  STORE_UNAVAILABLE: { delay: 30 * second, grace: 5 * second, hidesEverywhere: needsStore },
  NO_MAJORITY: {
    delay: 30 * second,
    grace: 10 * second,
    hidesEverywhere: ['NO_FAULT_TOLERANCE', 'SITE_CRITICAL', ...needsStore],
    alerts: ['HoldfastNoMajority'],
  },
  NODE_REPAIRING: { delay: 5 * minute, hides: ['NODE_DOWN', 'COPIES_MISSING'] },
  NODE_UNFIT: {
    delay: 20 * second,
    hides: ['NODE_DOWN', 'CPU_BUSY', 'NAME_SERVER_UNREACHABLE', ...needsStore],
    alerts: ['HoldfastNodeUnfit'],
  },
  NODE_DOWN: {
    grace: 5 * second,
    hides: [...needsStore, 'NAME_SERVER_UNREACHABLE'],
    alerts: ['HoldfastNodeDown', 'HoldfastFaultsToleratedLow'],
  },
  NO_FAULT_TOLERANCE: {
    urgency: 'symptom',
    grace: 5 * second,
    hidesEverywhere: ['SITE_CRITICAL', 'TWO_NODES'],
    alerts: ['HoldfastNoFaultTolerated'],
  },
  // As prompt as NODE_DOWN, because a hung node whose etcd member still runs looks like this.
  PEER_LINK_BROKEN: { alerts: ['HoldfastPeerLinkBroken'] },
  RAFT_PORT_BLOCKED: { delay: 2 * minute, alerts: ['HoldfastRaftPortBlocked'] },
  FILES_DAMAGED: { hides: ['COPIES_MISSING'] },
  PAGE_UNNOTICED: { delay: 0 },
  CLOCK_JUMPED: { delay: 10 * minute },
  CLOCK_OFF: { delay: 5 * minute, alerts: ['HoldfastClockWrong'] },
  CLOCK_UNCONFIRMED: { delay: 10 * minute, grace: 10 * second, alerts: ['HoldfastClockUnconfirmed'] },
  DNS_FAILING: { delay: 5 * minute },
  OUTBOUND_BLOCKED: {},
  NAME_SERVER_FAILING: { delay: 2 * minute, hides: ['NAME_SERVER_UNREACHABLE'] },
  NAME_SERVER_UNREACHABLE: { delay: 15 * minute },
  DELEGATION_MISSING: { delay: 5 * minute },
  // These leave time to edit the parent zone after a change of the members, and to switch a cluster node by node.
  DELEGATION_STALE: { delay: 15 * minute },
  DELEGATION_INCOMPLETE: { delay: hour },
  DELEGATION_UNCHECKED: { delay: 6 * hour },
  DELEGATION_UNUSED: { delay: 24 * hour },
  DNS_PARTLY_ON: { delay: 24 * hour },
  SITE_CRITICAL: {
    urgency: 'symptom',
    delay: 15 * minute,
    grace: 5 * second,
    alerts: ['HoldfastSiteCritical'],
  },
  TWO_NODES: { urgency: 'advice', delay: Infinity, grace: minute },
  DISK_LOW: { delay: 10 * minute, alerts: ['HoldfastDiskAlmostFull'] },
  DATABASE_LOW: { delay: 10 * minute, alerts: ['HoldfastSpaceLow'] },
  FILE_STORAGE_FAILING: { delay: 2 * minute, hides: ['FILES_REFUSED'] },
  COPIES_MISSING: { delay: 10 * minute, grace: 10 * second, alerts: ['HoldfastUnderReplicated'] },
  MAIL_FAILING: { delay: 5 * minute },
  MAIL_PASSWORD_MISSING: {},
  RESET_MAIL_FAILING: { delay: 2 * minute },
  INVITATION_FAILED: { delay: 5 * minute },
  PUSH_FAILING: { delay: 5 * minute },
  PAGING_REJECTED: {},
  PAGING_FAILING: {},
  PAGING_NOT_CONFIGURED: {},
  PAGING_BUDGET_LOW: { delay: 0 },
  PAGING_LIMIT_REACHED: { delay: 0 },
  TIME_ZONE_MISSING: {},
  // Most versions differ only in zones that the workspace doesn't use.
  TIME_ZONE_DATA_DIFFERS: { urgency: 'advice', delay: Infinity },
  REMOVALS_HELD: {},
  LAST_OWNER_REMOVED: {},
  SESSIONS_REJECTED: { delay: 0 },
  LEAVERS_UNCHECKED: { urgency: 'advice', delay: Infinity },
  SCIM_LEAVER_ACTIVE: {},
  SCIM_FAILING: { delay: hour },
  // Okta sends nothing while nothing changes.
  SCIM_QUIET: { delay: Infinity },
  // An owner who is watching resumes it sooner.
  IMPORT_FAILED: { delay: 5 * minute },
  ACME_NOT_ISSUED: { delay: 3 * hour },
  ACME_NOT_RENEWED: { delay: 3 * hour, alerts: ['HoldfastCertificateOverdue'] },
  CERTIFICATE_EXPIRING: { delay: hour, alerts: ['HoldfastCertificateExpiring'] },
  CA_ROTATION_WAITING: { delay: 15 * minute },
  CA_ROTATION_DUE: { delay: hour, grace: minute },
  // The next two begin only after the waits of their rules, which the stored schedule carries over a restart.
  BACKUP_FAILED: { explains: ['BACKUP_NONE', 'BACKUP_OLD'], alerts: ['HoldfastBackupFailing'] },
  BACKUP_OLD: { urgency: 'advice', alerts: ['HoldfastBackupOld', 'HoldfastBackupNeverSucceeded'] },
  BACKUP_SKIPPED: { delay: hour },
  BACKUP_INCOMPLETE: {},
  BACKUP_UNMOUNTED: {},
  BACKUP_NONE: { urgency: 'tip', delay: Infinity },
  SNAPSHOTS_NOT_ERASED: {},
  SETTING_DIFFERS: { delay: 15 * minute },
  VERSIONS_DIFFER: { delay: hour },
  INTERNAL_ERRORS: { ...fromCounters, alerts: ['HoldfastInternalErrors'] },
  SLOW_STORE: { ...fromCounters, hides: slowness, alerts: ['HoldfastSlowStore'] },
  OVERLOADED: { ...fromCounters, hides: ['CPU_BUSY', ...slowness], alerts: ['HoldfastOverloaded'] },
  CPU_BUSY: { ...fromCounters, hides: slowness, alerts: ['HoldfastEventLoopDelay'] },
  MEMORY_HIGH: { ...fromCounters, alerts: ['HoldfastMemory'] },
  LEADER_CHANGING: {
    ...fromCounters,
    hidesEverywhere: ['OUTCOMES_UNKNOWN'],
    alerts: ['HoldfastLeaderChanges'],
  },
  COMMITS_WAITING: { ...fromCounters, hides: ['SLOW_SENDS'], alerts: ['HoldfastCommitsWaiting'] },
  FEED_LAGGING: { ...fromCounters, alerts: ['HoldfastFeedLag'] },
  SLOW_SENDS: { ...fromCounters, alerts: ['HoldfastSlowSends'] },
  OUTCOMES_UNKNOWN: { ...fromCounters, alerts: ['HoldfastUnknownOutcomes'] },
  REQUESTS_FAILING: { ...fromCounters, alerts: ['HoldfastUnavailable'] },
  FILES_REFUSED: { ...fromCounters, alerts: ['HoldfastFilesRefused'] },
  PASSWORDS_GUESSED: { ...fromCounters, alerts: ['HoldfastPasswordsGuessed'] },
  LIMITS_REACHED: { ...fromCounters, alerts: ['HoldfastLimitsReached'] },
  SLOW_READERS: { ...fromCounters, alerts: ['HoldfastSlowReaders'] },
  CONNECTIONS_HIGH: { ...fromCounters, alerts: ['HoldfastConnections'] },
  JOB_FAILING: { urgency: 'symptom' },
};

const ranks = new Map(Object.keys(conditionKinds).map((id, rank) => [id, rank]));

/** An ID that is not in the table gets the defaults, and comes last. */
export function kindOf(id: string): Required<ConditionKind> & { readonly rank: number } {
  const defaults = {
    delay: minute,
    grace: 0,
    hides: [],
    hidesEverywhere: [],
    explains: [],
    urgency: undefined,
    alerts: [],
  };
  return { ...defaults, ...conditionKinds[id], rank: ranks.get(id) ?? ranks.size };
}
