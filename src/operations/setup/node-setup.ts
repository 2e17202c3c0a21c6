// The steps that `init` and `join` share. The node's folder is written first and the configuration last, each file
// atomically, so that a repeated command continues wherever the first one was killed.
import { existsSync } from 'node:fs';
import { chmod, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { PkiFolder } from '../../cluster/certs/pki-folder.js';
import { checkDataLayout } from '../../cluster/etcd-supervisor/data-layout.js';
import { raftListenAddress } from '../../cluster/etcd-supervisor/listen-address.js';
import { NodeFolder, type FolderRecord, type NodeOrigin } from '../../cluster/etcd-supervisor/node-folder.js';
import type { Address, Peers } from '../../cluster/etcd-supervisor/peers.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { MarkedFolder, markerName, singleServerFormat } from '../../platform/folder/marked-folder.js';
import { listFolder } from '../../platform/folder/system-entries.js';
import type { Environment } from '../../platform/tools/tool-folders.js';
import { ConfigError, defaultPeerPort, parseConfig, type Config } from '../../config/config.js';
import type { Settings } from '../../config/join-settings.js';
import { findOperatorSocket } from '../operator/operator-client.js';
import { StartError } from '../../process/start-error.js';
import { ConfigDraft } from './config-draft.js';
import { requireFiles, requireFreePorts } from './machine-checks.js';
import { flagSettings, nameNode, withNodeDefaults, type NodeFlags, type NodeName } from './node-settings.js';
import { servicePaths, type SystemService } from './system-service.js';

export type SetupOptions = {
  /** Undefined with `--dir`, or if none is installed. */
  readonly service: SystemService | undefined;
  readonly flags: NodeFlags;
  readonly env: Environment;
  /** Tells the operator what happens. */
  readonly note: (line: string) => void;
};

export type PlannedConfig = { readonly draft: ConfigDraft; readonly config: Config };

export class NodeSetup {
  private constructor(
    readonly options: SetupOptions,
    readonly existing: ConfigDraft,
    readonly serverData: string,
    readonly node: NodeName,
    /** Where the Raft port binds. */
    readonly listen: Address,
  ) {}

  /** Changes nothing. Throws ConfigError, or StartError if another node is here. */
  static async inspect(options: SetupOptions): Promise<NodeSetup> {
    const { flags } = options;
    const existing = readSetupConfig(flags.dir);
    const { settings } = existing;
    if (settings.peers !== undefined && settings.distributed_mode !== false)
      throw new StartError(
        `${existing.path} was not changed, because it is for a cluster configured with "peers". ` +
          'Add members to that cluster with "holdfast node add", or use another --dir. ' +
          'If you ran "holdfast recover" on another node, join with --after-recovery.',
      );
    const node = nameNode(flags, settings.node as Partial<NodeName> | undefined);
    const serverData = findServerData(flags.dir, settings.server_data);
    await refuseOtherNodes(serverData, node);
    const listenHost =
      flags.raftHost ?? (typeof settings.raft_host === 'string' ? settings.raft_host : undefined);
    const peers = { [node.id]: node.address };
    const listen = await raftListenAddress({ nodeId: node.id, peers, listenHost, peerTls: {} }).catch(
      (cause: unknown) => {
        throw new StartError(
          `the name ${listenHost ?? node.host} does not resolve on this machine. Correct the name, or add it to DNS.`,
          { cause },
        );
      },
    );
    return new NodeSetup(options, existing, serverData, node, listen);
  }

  get configPath(): string {
    return this.existing.path;
  }

  get folder(): string {
    return join(this.serverData, this.node.id);
  }

  /** The node's record, if its etcd member has ever started. */
  async readMember(): Promise<FolderRecord | undefined> {
    const record = await NodeFolder.readRecord(this.folder);
    return record?.memberId === undefined ? NodeFolder.look(this.folder) : record;
  }

  async isRunning(): Promise<boolean> {
    const request = { configPath: this.configPath, nodeId: this.node.id, env: this.options.env };
    const socket = await findOperatorSocket(request).catch(() => undefined);
    await socket?.close();
    return socket !== undefined;
  }

  /** Options come first, then the operator's file, then the cluster's settings. */
  draft(shared: Settings = {}): ConfigDraft {
    const { id, address } = this.node;
    const { tls, acme } = this.existing.settings;
    const draft = this.existing
      .with({
        node: { id, address },
        server_data: this.serverData,
        distributed_mode: null,
        peers: null,
        raft_tls: null,
      })
      .withDefaults((tls ?? acme) ? { ...shared, tls, acme } : shared);
    return draft.with(flagSettings(this.options.flags, draft.settings));
  }

  /** The complete configuration. `shared`: undefined for a new cluster. Throws ConfigError or StartError. */
  async plan(shared?: Settings): Promise<PlannedConfig> {
    const draft = withNodeDefaults(this.draft(shared), this.listen.host, { needsUrl: !shared });
    if (this.options.flags.publicAddress && !draft.settings.dns)
      throw new ConfigError(
        shared
          ? '--public-address is only for a cluster whose nodes answer DNS. Run this command again without it.'
          : '--public-address needs --serve-dns',
      );
    await requireFiles(draft.settings);
    return { draft, config: parseConfig(draft.file, this.options.env) };
  }

  /** `clients`: undefined while their ports are unknown. Throws StartError. */
  async requirePorts(peerPort = defaultPeerPort, clients?: Config): Promise<void> {
    const ports = [
      { ...this.listen, option: '--address HOST:PORT' },
      { host: this.listen.host, port: peerPort, option: '--peer-port' },
    ];
    if (clients) {
      const { host, port, webPort } = clients;
      ports.push({ host, port, option: '--port' }, { host, port: webPort, option: '--web-port' });
    }
    await requireFreePorts(ports, this.options.note);
  }

  /** Locks the folder of a node that has never started. `certify` fills `pki`, and returns what it has learned. */
  async prepareFolder(
    command: NodeOrigin['command'],
    certify: (pki: PkiFolder) => Promise<{ readonly origin: NodeOrigin; readonly peers?: Peers }>,
  ): Promise<void> {
    const { id: nodeId, address } = this.node;
    const fresh = { nodeId, peers: { [nodeId]: address }, tls: true };
    await checkDataLayout({ serverData: this.serverData, cluster: fresh });
    const folder = await NodeFolder.lock(this.folder);
    try {
      // A service that was starting may have become a member before it was stopped.
      if (await this.readMember()) return;
      const pki = new PkiFolder(this.folder);
      const known = folder.content;
      // The key identifies an enrolment, so a repeated `join` keeps it. Other attempts leave nothing of value.
      const keepsKey = command === 'join' && known?.peers[nodeId] === address && !(await pki.readAuthority());
      if (!keepsKey) {
        await folder.write(fresh);
        await rm(pki.path, { recursive: true, force: true });
      }
      await folder.write({ ...fresh, ...(await certify(pki)) });
    } finally {
      await folder.close();
      await giveToOwner(this.serverData);
    }
  }

  /** If `work` fails before it has touched a single server's data, that server runs again. */
  async withServiceStopped<T>(work: () => Promise<T>): Promise<T> {
    const { service } = this.options;
    await service?.ensureDataFolder();
    const wasRunning = await service?.stop();
    try {
      return await work();
    } catch (error) {
      if (wasRunning && (await MarkedFolder.formatOf(this.serverData)) === singleServerFormat)
        await service?.start();
      throw error;
    }
  }

  /** Stops the installed service if the file changes, so that it never runs with older settings. */
  async writeConfig(draft: ConfigDraft): Promise<void> {
    const { service, note } = this.options;
    if (draft.file.text === this.existing.file.text) return;
    await service?.stop();
    const folder = dirname(this.configPath);
    if ((await makeFolder(folder)) !== undefined && service) await chmod(folder, 0o755);
    await draft.write(service?.gid);
    if (await this.isRunning()) note('Restart the node to apply the new configuration.');
  }
}

export function readSetupConfig(dir: string | undefined): ConfigDraft {
  return ConfigDraft.read(dir === undefined ? servicePaths.config : resolve(dir, 'config.json'));
}

export function findServerData(dir: string | undefined, configured: unknown): string {
  const base = resolve(dir ?? servicePaths.data);
  const hasData = (path: string): boolean =>
    [markerName, 'before-cluster'].some((name) => existsSync(join(path, name)));
  // A relative path has depended on the server's working directory.
  if (typeof configured === 'string')
    return [resolve(base, configured), resolve(configured)].find(hasData) ?? resolve(base, configured);
  const inner = join(base, 'server_data');
  return [inner, base].find(hasData) ?? (dir === undefined ? base : inner);
}

async function refuseOtherNodes(serverData: string, { id, address }: NodeName): Promise<void> {
  for (const name of await listFolder(serverData).catch(() => [])) {
    const path = join(serverData, name);
    const record = await NodeFolder.look(path);
    if (record?.nodeId !== name || (record.origin && name === id && record.peers[id] === address)) continue;
    throw new StartError(
      `${path} contains the data of node ${name} at ${record.peers[name] ?? ''}. If you no longer need that node, stop it and move the folder somewhere else.`,
    );
  }
}
