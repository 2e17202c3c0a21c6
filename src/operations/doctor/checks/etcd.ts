import { chooseEtcd, flawOf } from '../../../cluster/etcd-supervisor/choose-etcd.js';
import { EngineError } from '../../../cluster/etcd-supervisor/engine-error.js';
import { parseVersion } from '../../../cluster/etcd-supervisor/etcd-version.js';
import { findEtcd } from '../../../cluster/etcd-supervisor/find-etcd.js';
import type { CheckContext } from '../check-context.js';
import { failure, orOk, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

const advice =
  'Install the same etcd version on all nodes (at least 3.5.37, 3.6.18 or 3.7.5), and restart them one at a time (docs/admin/upgrade.md).';

/** The etcd that the next start would choose, and the versions that the members run. */
export async function checkEtcd(context: CheckContext): Promise<Finding[]> {
  const { config, record, path } = context;
  const raft = await context.raft;
  const others = (raft instanceof Unavailable ? [] : [...raft]).flatMap(([id, response]) =>
    response === 'forming' ? [] : [{ id, ...response.versions }],
  );
  const running =
    record?.etcd === undefined ? others : [{ id: record.nodeId, etcdserver: record.etcd }, ...others];
  const findings = [...new Set(running.map(({ etcdserver }) => etcdserver))].flatMap((version) => {
    const flaw = flawOf(version);
    const ids = running.filter(({ etcdserver }) => etcdserver === version).map(({ id }) => id);
    return flaw === undefined
      ? []
      : [warning('ETCD_OLD', `etcd ${version} on ${ids.join(', ')} ${flaw}.`, advice)];
  });
  if (new Set(running.map(({ etcdserver }) => parseVersion(etcdserver).minor)).size > 1) {
    const list = running.map(({ id, etcdserver }) => `${id} ${etcdserver}`).join(', ');
    findings.push(warning('ETCD_MIXED', `The nodes run different minor versions of etcd: ${list}.`, advice));
  }
  try {
    const choice = chooseEtcd(await findEtcd({ configured: config.cluster?.etcdProgram, path }), {
      data: record && { by: record.etcd },
      others: others.map(({ etcdserver }) => etcdserver),
      cluster: others.map(({ etcdcluster }) => etcdcluster).find((version) => version !== 'not_decided'),
    });
    const { version, path: program } = choice.program;
    if (choice.warning !== undefined && version !== record?.etcd)
      findings.push(warning('ETCD_OLD', choice.warning, advice));
    return orOk(findings, `etcd ${version} at ${program} is supported.`);
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    return [
      ...findings,
      failure(
        'ETCD_UNUSABLE',
        error.message,
        'Fix this before the next start. If the server uses a different PATH than this shell, set etcd_program.',
      ),
    ];
  }
}
