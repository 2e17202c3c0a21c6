import type { MemberExit } from '../../cluster/etcd-supervisor/member-process.js';
import type { Damage } from '../../cluster/repair/repair-record.js';

// etcd tells why it has ended only in words. These are from etcd 3.5 to 3.7.

/** A repair would not help. */
const machineFault =
  /no space left|quota exceeded|input\/output error|permission denied|read-only file system|too many open files|allocate memory|out of memory|pthread_create failed|failed to create new OS thread|address already in use/;

const verdicts: readonly (readonly [RegExp, Damage])[] = [
  [
    /tocommit\(\d+\) is out of range/,
    { kind: 'rolled-back', detail: 'the leader reports that this node previously had newer data' },
  ],
  [
    /conflict with committed entry/,
    { kind: 'conflict', detail: 'the leader has different writes at the same log positions' },
  ],
];

const unreadableFiles = /\b(wal|walpb|snap|proto): |\bWAL\b|unmarshal|recover .*snapshot|invalid database/;

/** A new member has met a peer that does not know of it yet. */
const staleMembers = /error validating peerURLs|cannot fetch cluster info/;

/** The exit status of a Go program after a panic. */
const panicStatus = 2;

/** Whether etcd has given up by itself, for a reason that may lie in its files. */
export function isCrash({ status, reason }: MemberExit): boolean {
  return status !== null && status !== 0 && !machineFault.test(reason);
}

export function isEarlyJoin({ reason }: MemberExit): boolean {
  return staleMembers.test(reason);
}

/** Another member was added or removed after the new one had got its list, as when two machines are replaced at once. */
export function isOvertakenJoin({ reason }: MemberExit): boolean {
  return reason.includes('member count is unequal');
}

/** What a crash says about the data. A panic without a known cause counts only if `isRepeated`. */
export function crashDamage({ status, reason }: MemberExit, isRepeated: boolean): Damage | undefined {
  const [, verdict] = verdicts.find(([pattern]) => pattern.test(reason)) ?? [];
  if (verdict) return verdict;
  const isSuspect = status === panicStatus || unreadableFiles.test(reason);
  return isSuspect && isRepeated ? { kind: 'crash', detail: reason.slice(0, 200) } : undefined;
}
