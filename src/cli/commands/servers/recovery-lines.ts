import { join } from 'node:path';
import { printable } from '../../../client/display-text/printable.js';
import { restoreRules } from '../../../data/backup/revocable-rows.js';
import { amount } from '../../../platform/text/amount.js';
import { programName } from '../../../platform/text/program-name.js';
import { serverWords } from '../../../platform/text/server-words.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { reportName, type RecoveryReport } from '../../../operations/recovery/recovery-report.js';
import type { Recovery, RecoveryOutcome } from '../../../operations/recovery/recovery.js';
import type { Copy, Survivors } from '../../../operations/recovery/survivors.js';
import { iso } from '../../json/iso-time.js';

const maxListed = 50;

const states: Readonly<Record<Copy['state'], string>> = {
  folder: 'readable',
  damaged: "its database can't be used, but its uploaded files can",
  'same-cluster': "responds, but doesn't report how recent its data is",
  'other-cluster':
    'belongs to another cluster; if you already ran "recover" on that node, join its cluster instead',
  unidentified:
    'an unidentified server responds; if you already ran "recover" on that node, join its cluster instead',
  unreachable: 'unreachable',
};

/** What the operator reads before the question. */
export function describePlan(plan: RecoveryReport, survivors: Survivors): string[] {
  const { copies, couldRestart, mayHaveMajority } = survivors;
  const { source, missing_files: files, lost_messages: messages } = plan;
  const lines = ['Nodes in the old cluster:', ...copies.map(describeCopy)];
  lines.push(
    describeChoice(source, survivors.newer),
    ...describeSalvage(plan),
    ...recommendIntact(plan, copies),
    `The last write on ${source} was at ${plan.last_write_time}. Later writes may be missing, even if they were confirmed.`,
    files.length === 0 ? 'No files are missing.' : 'These files are missing from all surviving nodes:',
    ...listed(
      files.map(
        ({ name, owner, size, id }) =>
          `${name} (${size} bytes, from ${owner || 'a deleted account'}, id ${id})`,
      ),
    ),
  );
  if (messages.length > 0)
    lines.push(
      'These old messages are missing from all surviving nodes and will be replaced by placeholders. A backup may still have them:',
      ...listed(
        messages.map((lost) => `${lost.conversation}: messages ${lost.first_seq} to ${lost.last_seq}`),
      ),
    );
  lines.push(
    'Warning: recent changes may be undone. Deleted messages can reappear, and revoked sessions, passwords, tokens and memberships can become valid again.',
    plan.sessions
      ? 'Everyone stays signed in. To sign everyone out, add --no-sessions.'
      : 'Everyone will be signed out. Bots and incoming webhooks will need new tokens.',
  );
  if (!survivors.isWholeCluster)
    lines.push(
      'Invitations, password links, the SCIM token, on-call tokens, calendar links and maintenance windows will be ended, because they may have been revoked.',
    );
  if (mayHaveMajority)
    lines.push(
      `Warning: most of the machines are reachable, so the cluster may still be running. It may just be rejecting this node's certificate. Run "${programName()} status" on one of those machines. If the cluster works, replace this node instead.`,
    );
  if (couldRestart && copies.length > 1)
    lines.push(
      'Warning: enough nodes survive to form a majority. If you can, start them instead of recovering, so that no data is lost.',
    );
  return lines;
}

export function describeOutcome(
  { configPath, folder, options }: Recovery,
  { report, already }: RecoveryOutcome,
  running: boolean,
): string[] {
  const { node_id: id, address, peer_port: peerPort, old_bucket_folder: bucketFolder } = report;
  const { serverAddresses, webAddresses } = options.config;
  const lines = [
    `${id} ${already ? 'was already recovered, and is' : 'is now'} a new cluster at ${address}, with the data up to ${report.last_write_time}.`,
    ...describeSalvage(report),
    ...describeEnded(report),
    `The old folder is kept in ${report.kept_folder}. The report is ${join(folder, reportName)}.`,
  ];
  if (bucketFolder !== null)
    lines.push(
      `Uploaded files were copied to a new folder in the bucket. When you delete the old data folder, also delete ${bucketFolder} in the bucket.`,
    );
  if (serverAddresses.length + webAddresses.length > 0)
    lines.push('Remove the lost machines from "server_addresses" and "web_addresses".');
  const asUser = options.service ? 'runuser -u holdfast -- ' : '';
  if (!running)
    lines.push('Start it:', `  ${asUser}${programName()} serve ${shellWord(configPath)} --node-id ${id}`);
  lines.push(
    `To add machines, make sure they can reach port ${peerPort} as well as the Raft port. Then create a token here, and run "join" on each machine:`,
    `  ${programName()} node token${serverWords(configPath, id)}`,
    `  ${programName()} join TOKEN --address NAME${options.service ? '' : ' --dir FOLDER'}`,
    'On other surviving nodes, add --after-recovery to the join command. Never start another node of the old cluster with its old data, and never run "recover" on one.',
  );
  return lines;
}

function describeChoice(source: string, newer: Copy | undefined): string {
  if (!newer) return `${source} has the newest data, which will be used.`;
  const { nodeId, damage } = newer;
  return damage
    ? `Warning: ${nodeId} has the newest data but is damaged, so the intact data from ${source} will be used. To lose less data, add --salvage.`
    : `Warning: ${nodeId} has the newest data, but the data from ${source} will be used. To lose less data, run "recover" on ${nodeId}, or copy its data folder to this machine and pass it with --from.`;
}

function describeSalvage({ source, salvaged }: RecoveryReport): string[] {
  return salvaged
    ? [printable(`Warning: the data on ${source} is damaged (${salvaged.detail}). ${salvaged.loss}`)]
    : [];
}

function describeEnded({ ended = {} }: RecoveryReport): string[] {
  return restoreRules.flatMap(({ id, noun, advice = '' }) =>
    ended[id] ? [`Ended ${amount(ended[id], noun)}. ${advice}`] : [],
  );
}

function recommendIntact({ salvaged }: RecoveryReport, copies: readonly Copy[]): string[] {
  const names = copies.filter(({ state }) => state === 'same-cluster').map(({ nodeId }) => nodeId);
  return salvaged && names.length > 0
    ? [
        `Recommended: run recover on an intact node instead (${names.join(', ')}), unless its data is older than the damaged data.`,
      ]
    : [];
}

function describeCopy({ nodeId, place, state, position, damage }: Copy): string {
  const time = position?.lastWriteTime === undefined ? '' : `, last write ${iso(position.lastWriteTime)}`;
  const content = position ? `revision ${position.revision}${time}` : states[state];
  return printable(`  ${nodeId} (${place}): ${damage ? `damaged (${damage.detail}); ` : ''}${content}`);
}

function listed(items: readonly string[]): string[] {
  const lines = items.slice(0, maxListed).map((item) => `  ${printable(item)}`);
  return items.length > maxListed
    ? [...lines, `  and ${items.length - maxListed} more, which --json lists`]
    : lines;
}
