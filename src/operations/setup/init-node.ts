import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { beginConversion } from '../backup/conversion.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { requireEtcd } from './machine-checks.js';
import type { NodeSetup } from './node-setup.js';

/** Makes this machine the first node of a cluster, with a single server's data if it has any. Does not start it. */
export async function initNode(setup: NodeSetup): Promise<Config> {
  const { node, configPath } = setup;
  const { note } = setup.options;
  const member = await setup.readMember();
  if (member?.origin?.command === 'join')
    throw new StartError(
      `${node.id} has already joined a cluster. ` +
        `To create a new cluster, stop the node, move ${setup.folder} somewhere else, and remove "node" from ${configPath}.`,
    );
  const { draft, config } = await setup.plan();
  if (!member) {
    await refuseSecondCluster(setup);
    await requireEtcd(config.cluster?.etcdProgram, setup.options);
    await setup.withServiceStopped(async () => {
      await setup.requirePorts(config.peerPort, config);
      await beginConversion({ config, configPath, note });
      await setup.prepareFolder('init', async (pki) => {
        await pki.init({ nodeId: node.id, host: node.host });
        return { origin: { command: 'init' } };
      });
    });
  }
  await setup.writeConfig(draft);
  return config;
}

/** The configuration is written last. If it names a node whose folder is gone, an empty service would appear at its cluster's URL. */
async function refuseSecondCluster({ existing, folder, node, options }: NodeSetup): Promise<void> {
  if (existing.settings.node === undefined || options.flags.awaitRestore) return;
  if ((await NodeFolder.readRecord(folder))?.origin?.command === 'init') return;
  throw new StartError(
    `${existing.path} is for an existing cluster, but the node's data is missing from ${folder}. ` +
      `Put the data back, or run "holdfast join" with --replace ${node.id}. To create a new cluster, remove "node" from the configuration file.`,
  );
}
