import { printable } from '../../../client/display-text/printable.js';
import type { Config } from '../../../config/config.js';
import { readLocalConfig, type LocalConfigRequest } from '../../../config/local-config.js';
import { ownFolder } from '../../../config/own-folder.js';
import { compareDelegation, type Difference } from '../../../node/delegation/compare-delegation.js';
import { recordsJson, recordsOf, zoneFileLines } from '../../../node/delegation/dns-records.js';
import { ParentUnknown, readReferrals } from '../../../node/delegation/parent-zone.js';
import { readMembers } from '../../../node/delegation/read-members.js';
import { addressDoubt } from '../../../node/delegation/zone-advice.js';
import { Unavailable } from '../../../operations/doctor/probes/attempt.js';
import { readLocalStatus } from '../../../operations/doctor/probes/local-status.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { Output } from '../../output/output.js';

/** Milliseconds for each query. */
const timeout = 5_000;

export async function runNodeDns(request: LocalConfigRequest, output: Output): Promise<void> {
  const config = readLocalConfig(request);
  const { dns } = config;
  if (!dns)
    throw new CliError(
      exitStatus.refused,
      'This node does not answer DNS. To turn that on, see docs/admin/dns.md.',
    );
  const { zone } = dns;
  const nodes = await readMembers(config);
  const serving = nodes.filter(({ servesDns }) => servesDns !== false);
  const records = recordsOf(zone, serving);
  const warnings = nodes.flatMap((node) =>
    serving.includes(node) ? (addressDoubt(zone, node) ?? []) : `${node.id} does not answer DNS yet.`,
  );
  if (!(await isCurrent(config)))
    warnings.push('This node is stopped or cut off, so its list of members may be outdated.');
  const { state, differences, reason } = await readReferrals(dns, timeout).then(
    (referrals) => ({ ...compareDelegation(zone, nodes, referrals), reason: null }),
    (error: unknown) => {
      if (!(error instanceof ParentUnknown)) throw error;
      return { state: 'unknown' as const, differences: [], reason: error.message };
    },
  );
  const verdict = {
    matches: ['The delegation matches.'],
    differs: differences.flatMap(differenceLines),
    unused: [`${zone} is not delegated yet. Replace its A, AAAA or CNAME records with the records above.`],
    missing: [`The parent zone has no records for ${zone} yet.`],
    unknown: [`The delegation could not be checked: ${reason ?? ''}.`],
  }[state];
  const comments = [...warnings.map((text) => `Warning: ${text}`), ...verdict];
  const lines = [
    `; The parent zone of ${zone} needs these records:`,
    ...zoneFileLines(records),
    ';',
    ...comments.map((line) => `; ${printable(line)}`),
  ];
  output.print(lines.join('\n'), {
    zone,
    records: recordsJson(records),
    warnings,
    delegation: state,
    reason,
    differences: differences.map((one) => ({
      ...one,
      create: recordsJson(one.create),
      delete: recordsJson(one.delete),
    })),
  });
  if (state !== 'matches') process.exitCode = exitStatus.refused;
}

async function isCurrent(config: Config): Promise<boolean> {
  const status = await readLocalStatus(ownFolder(config), timeout);
  return !(status instanceof Unavailable) && !status.conditions.some(({ id }) => id === 'NO_MAJORITY');
}

function differenceLines(difference: Difference): string[] {
  const changes = (verb: string, records: Difference['create']) =>
    zoneFileLines(records).map((line) => `  ${verb}: ${line.replaceAll(/ +/g, ' ')}`);
  return [
    difference.message,
    ...changes('Delete', difference.delete),
    ...changes('Create', difference.create),
  ];
}
