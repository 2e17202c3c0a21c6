import { tables } from '../../chat/tables/tables.js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { PeerClient, openTransport } from '../../cluster/etcd-supervisor/peer-client.js';
import { isRemoved } from '../../cluster/etcd-supervisor/removal-check.js';
import { MarkedFolder, singleServerFormat } from '../../platform/folder/marked-folder.js';
import { ConfigFile } from '../../config/config-file.js';
import { defaultPeerPort, parseConfig, peerTlsOf, type Config } from '../../config/config.js';
import { pickJoinSettings, type Settings } from '../../config/join-settings.js';
import { enrol } from '../../node/enrolment/enrol.js';
import { parseJoinToken, type JoinToken } from '../../node/enrolment/join-token.js';
import { StartError } from '../../process/start-error.js';
import { requireEtcd } from './machine-checks.js';
import type { NodeSetup } from './node-setup.js';

/** Enrols this machine in a cluster, of which its first start makes it a member. `replace`: the id of a dead node. */
export async function joinNode(
  setup: NodeSetup,
  tokenText: string,
  replace: string | undefined,
): Promise<Config> {
  const token = parseJoinToken(tokenText);
  const hasStarted =
    (await setup.readMember()) !== undefined ||
    (!setup.options.service?.hasSystemd && (await setup.isRunning()));
  if (hasStarted) await requireSameCluster(setup, token);
  const { draft, config } = await setup.plan(hasStarted ? {} : await enrolNode(setup, token, replace));
  if (hasStarted) await requireUsableData(setup, config);
  else await setup.requirePorts(config.peerPort, config);
  await setup.writeConfig(draft);
  return config;
}

export async function isOfCluster(folder: string, { pin }: JoinToken): Promise<boolean> {
  const { origin } = (await NodeFolder.readRecord(folder)) ?? {};
  if (origin?.command === 'join' && origin.pin === pin) return true;
  return origin !== undefined && keyFingerprint(await new PkiFolder(folder).readTrusted()) === pin;
}

async function requireSameCluster({ folder, node }: NodeSetup, token: JoinToken): Promise<void> {
  if (await isOfCluster(folder, token)) return;
  throw new StartError(
    `${node.id} is not in the cluster that issued this token, or has missed a rotation of the certificate authority (CA). ` +
      `If you no longer need its data, stop the node and run this command again with --after-recovery. That option moves ${folder} aside.`,
  );
}

async function requireUsableData(setup: NodeSetup, config: Config): Promise<void> {
  const { folder, node } = setup;
  const record = await setup.readMember();
  if (!record) return;
  if (await isRemoved(record, new PeerClient(await openTransport(peerTlsOf(config)))))
    throw new StartError(
      `${node.id} has been removed from its cluster. Move ${folder} somewhere else, then run this command again.`,
    );
  if (record.diverged === true || !(await NodeFolder.look(folder)))
    throw new StartError(
      `the data of ${node.id} is damaged. Move ${folder} somewhere else, then run this command with --replace ${node.id}.`,
    );
}

/** Returns the cluster's shared settings. */
async function enrolNode(setup: NodeSetup, token: JoinToken, replace: string | undefined): Promise<Settings> {
  const { env, note } = setup.options;
  const { id: nodeId, address } = setup.node;
  // ACME and DNS need the cluster's URL.
  const own = parseConfig(setup.draft().with({ acme: null, dns: null }).file, env);
  const { peerPort = defaultPeerPort } = own;
  const etcdVersions = await requireEtcd(own.cluster?.etcdProgram, setup.options);
  await archiveUnusedServer(setup, own);
  await setup.requirePorts(peerPort);
  let settings: Settings = {};
  await setup.prepareFolder('join', async (pki) => {
    const publicKey = await pki.ensureKey();
    const listenHost = setup.listen.host;
    const enrolment = await enrol({
      token,
      nodeId,
      address,
      peerPort,
      publicKey,
      replace,
      listenHost,
      etcdVersions,
    });
    for (const warning of enrolment.warnings) note(`Warning: ${warning}.`);
    settings = pickJoinSettings(ConfigFile.parse("the cluster's settings", enrolment.settings).content);
    await pki.install(enrolment.certificate, enrolment.authority);
    return { origin: { command: 'join', pin: token.pin, nodes: enrolment.nodes }, peers: enrolment.peers };
  });
  return settings;
}

/** An installed package has run a single server. Throws StartError if anybody has an account there. */
async function archiveUnusedServer(setup: NodeSetup, config: Config): Promise<void> {
  const { serverData, configPath, options } = setup;
  const format = await MarkedFolder.formatOf(serverData);
  const archive = async (): Promise<boolean> => {
    if (format === undefined) return false;
    const { beginConversion } = await import('../backup/conversion.js');
    return beginConversion({ config, configPath, note: options.note });
  };
  const isUsed = format === singleServerFormat && (await hasAccounts(config));
  if (isUsed || (await setup.withServiceStopped(archive)))
    throw new StartError(
      `${serverData} contains accounts from a standalone server, and they cannot be merged into an existing cluster. ` +
        'Create the cluster on this machine with "holdfast init", or move the data somewhere else.',
    );
}

async function hasAccounts(config: Config): Promise<boolean> {
  const { openMoment } = await import('../operator/open-store.js');
  const moment = await openMoment({ ...config, cluster: undefined });
  try {
    return (await moment.count(tables.account.range())) > 0;
  } finally {
    await moment.close();
  }
}
