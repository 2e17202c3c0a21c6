import { readLocalConfig, type LocalConfigRequest } from '../../../config/local-config.js';
import { recordsJson, recordsOf, zoneFileLines } from '../../../node/delegation/dns-records.js';
import { readMembers } from '../../../node/delegation/read-members.js';
import { nodeName } from '../../../node/dns/zone.js';

/** The parent zone's records for a node that is about to be removed. Nothing unless the nodes answer DNS. */
export async function describeRemovedRecords(
  request: LocalConfigRequest,
  id: string | undefined,
): Promise<{ readonly lines: string[]; readonly json: object[] }> {
  const config = readLocalConfig(request);
  if (!config.dns || !id) return { lines: [], json: [] };
  const { zone } = config.dns;
  const known = (await readMembers(config).catch(() => [])).find((node) => node.id === id);
  const records = recordsOf(zone, [known ?? { id, name: nodeName(id, zone), addresses: [] }]);
  const lines = [
    "Delete these DNS records now. Until you do, anyone who gets the machine's IP address can take over the workspace:",
    ...zoneFileLines(records),
  ];
  return { lines, json: recordsJson(records) };
}
