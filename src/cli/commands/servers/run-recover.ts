import { realpath } from 'node:fs/promises';
import { ProvideError } from '../../../platform/tools/provide-etcd.js';
import { exitStatusOf } from '../../../operations/backup/export-import.js';
import { readLocalConfig } from '../../../config/local-config.js';
import { serveExitStatus } from '../../../process/exit-status.js';
import type { NewNodeFlags } from '../../../operations/recovery/new-node.js';
import { Recovery } from '../../../operations/recovery/recovery.js';
import { ConfigDraft } from '../../../operations/setup/config-draft.js';
import { SystemService, servicePaths } from '../../../operations/setup/system-service.js';
import { withNodeStore } from '../../../server/run-briefly.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { describeOutcome, describePlan } from './recovery-lines.js';
import { startService } from './start-service.js';

export type RecoverFlags = NewNodeFlags & {
  readonly nodeId?: string;
  readonly from?: readonly string[];
  readonly salvage?: boolean;
  readonly sessions: boolean;
  readonly allowSecondCluster?: boolean;
  readonly yes?: boolean;
};

export async function runRecover(
  session: CliSession,
  configPath: string | undefined,
  flags: RecoverFlags,
): Promise<void> {
  try {
    const recovery = await createRecovery(session, configPath ?? servicePaths.config, flags);
    const outcome = await recovery.run();
    await startService(recovery, 'serving');
    const running = await recovery.isRunning();
    const json = { ...outcome.report, already: outcome.already, running };
    session.output.print(describeOutcome(recovery, outcome, running).join('\n'), json);
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    const status =
      cause instanceof ProvideError || 'syscall' in cause
        ? exitStatus.refused
        : (serveExitStatus(cause) ?? exitStatusOf(cause));
    throw status === undefined ? cause : new CliError(status, cause.message, { cause });
  }
}

async function createRecovery(
  session: CliSession,
  configPath: string,
  flags: RecoverFlags,
): Promise<Recovery> {
  const {
    nodeId,
    address,
    peerPort,
    from = [],
    salvage = false,
    sessions,
    allowSecondCluster = false,
    yes,
  } = flags;
  const { env } = process;
  const { cluster, ...config } = readLocalConfig({ configPath, nodeId, env });
  if (!cluster)
    throw new CliError(
      exitStatus.refused,
      `The recover command is only for clusters, and ${configPath} does not configure one. Start the server, or restore a backup.`,
    );
  const file = ConfigDraft.read(configPath);
  const isInstalled = (await realpath(configPath)) === (await realpath(servicePaths.config).catch(() => ''));
  const service = isInstalled && process.getuid?.() === 0 ? await SystemService.find() : undefined;
  return new Recovery({
    withStore: async (staged, work) => withNodeStore(staged, process.env, work),
    config: { ...config, cluster },
    file,
    env,
    address,
    peerPort,
    from,
    withoutSessions: !sessions,
    service: file.settings.node === undefined ? service?.ofNode(cluster.nodeId) : service,
    note: (line) => session.output.note(line),
    salvage,
    allowSecondCluster,
    show: (plan, survivors) => {
      const text = describePlan(plan, survivors).join('\n');
      // A program gets one object: the plan if it has not agreed, and otherwise the outcome.
      if (!session.options.json || !yes) session.output.print(text, plan);
    },
    confirm: async (plan) => {
      await confirm(session, {
        question: `Abandon the old cluster and make ${plan.node_id} the first node of a new one?`,
        effect: 'This abandons the old cluster',
        yes,
      });
    },
  });
}
