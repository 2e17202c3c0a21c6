import type { LocalConfigRequest } from '../../config/local-config.js';
import { causesFirst } from './causes.js';
import { openContext, type CheckContext } from './check-context.js';
import { checkBackup } from './checks/backup.js';
import { checkCertificates } from './checks/certificates.js';
import { checkClocks } from './checks/clocks.js';
import { checkConfiguration, readUsableConfig } from './checks/configuration.js';
import { checkCopies } from './checks/copies.js';
import { checkDisk } from './checks/disk.js';
import { checkDns } from './checks/dns.js';
import { checkEtcd } from './checks/etcd.js';
import { checkMail } from './checks/mail.js';
import { checkNames } from './checks/names.js';
import { checkPaging } from './checks/paging.js';
import { checkPorts } from './checks/ports.js';
import { checkPush } from './checks/push.js';
import { checkServer } from './checks/server.js';
import { checkSettings } from './checks/settings.js';
import { checkUrl } from './checks/url.js';
import { checkZoneData } from './checks/zone-data.js';
import { withConditions } from './condition-findings.js';
import { failure, skipped, type CheckedFinding, type Finding } from './finding.js';
import { Unavailable, attempt } from './probes/attempt.js';

type Check = {
  readonly name: string;
  readonly run: (context: CheckContext) => Promise<Finding[]>;
  /** The keys of the configuration without which its result would mislead. */
  readonly needs?: readonly string[];
  readonly isForClusters?: boolean;
};

const checks: readonly Check[] = [
  { name: 'configuration', run: checkConfiguration },
  { name: 'server', run: checkServer },
  { name: 'names', run: checkNames, needs: ['host'] },
  { name: 'url', run: checkUrl, needs: ['url'] },
  { name: 'dns', run: checkDns, needs: ['url', 'dns'], isForClusters: true },
  { name: 'ports', run: checkPorts, needs: ['host', 'port', 'web_port', 'peer_port', 'tls', 'raft_tls'] },
  { name: 'certificates', run: checkCertificates, needs: ['tls', 'raft_tls', 'acme'] },
  { name: 'clocks', run: checkClocks },
  { name: 'tzdata', run: checkZoneData },
  { name: 'disk', run: checkDisk },
  { name: 'etcd', run: checkEtcd, needs: ['etcd_program'], isForClusters: true },
  { name: 'copies', run: checkCopies, needs: ['files'], isForClusters: true },
  { name: 'settings', run: checkSettings, isForClusters: true },
  { name: 'backup', run: checkBackup },
  { name: 'mail', run: checkMail, needs: ['mail'] },
  { name: 'push', run: checkPush, needs: ['push'] },
  { name: 'paging', run: checkPaging, needs: ['paging', 'url'] },
];

/** No check makes more probes one after the other. */
const maxSteps = 4;

/** Runs all checks at once for a server on this machine. Returns causes first. `timeout`: milliseconds for each probe. */
export async function diagnose(request: LocalConfigRequest, timeout: number): Promise<CheckedFinding[]> {
  const { config, ignored, problems } = readUsableConfig(request);
  const context = config && (await openContext(config, request.env.PATH, timeout));
  const run = async (check: Check): Promise<Finding[]> => {
    if (check.run === checkConfiguration && problems.length > 0) return problems;
    if (!context) return [skipped('Not checked', 'the configuration is not valid')];
    if (check.isForClusters && !context.config.cluster)
      return [skipped('Not checked', 'this server is not part of a cluster')];
    const invalid = check.needs?.find((key) => ignored.includes(key));
    if (invalid !== undefined) return [skipped('Not checked', `the setting ${invalid} is not valid`)];
    const findings = await attempt(maxSteps * timeout, async () => check.run(context));
    return findings instanceof Unavailable
      ? [
          failure(
            'CHECK_FAILED',
            `This check could not finish: ${findings.reason}.`,
            'Fix the other problems, then run "holdfast doctor" again.',
          ),
        ]
      : findings;
  };
  const results = checks.map(async (check) => {
    const probed = await run(check);
    const findings = context ? await withConditions(check.name, probed, context) : probed;
    return findings.map((finding) => ({ check: check.name, ...finding }));
  });
  return causesFirst((await Promise.all(results)).flat(), config?.cluster?.nodeId ?? 'standalone');
}
