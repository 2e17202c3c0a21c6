import { programName } from '../../../platform/text/program-name.js';
import type { Config } from '../../../config/config.js';
import { busyPorts } from '../../../node/delegation/busy-ports.js';
import { recordsJson, recordsOf, zoneFileLines } from '../../../node/delegation/dns-records.js';
import { describeSelf } from '../../../node/delegation/read-members.js';
import { addressDoubt, apexRisk, isApex } from '../../../node/delegation/zone-advice.js';
import { nodeName } from '../../../node/dns/zone.js';
import type { NodeSetup } from '../../../operations/setup/node-setup.js';

/** What `init` and `join` say about the parent zone. `replaced`: the id of the node that this one replaces. */
export async function describeOwnRecords(
  setup: NodeSetup,
  config: Config,
  replaced: string | undefined,
): Promise<{ readonly lines: string[]; readonly json: object }> {
  const { dns } = config;
  if (!dns) return { lines: [], json: { dns_records: [], dns_warnings: [] } };
  const { zone } = dns;
  const self = await describeSelf(config, dns, { id: setup.node.id, raftHost: setup.listen.host });
  const records = recordsOf(zone, [self]);
  const doubt = addressDoubt(zone, self);
  const warnings = [
    ...(isApex(zone) === 'no' ? [] : [`${zone} looks like a whole domain. ${apexRisk(zone)}`]),
    ...(doubt === undefined
      ? []
      : [`${doubt} If this machine is behind NAT, run this command again with --public-address IP.`]),
    ...((await setup.isRunning()) ? [] : await busyPorts(dns)),
  ];
  const lines = [
    `Create these DNS records in the parent zone of ${zone}, and open port 53 for UDP and TCP:`,
    ...zoneFileLines(records),
  ];
  if (replaced === self.id) lines.push(`Delete any other A and AAAA records of ${self.name}.`);
  else if (replaced !== undefined)
    lines.push(
      `Delete the NS record that points to ${nodeName(replaced, zone)}, and the A and AAAA records of that name.`,
    );
  lines.push(
    `To check the records, run "${programName()} node dns".`,
    ...warnings.map((text) => `Warning: ${text}`),
  );
  return { lines, json: { dns_records: recordsJson(records), dns_warnings: warnings } };
}
