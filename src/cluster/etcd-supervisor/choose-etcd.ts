import { EngineError } from './engine-error.js';
import {
  compareVersions,
  durableDefragmentation,
  durableSnapshots,
  freshReads,
  handsOver,
  has,
  maintained,
  parseVersion,
  safeLeaderRemoval,
  wholeWatches,
} from './etcd-version.js';
import { install, type EtcdProgram } from './find-etcd.js';

/** What decides which etcd program may run a node's member. */
export type Surroundings = {
  /** Set if the member has data. `by`: version of the etcd program that ran it last, if known. */
  readonly data: { readonly by: string | undefined } | undefined;
  /** Versions of the other members that answer. */
  readonly others: readonly string[];
  /** Cluster version that the members have agreed on, such as 3.5.0. Undefined if nobody answers. */
  readonly cluster?: string | undefined;
};

export type Choice = {
  readonly program: EtcdProgram;
  /** A sentence for the operator's log. */
  readonly warning: string | undefined;
};

/** A version that the chosen program has to work with. */
type VersionInUse = {
  readonly source: 'data' | 'member' | 'cluster';
  readonly version: string;
  /** A clause for messages. */
  readonly description: string;
};

/** Assumed for data whose version was never recorded. */
const oldestSupported = '3.4.0';
/** Every package has this minor version, and nodes with an older one move to it. */
const baseMinor = 5;

/** Faults that need a rare event, so they cause a warning and no refusal. */
const lesserFlaws = [
  [maintained, 'no longer gets security or bug fixes'],
  [durableSnapshots, 'can fail to start if it loses power just after catching up'],
  [durableDefragmentation, 'can need a repair if it loses power just as a defragmentation ends'],
  [safeLeaderRemoval, 'can return stale data if the leader is removed'],
] as const;

/**
 * Returns the newest program that this member may run. A program that Holdfast provides never moves a cluster to a
 * newer minor version. Refuses versions that can lose events or return stale data in normal operation, unless the
 * member already has data: then it only warns, because refusing would stop the service.
 * Throws EngineError PROGRAM_TOO_OLD, PROGRAM_TOO_NEW.
 */
export function chooseEtcd(found: readonly EtcdProgram[], around: Surroundings): Choice {
  const inUse = versionsInUse(around);
  const current = currentMinor(inUse);
  const programs = found.filter(({ provided, version }) => !provided || minorOf(version) <= current);
  if (programs.length === 0) {
    const which = found.map(({ version, path }) => `${version} at ${path}`).join(', ');
    throw new EngineError(
      'PROGRAM_TOO_NEW',
      `etcd ${which} would upgrade the cluster to a new minor version. ` +
        `Install etcd 3.${current}, or set etcd_program if you want to upgrade (docs/admin/upgrade.md#upgrade-etcd).`,
    );
  }
  const by = around.data?.by;
  const program =
    programs.find(({ version }) => inUse.every((one) => mayFollow(version, one))) ??
    // A member that has taken the step already can go on, whatever patch releases the others run.
    programs.find(
      ({ version }) => version === by && inUse.every((one) => minorOf(by) - minorOf(one.version) <= 1),
    );
  if (!program) throw tooNew(programs, inUse);
  assertNotTooOld(program, inUse);
  const { path, version } = program;
  const serious = seriousFlawOf(version);
  if (serious !== undefined && !around.data) {
    throw new EngineError(
      'PROGRAM_TOO_OLD',
      `etcd ${version} at ${path} ${serious}. To fix this, ${install}.`,
    );
  }
  const flaw = flawOf(version);
  const warning =
    flaw === undefined ? undefined : `etcd ${version} at ${path} ${flaw}. On one node at a time, ${install}.`;
  return { program, warning };
}

/** Everything that is known to be wrong with a version, as the predicate of a sentence. */
export function flawOf(version: string): string | undefined {
  const lesser = lesserFlaws.filter(([since]) => !has(version, since)).map(([, text]) => text);
  const all = [seriousFlawOf(version), ...lesser].filter((text) => text !== undefined);
  return all.length === 0 ? undefined : all.join(', and ');
}

function seriousFlawOf(version: string): string | undefined {
  if (!has(version, wholeWatches))
    return 'can return stale data and lose events, which makes people miss messages';
  return has(version, freshReads) ? undefined : 'can return stale data after a leader change';
}

/** The minor version that the operator has moved this member or its cluster to. Infinity for a new cluster. */
function currentMinor(inUse: readonly VersionInUse[]): number {
  const own = inUse.filter(({ source }) => source !== 'member').map(({ version }) => minorOf(version));
  const oldest = Math.min(...inUse.map(({ version }) => minorOf(version)));
  return Math.max(baseMinor, oldest, ...own);
}

function minorOf(version: string): number {
  return parseVersion(version).minor;
}

function versionsInUse({ data, others, cluster }: Surroundings): VersionInUse[] {
  const inUse = others.map((version): VersionInUse => ({
    source: 'member',
    version,
    description: `another node runs ${version}`,
  }));
  // A cluster gets beyond the base version only after all members have run the newer one.
  const isImplied = data?.by === undefined && minorOf(cluster ?? oldestSupported) > baseMinor;
  if (data && !isImplied) {
    const description = `this node's data was written by ${data.by ?? 'an unknown version'}`;
    inUse.push({ source: 'data', version: data.by ?? oldestSupported, description });
  }
  // A new cluster reports 3.0 until its leader has heard from every member.
  if (cluster !== undefined && minorOf(cluster) >= minorOf(oldestSupported)) {
    inUse.push({
      source: 'cluster',
      version: cluster,
      description: `the cluster runs etcd 3.${minorOf(cluster)}`,
    });
  }
  return inUse;
}

/** etcd is upgraded one minor version at a time. A cluster version says nothing about patch releases. */
function mayFollow(candidate: string, { source, version }: VersionInUse): boolean {
  const step = minorOf(candidate) - minorOf(version);
  return step <= 0 || (step === 1 && (source === 'cluster' || has(version, handsOver)));
}

/** A member can go back by one minor version, but never below the cluster version. */
function assertNotTooOld({ path, version }: EtcdProgram, inUse: readonly VersionInUse[]): void {
  const cluster = inUse.find(({ source }) => source === 'cluster');
  if (cluster && minorOf(version) < minorOf(cluster.version)) {
    const message = `${cluster.description}, so etcd ${version} at ${path} cannot join it. Install the cluster's version on this machine.`;
    throw new EngineError('PROGRAM_TOO_OLD', message);
  }
  // One member that is too far ahead of its cluster must not keep the others from starting.
  const binding = inUse.filter(({ source }) => source === 'data' || !cluster);
  const ahead = binding.find((one) => minorOf(one.version) - minorOf(version) > 1);
  if (!ahead) return;
  throw new EngineError(
    'PROGRAM_TOO_OLD',
    `etcd ${version} at ${path} would skip a minor version (${ahead.description}). ` +
      `Install etcd 3.${minorOf(ahead.version)} on this machine, or 3.${minorOf(ahead.version) - 1} if other nodes still run an older version.`,
  );
}

function tooNew(programs: readonly EtcdProgram[], inUse: readonly VersionInUse[]): EngineError {
  const [oldest] = inUse
    .filter((one) => programs.every(({ version }) => !mayFollow(version, one)))
    .sort((a, b) => compareVersions(a.version, b.version));
  const { source, version = oldestSupported, description = '' } = oldest ?? {};
  const next = minorOf(version) + (source === 'cluster' || has(version, handsOver) ? 1 : 0);
  const which = programs.map((program) => `${program.version} at ${program.path}`).join(', ');
  const message =
    `etcd ${which} cannot be used yet (${description}). ` +
    `First run every node with etcd 3.${next}.${handsOver[next] ?? 0} or a newer 3.${next}, then upgrade them one at a time.`;
  return new EngineError('PROGRAM_TOO_NEW', message);
}
