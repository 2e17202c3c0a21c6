import { checkDataLayout } from '../../../cluster/etcd-supervisor/data-layout.js';
import { describeDifference } from '../../../cluster/etcd-supervisor/peers.js';
import { FolderError } from '../../../platform/folder/folder-error.js';
import { ConfigError, type Config } from '../../../config/config.js';
import { readLocalConfig, type LocalConfigRequest } from '../../../config/local-config.js';
import { requireSafeAddresses } from '../../../transport/network/bind-address.js';
import type { CheckContext } from '../check-context.js';
import { failure, orOk, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

export type UsableConfig = {
  readonly config: Config | undefined;
  /** The top-level keys that were left out. */
  readonly ignored: readonly string[];
  readonly problems: Finding[];
};

/** Without one of these, the rest would describe another server. */
const essential = ['server_data', 'distributed_mode', 'peers', 'node'];
const advice = 'Correct the configuration, or the server will not start (docs/admin/configuration.md).';

/** Leaves out invalid settings one by one, so that all of them are reported and the rest can be checked. */
export function readUsableConfig(request: LocalConfigRequest): UsableConfig {
  const ignored: string[] = [];
  const problems: Finding[] = [];
  for (;;) {
    try {
      return { config: readLocalConfig(request, { ignored }), ignored, problems };
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      const { key, message } = error;
      if (key !== undefined && ignored.includes(key)) return { config: undefined, ignored, problems };
      problems.push(failure('CONFIG_INVALID', message, advice));
      if (key === undefined || essential.includes(key)) return { config: undefined, ignored, problems };
      ignored.push(key);
    }
  }
}

/** What a start checks beyond the file itself. */
export async function checkConfiguration({ config, record, network }: CheckContext): Promise<Finding[]> {
  const findings: Finding[] = [];
  const addresses = await network.resolve(config.host);
  try {
    if (!(addresses instanceof Unavailable)) await requireSafeAddresses(config, addresses[0] ?? '');
    const unused = await checkDataLayout(config);
    if (unused !== undefined)
      findings.push(
        warning('DATA_UNUSED', unused, 'Back up the unused data, then move it out of the data folder.'),
      );
  } catch (error) {
    if (!(error instanceof ConfigError || error instanceof FolderError)) throw error;
    findings.push(failure('CONFIG_INVALID', error.message, advice));
  }
  const { cluster } = config;
  const difference =
    record && cluster && !cluster.managed ? describeDifference(record.peers, cluster.peers) : undefined;
  if (difference !== undefined)
    findings.push(
      warning(
        'PEERS_DIFFER',
        `"peers" does not match the cluster members that this node knows about: ${difference}.`,
        'Before the next start, update "peers" to match "holdfast node list".',
      ),
    );
  return orOk(findings, 'The configuration is valid.');
}
