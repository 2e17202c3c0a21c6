import { once } from 'node:events';
import { FolderError } from '../../platform/folder/folder-error.js';
import { ProvideError } from '../../platform/tools/provide-etcd.js';
import { CertificateError } from '../certs/certificate-folder.js';
import { checkDataLayout } from '../etcd-supervisor/data-layout.js';
import { ClusterError, ClusterLauncher } from './cluster-launcher.js';
import { peersOf, type ClusterPlan } from './cluster-plan.js';
import { ensureEtcd } from './ensure-etcd.js';
import { ensureHeif } from './ensure-heif.js';

/**
 * Runs a cluster until SIGINT or SIGTERM, or until somebody presses `q`. `json`: prints a line of JSON for
 * each change. Throws PlanError, or an error that `isLaunchFailure` recognises.
 */
export async function launch(
  plan: ClusterPlan,
  env: Readonly<Record<string, string | undefined>>,
  { json = false }: { readonly json?: boolean } = {},
): Promise<void> {
  await checkFolder(plan);
  const { stdin, stdout } = process;
  const colours = stdout.isTTY && (env.NO_COLOR ?? '') === '';
  const launcher = new ClusterLauncher(plan, stdout, { colours, json });
  const end = new AbortController();
  const stopping = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  void stopping.then(() => end.abort());
  const keys = (typed: Buffer) => {
    for (const key of typed.toString()) {
      // In raw mode, Ctrl-C arrives as a character.
      if (key === '\u0003' || key === 'q') end.abort();
      else launcher.restart(Number(key));
    }
  };
  const interactive = stdin.isTTY && stdout.isTTY && !json;
  if (interactive) {
    stdin.setRawMode(true);
    stdin.on('data', keys);
  }
  try {
    await launcher.prepare();
    // The last step that can fail, because it may need a download.
    await ensureEtcd(env, process.stderr, end.signal);
    if (end.signal.aborted) return;
    launcher.start();
    // The nodes look for it again for each photo.
    void ensureHeif(env.PATH, end.signal);
    await launcher.show(end.signal);
    if (!json) stdout.write('stopping …\n');
  } finally {
    end.abort();
    if (interactive) {
      stdin.off('data', keys);
      stdin.setRawMode(false);
      stdin.pause();
    }
    await launcher.stop();
  }
}

/** Checks for all nodes at once, before the launcher writes anything into the folder. Throws FolderError. */
async function checkFolder(plan: ClusterPlan): Promise<void> {
  const { folder: serverData, awaitRestore, nodes } = plan;
  const settings = { folder: '--data', awaitRestore: `--await-restore, which writes ${plan.configPath}` };
  let warning: string | undefined;
  for (const { id: nodeId } of nodes)
    warning = await checkDataLayout(
      { serverData, awaitRestore, cluster: { nodeId, peers: peersOf(plan) } },
      settings,
    );
  if (warning !== undefined) process.stderr.write(`${warning}\n`);
}

/** Whether the message of an error from `launch` explains the failure and what to do. */
export function isLaunchFailure(error: unknown): error is Error {
  return [CertificateError, ClusterError, FolderError, ProvideError].some((kind) => error instanceof kind);
}
