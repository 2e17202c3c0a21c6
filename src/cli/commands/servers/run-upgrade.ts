import { printable } from '../../../client/display-text/printable.js';
import { programName } from '../../../platform/text/program-name.js';
import { serverWords } from '../../../platform/text/server-words.js';
import { readLocalConfig, type LocalConfigRequest } from '../../../config/local-config.js';
import { finalizeUpgrade } from '../../../operations/upgrade/finalize-upgrade.js';
import { holdUpgrade } from '../../../operations/upgrade/hold-upgrade.js';
import { previousVersion } from '../../../operations/upgrade/previous-config.js';
import { isServed, reportUpgrade, type UpgradeReport } from '../../../operations/upgrade/upgrade-report.js';
import { readUpgradeState } from '../../../operations/upgrade/upgrade-state.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { Output } from '../../output/output.js';

export async function runHold(request: LocalConfigRequest, output: Output): Promise<void> {
  const held = await holdUpgrade(readLocalConfig(request));
  if (!held.isEffective)
    throw new CliError(
      exitStatus.unreachable,
      'The hold is saved, but this node could not tell the cluster, which may still finish the upgrade. ' +
        'Start this node and run the command again, or run it on a healthy node.',
    );
  print(reportUpgrade(request, held), request, output);
}

export async function runStatus(request: LocalConfigRequest, output: Output): Promise<void> {
  print(reportUpgrade(request, await readUpgradeState(readLocalConfig(request))), request, output);
}

export async function runFinalize(
  request: LocalConfigRequest,
  output: Output,
  allowsMissing: boolean,
): Promise<void> {
  const { schema, changed, backup, missing } = await finalizeUpgrade(readLocalConfig(request), {
    allowsMissing,
  });
  const kind =
    missing.length > 0 ? 'A backup that only this version can restore' : 'A backup for the previous version';
  const lines = [
    !isServed(schema)
      ? "This node's hold has ended. The data is upgraded once no running node holds it."
      : `The upgrade ${changed ? 'is' : 'was already'} finished. The data has schema ${schema}.`,
    ...(backup === undefined ? [] : [`${kind} is in ${printable(backup)}.`]),
    ...missing.map((line) => `Not in this backup: ${line}.`),
  ];
  output.print(lines.join('\n'), {
    schema,
    changed,
    backup: backup ?? null,
    ...(missing.length > 0 && { missing }),
  });
}

function print(report: UpgradeReport, { configPath, nodeId }: LocalConfigRequest, output: Output): void {
  const command = (verb: string): string =>
    `"${programName()} upgrade ${verb}${serverWords(configPath, nodeId)}"`;
  const lines = [...summary(report, command), ...details(report)];
  output.print(lines.map((line) => printable(line)).join('\n'), report);
}

function summary(report: UpgradeReport, command: (verb: string) => string): string[] {
  const { state, schema, supported_schema: supported, hold_time: time } = report;
  if (state === 'finished') return [`The upgrade is finished. The data has schema ${schema}.`];
  if (!isServed(schema))
    return [
      `The data has schema ${schema}, and must be upgraded before this version can serve it (docs/admin/upgrade.md#coming-from-an-older-release).`,
      ...(time === null ? [] : [`The upgrade is on hold. To end the hold, run ${command('finalize')}.`]),
    ];
  if (time !== null)
    return [
      `The upgrade has been on hold since ${time.slice(0, 16).replace('T', ' ')} UTC. The data keeps schema ${schema}, so you can go back to the previous version.`,
      `To upgrade the data to schema ${supported} and turn on all new features, run ${command('finalize')}.`,
    ];
  const when =
    report.nodes?.length === 0 ? 'when the new version next starts' : 'once all nodes run the new version';
  return [
    `The upgrade is not on hold. The data has schema ${schema}, and gets schema ${supported} ${when}.`,
    `To keep the option to go back, run ${command('hold')}.`,
  ];
}

function details({
  state,
  nodes,
  supported_schema: supported,
  rejected_keys: keys,
}: UpgradeReport): string[] {
  if (state === 'finished') return [];
  const nodeLines = nodes?.map(({ id, supported_schema: own, held }) => {
    if (own === null) return `  ${id}: never started`;
    return `  ${id}: ${own < supported ? 'older' : 'new'} version${held ? ', on hold' : ''}`;
  }) ?? ['This node is stopped or has no majority, so the cluster may have finished the upgrade without it.'];
  if (keys.length === 0) return nodeLines;
  return [
    ...nodeLines,
    `Version ${previousVersion} rejects these configuration keys, so remove them before you go back: ${keys.join(', ')}`,
  ];
}
