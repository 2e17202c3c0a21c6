import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  ClockState,
  NodeFault,
  NodeHealth,
  NodeRole,
  SpaceLevel,
  type NodeSchema,
} from '../../api/holdfast/v1/cluster_pb.js';
import { nodeName, type Condition } from './conditions.js';

type Status = MessageInitShape<typeof NodeSchema> & { readonly id: string };
type Problem = Omit<Condition, 'nodeId'> & { readonly nodeId?: '' };

const mebibyte = 1_048_576;
/** Free bytes below which the disk is low, and below which files are rejected. */
const free = { low: 1_024 * mebibyte, full: 256 * mebibyte };
const makeRoom =
  'Free up space or enlarge the disk. Do not delete anything in the data folder (docs/admin/failures.md).';
/** A coarse scale, so that the message stays the same while the offset drifts. */
const offsets = { 'a day': 86_400_000, 'an hour': 3_600_000, 'a minute': 60_000 };

/** The conditions that follow from the fields of one node's status. */
export function nodeConditions(status: Status): Condition[] {
  const name = nodeName(status.id);
  return [diskProblems, clockProblems, otherProblems]
    .flatMap((problemsOf) => problemsOf(status, name))
    .map((problem) => ({ nodeId: status.id, ...problem }));
}

/** All nodes fill up together, so it names none. */
export const pagesRefused: Condition = {
  id: 'PAGES_REFUSED',
  severity: 'critical',
  nodeId: '',
  message:
    'Storage is full, and new alerts or urgent messages are being rejected because the space reserved for them is running out.',
  remedy: 'Free up space now, and stop any tool that is flooding alerts (docs/admin/storage.md#space).',
};

function diskProblems({ fault, role, space, diskFreeBytes = 0n }: Status, name: string): Problem[] {
  const problems: Problem[] = [];
  // 0 means unknown.
  const bytes = diskFreeBytes > 0n ? Number(diskFreeBytes) : Infinity;
  const stopsMessages =
    fault === NodeFault.DISK_FULL || (role === NodeRole.STANDALONE && space === SpaceLevel.FULL);
  if (fault === NodeFault.DISK_FAILING)
    problems.push({
      id: 'DISK_FAILING',
      severity: 'critical',
      message: `The disk on ${name} is reporting errors.`,
      remedy: 'Replace the disk (docs/admin/failures.md).',
    });
  if (stopsMessages || bytes < free.full)
    problems.push({
      id: 'DISK_FULL',
      severity: 'critical',
      remedy: makeRoom,
      message: `The disk on ${name} is full, so ${name} cannot store new ${stopsMessages ? 'chat messages or ' : ''}files.`,
    });
  if (stopsMessages || bytes < free.low)
    problems.push({
      id: 'DISK_LOW',
      severity: 'warning',
      remedy: makeRoom,
      message: `The disk on ${name} has less than 1 GiB free.`,
    });
  return problems;
}

function clockProblems({ clockState, clockOffsetMs = 0n }: Status, name: string): Problem[] {
  const size = Object.entries(offsets).find(([, one]) => Math.abs(Number(clockOffsetMs)) > one)?.[0];
  const offset = `more than ${size ?? '2 seconds'} ${clockOffsetMs < 0n ? 'behind' : 'ahead of'}`;
  if (clockState === ClockState.OUTVOTED)
    return [
      {
        id: 'CLOCK_OFF',
        severity: 'warning',
        message: `The clock on ${name} is ${offset} the clocks on most nodes, so ${name} is using their time.`,
        remedy: 'Turn on NTP on that machine: run "timedatectl set-ntp true".',
      },
    ];
  if (clockState === ClockState.UNCONFIRMED)
    return [
      {
        id: 'CLOCK_UNCONFIRMED',
        severity: 'warning',
        message: `Expired data is not being deleted, because a majority of the nodes has not confirmed the time on ${name}.`,
        remedy: 'Start any stopped nodes, and check NTP on all machines.',
      },
    ];
  if (clockState !== ClockState.JUMPED) return [];
  return [
    {
      id: 'CLOCK_JUMPED',
      severity: 'critical',
      message: `The clock on ${name} has jumped and is ${offset} the expected time, so expired data is not being deleted.`,
      remedy: `Correct the clock. If it is already correct, run "holdfast admin confirm-date YYYY-MM-DD" with today's date.`,
    },
  ];
}

function otherProblems(status: Status, name: string): Problem[] {
  const { role, health, underReplicatedFiles = 0, underReplicatedPacks = 0, differingSettings = [] } = status;
  const problems: Problem[] = [];
  if (role === NodeRole.STANDALONE && health !== NodeHealth.HEALTHY)
    problems.push({
      id: 'STORE_UNAVAILABLE',
      severity: 'critical',
      message: 'The server cannot write to its database, so it is rejecting new messages.',
      remedy: "The server's log has the cause, such as a failing disk or a backup command that has frozen.",
    });
  if (underReplicatedFiles + underReplicatedPacks > 0)
    problems.push({
      id: 'COPIES_MISSING',
      severity: 'warning',
      message: `Copies of some files or old messages are missing on ${name}.`,
      remedy:
        'They are copied automatically. Do not erase or replace any disk until that is done. ' +
        'If "holdfast status" shows no progress, check the ports, free space and log.',
    });
  const keys = differingSettings.map(({ key = '' }) => key).filter((key) => key !== 'dns');
  // Harmless, and normal while a cluster is switched, so it has a longer delay.
  if (keys.length < differingSettings.length)
    problems.push({
      id: 'DNS_PARTLY_ON',
      severity: 'warning',
      nodeId: '',
      message: 'Only some nodes have "dns" turned on.',
      remedy: 'Turn it on or off on all nodes (docs/admin/dns.md#switch-an-existing-cluster).',
    });
  if (keys.length > 0)
    problems.push({
      id: 'SETTING_DIFFERS',
      severity: 'warning',
      message: `These settings on ${name} differ from other nodes: ${keys.join(', ')}.`,
      remedy: 'Use the same values on all nodes, then restart the nodes you changed, one at a time.',
    });
  return problems;
}
