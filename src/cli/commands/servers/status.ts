import type { Command } from 'commander';
import { faultNames, faultText } from '../../../client/display-text/node-fault.js';
import { nodeWarnings } from '../../../client/display-text/node-warnings.js';
import { printable } from '../../../client/display-text/printable.js';
import { hasRoundTrips, roundTripText, siteSentences } from '../../../client/display-text/site-text.js';
import { versionMark, versionText } from '../../../client/display-text/version-text.js';
import type { ClusterNode, ClusterStatus } from '../../../client/types.js';
import { programName } from '../../../platform/text/program-name.js';
import { statusJson } from '../../json/chat-json.js';
import { backupScheduleLines } from '../../output/backup-lines.js';
import { conditionLines } from '../../output/condition-lines.js';
import { table } from '../../output/lines.js';
import { faultTolerance } from '../../../client/display-text/fault-tolerance.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { withManualPaths } from '../../errors/manual-paths.js';
import { act, examples } from '../../session/command.js';
import { maintenanceLine } from './node-maintenance.js';
import { readStatus } from './read-status.js';

const health = { healthy: 'healthy', 'no-quorum': 'no majority', unreachable: 'unreachable' };

function mebibytes(bytes: number): string {
  return `${(bytes / 1_048_576).toFixed(1)} MiB`;
}

/** By the id of a condition. */
const repairStates: Readonly<Record<string, string>> = {
  NODE_DAMAGED: 'damaged',
  NODE_REPAIRING: 'repairing',
};

function healthOf(node: ClusterNode): string {
  const [repairState] = (node.conditions ?? []).flatMap(({ id }) => repairStates[id] ?? []);
  if (repairState !== undefined) return repairState;
  if (node.diverged) return 'data differs';
  if (node.fault) return faultNames[node.fault];
  return node.unfit ? 'degraded' : health[node.health];
}

function row(node: ClusterNode, status: ClusterStatus): readonly string[] {
  const known = node.health !== 'unreachable';
  const mark = versionMark(node, status);
  const { databaseBytes, space = 'ok' } = node;
  // Missing while the node's own store does not answer.
  const isMeasured = known && databaseBytes > 0;
  return [
    node.id,
    node.role ?? '–',
    healthOf(node),
    node.serverAddress,
    node.webAddress,
    node.raftAddress || '–',
    known ? `${versionText(node)}${mark === undefined ? '' : ` (${mark})`}` : '–',
    isMeasured ? String(node.appliedRevision) : '–',
    isMeasured ? `${mebibytes(databaseBytes)}${space === 'ok' ? '' : ` (${space})`}` : '–',
  ].map((cell) => printable(cell));
}

/** A further line without a majority. */
function recovery({ nodes }: ClusterStatus): string {
  const answering = nodes.filter(({ health }) => health !== 'unreachable');
  const voters = (some: readonly ClusterNode[]): number =>
    some.filter(({ role }) => role !== 'learner').length;
  if (nodes.some(({ health }) => health === 'healthy') || voters(answering) > voters(nodes) / 2) return '';
  return `\nBring the other nodes back online. If they are permanently lost, "${programName()} recover" rebuilds the cluster from a surviving node.`;
}

/** A further line if the nodes run different versions. */
function upgrade(status: ClusterStatus): string {
  const isHalfDone = status.nodes.some((node) => versionMark(node, status) !== undefined);
  return isHalfDone ? '\nThe nodes run different versions, so an upgrade is still in progress.' : '';
}

/** A further line while the upgrade is on hold. */
function upgradeHold({ upgradeHoldTime: time }: ClusterStatus): string {
  if (time === undefined) return '';
  const since = new Date(time).toISOString().slice(0, 10);
  return `\nThe upgrade has been on hold since ${since}. To finish it, run "${programName()} upgrade finalize".`;
}

/** Free bytes on a disk below which there is a warning. Below 256 MiB, files are refused. */
const scarce = 1_024 * 1_048_576;

/**
 * Lines about disks that are full, fail or will soon be full, and about nodes that still copy files or build their search
 * index.
 */
function disks({ nodes }: ClusterStatus): string {
  const copying = nodes.filter(({ missingFileBytes = 0 }) => missingFileBytes > 0);
  const checking = nodes.filter((node) => node.checkingCopies && node.health === 'healthy');
  const indexing = nodes.filter(({ unindexedMessages = 0 }) => unindexedMessages > 0);
  const full = nodes.filter(
    ({ diskFreeBytes = 0, fault, role, space }) =>
      diskFreeBytes < scarce &&
      fault === undefined &&
      // 0 is unknown, but for a single server, which has no limit besides its disk.
      (diskFreeBytes > 0 || (role === 'standalone' && space === 'full')),
  );
  const faulty = nodes.map(faultText).filter((text) => text !== undefined);
  return [
    ...faulty.map((text) => `\n${printable(text)}`),
    ...checking.map(({ id }) => `\n${printable(id)} is still checking its copies of files.`),
    ...copying.map(
      ({ id, missingFileBytes = 0 }) =>
        `\n${printable(id)} is still copying ${mebibytes(missingFileBytes)} of files.`,
    ),
    ...indexing.map(
      ({ id, unindexedMessages = 0 }) =>
        `\n${printable(id)} is still indexing ${unindexedMessages.toLocaleString('en-US')} older messages for search.`,
    ),
    ...full.map(
      ({ id, diskFreeBytes = 0 }) =>
        `\nThe disk on ${printable(id)} is ${diskFreeBytes > 0 ? 'almost full' : 'full'} (${mebibytes(diskFreeBytes)} free). Uploads are rejected when less than 256 MiB is free.`,
    ),
  ].join('');
}

/** A line about old messages that are packed, and one about those that are due. */
function packed({ packs }: ClusterStatus): string {
  const { messages = 0, bytes = 0, waiting = 0 } = packs ?? {};
  return [
    messages > 0
      ? `\n${messages.toLocaleString('en-US')} old messages are packed into ${mebibytes(bytes)}.`
      : '',
    waiting > 0 ? `\n${waiting.toLocaleString('en-US')} old messages are waiting to be packed.` : '',
  ].join('');
}

/** A line more when a node has stopped because of its data. */
function differences({ nodes }: ClusterStatus): string {
  const differ = nodes.filter(({ diverged }) => diverged).map(({ id }) => printable(id));
  if (differ.length === 0) return '';
  if (differ.length === nodes.length)
    return '\netcd found that the nodes hold different data, so all writes are blocked. See docs/admin/failures.md.';
  return `\nThe data on ${differ.join(' and ')} differs from the other nodes. Check the machine for faults, then start the node. It will repair its data automatically.`;
}

function maintenanceLines({ nodes }: ClusterStatus): string[] {
  return nodes.flatMap(({ id, maintenanceEndTime: end }) =>
    end === undefined ? [] : maintenanceLine(id, end),
  );
}

export function addStatusCommand(program: Command): void {
  withServerOptions(program.command('status'))
    .description("show each server's health, and how many failures the cluster can survive")
    .addHelpText(
      'after',
      `
On a server's machine, you don't need to sign in if you have access to its data
folder.
` + examples('holdfast status', 'holdfast --json status | jq .faults_tolerated_now'),
    )
    .action(
      act<ServerOptions>(async (session, _, options) => {
        const status = await readStatus(session, options);
        const head = ['node', 'role', 'health', 'gRPC', 'web', 'Raft', 'version', 'revision', 'database'];
        const lines = `${table([head, ...status.nodes.map((node) => row(node, status))])}\n${faultTolerance(status)}${recovery(status)}${upgrade(status)}${upgradeHold(status)}${packed(status)}${disks(status)}${differences(status)}`;
        const warnings = status.nodes
          .flatMap((node) => nodeWarnings({ ...node, conditions: [] }))
          .map((text) => printable(text));
        session.output.print(
          [
            lines,
            ...maintenanceLines(status),
            ...conditionLines(status),
            ...warnings,
            ...backupScheduleLines(status.backupSchedule),
            ...siteLines(status),
          ]
            .map((text) => withManualPaths(text))
            .join('\n'),
          statusJson(status),
        );
      }),
    );
}

/**
 * The end of `holdfast status`: the sites and the round-trip times, each after an empty line. No line begins with a node's
 * id, by which scripts find the rows of the first table.
 */
function siteLines(status: ClusterStatus): string[] {
  const { nodes, sites = [] } = status;
  const lines: string[] = [];
  if (sites.length > 0) {
    lines.push('', ...sites.map(({ name, nodeIds }) => printable(`Site ${name}: ${nodeIds.join(', ')}`)));
    lines.push(...siteSentences(status).map((text) => printable(text)));
  }
  if (hasRoundTrips(status)) {
    const head = ['round trip (ms)', ...nodes.map(({ id }) => id)];
    const rows = nodes.map((from) => [`from ${from.id}`, ...nodes.map((to) => roundTripText(from, to))]);
    lines.push('', table([head, ...rows].map((row) => row.map((cell) => printable(cell)))));
  }
  return lines;
}
