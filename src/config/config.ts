import { resolve } from 'node:path';
import { z } from 'zod';
import type { PagingSettings } from '../adapters/phones/paging-settings.js';
import type { CallOptions } from '../features/messaging/calls/calls.js';
import type { RetentionLimits } from '../features/workspace/retention/retention.js';
import { pkiFiles } from '../cluster/certs/pki-files.js';
import type { PeerTls } from '../cluster/etcd-supervisor/peer-client.js';
import { isNodeId, nodeIdProblem } from '../cluster/etcd-supervisor/peers.js';
import { useProxy, type ProxySettings } from '../platform/proxy/outgoing-proxy.js';
import { withPeriod } from '../platform/text/with-period.js';
import type { LimitsConfig } from '../rpc/limits/request-limits.js';
import { acmeSchema, readAcme, type AcmeConfig } from './acme-config.js';
import { alertKeys, readAlerts, type AlertConfig } from './alert-config.js';
import { backupSchema, isBackupOff, readBackup, type BackupConfig } from './backup-config.js';
import { botsSchema, type BotsConfig } from './bots-config.js';
import { callsSchema, readCalls } from './calls-config.js';
import { ConfigError, ConfigFile, type KeyPath } from './config-file.js';
import { bare, filled, flag, isOrigin, section, trimmed, webAddress } from './config-values.js';
import { defaultWebPort } from './default-web-port.js';
import { dnsSchema, readDns, type DnsConfig } from './dns-config.js';
import { filesSchema, readFiles, type FilesConfig } from './files-config.js';
import { pickJoinSettings } from './join-settings.js';
import { defaultLimits, limitsSchema, proxiesSchema } from './limits-config.js';
import { mailSchema, readMail, type MailConfig } from './mail-config.js';
import { metricsKeys, readMetricsToken } from './metrics-config.js';
import { packingSchema, readPacking, type PackingConfig } from './packing-config.js';
import { pagingSchema, readPaging } from './paging-config.js';
import { previewsSchema, type PreviewsConfig } from './previews-config.js';
import { proxySchema, readProxy } from './proxy-config.js';
import { pushSchema, readPush, type PushConfig } from './push-config.js';
import { withRecoveredNode } from './recovered-node.js';
import { readSignIn, signInSchema, type SignInConfig } from './sign-in-config.js';
import { readSites, siteSchema } from './site-config.js';

export { ConfigError };

/** Absolute paths of files in PEM. */
export type TlsConfig = {
  /** The certificate for clients and other nodes, with its chain up to the authority. */
  readonly cert: string;
  readonly key: string;
  /** The authorities that the nodes of a cluster trust. A single server needs none. */
  readonly ca: string | undefined;
};

/** This node and its cluster. */
export type ClusterConfig = {
  readonly nodeId: string;
  /** Made by `holdfast init` or `join`: the cluster provides the members and the node's certificate. */
  readonly managed?: boolean | undefined;
  /** The keys of a managed node's file that a new node takes over, as JSON. */
  readonly joinSettings?: string | undefined;
  /** The Raft addresses, HOST:PORT, by node id. RAFT_PORT is applied to this node's. A managed node has only its own. */
  readonly peers: Readonly<Record<string, string>>;
  /** The sites by node id, as far as they are configured here. What another node announces comes first. */
  readonly sites?: ReadonlyMap<string, string> | undefined;
  /** Address that the Raft port listens on; undefined: the host of this node's own peer address. */
  readonly raftHost: string | undefined;
  /** Path of the etcd program; undefined: searched for. */
  readonly etcdProgram: string | undefined;
  /** Maximum size of the database on each node. */
  readonly quotaBytes: number;
};

export type Config = AlertConfig & {
  /** The public URL of the service, as an origin: `https://chat.example.org`. Undefined: each node has only its own. */
  readonly url?: string | undefined;
  /** Whether a node that is not ready closes its web port. Undefined: if it is one of several records of `url`. */
  readonly refuseWhenCutOff?: boolean | undefined;
  /** Undefined: this node does not answer DNS for the host of `url`. */
  readonly dns?: DnsConfig | undefined;
  readonly host: string;
  /** 0: any free port. */
  readonly port: number;
  readonly webPort: number;
  /** For requests between nodes, at the Raft address. Undefined: the number of `port`. */
  readonly peerPort?: number | undefined;
  /** Absolute path. */
  readonly serverData: string;
  /** HOST:PORT for clients; empty: this server's own address. */
  readonly serverAddresses: readonly string[];
  readonly webAddresses: readonly string[];
  /** Public certificates for both client ports. */
  readonly acme?: AcmeConfig | undefined;
  /** Undefined: plain text, unless `acme` is set. */
  readonly tls: TlsConfig | undefined;
  /** For the ports that only nodes use; undefined: the same as `tls`. */
  readonly raftTls?: TlsConfig | undefined;
  /** Allows plain text on addresses that other machines can reach. */
  readonly insecure: boolean;
  /** Which messages are kept; by default all. */
  readonly retention: RetentionLimits;
  readonly limits: LimitsConfig;
  readonly files: FilesConfig;
  /** Undefined: only the daily snapshots are scheduled. */
  readonly backup?: BackupConfig | undefined;
  /** `"backup": false`, which turns off those snapshots. */
  readonly backupOff?: true;
  /** When old messages are packed. Undefined: the defaults. */
  readonly packing?: PackingConfig | undefined;
  /** Whether messages can be searched through this server. */
  readonly search: boolean;
  /** Never serves an empty store. Default: false. */
  readonly awaitRestore?: boolean | undefined;
  /** Undefined: no notifications are sent to devices. */
  readonly push?: PushConfig | undefined;
  /** Undefined: the defaults. */
  readonly bots?: BotsConfig | undefined;
  /** Undefined: the defaults. */
  readonly calls?: CallOptions | undefined;
  /** Undefined: links have no previews. */
  readonly linkPreviews?: PreviewsConfig | undefined;
  /** Undefined: requests to outside services go directly. */
  readonly outgoingProxy?: ProxySettings | undefined;
  /** Undefined: no mail is sent. */
  readonly mail?: MailConfig | undefined;
  /** Undefined: no ntfy, Pushover, SMS or calls. */
  readonly paging?: PagingSettings | undefined;
  /** Undefined: people sign in with passwords only. */
  readonly signIn?: SignInConfig | undefined;
  /** The bearer token for `/metrics`. Undefined: only local requests to a private server get them. */
  readonly metricsToken?: string | undefined;
  /** Addresses and networks whose `X-Forwarded-For` is trusted. */
  readonly trustedProxies: readonly string[];
  /** Undefined for a single server with the embedded store. */
  readonly cluster: ClusterConfig | undefined;
};

export const defaultPeerPort = 9_889;
const smallestQuota = 16 * 1_024 * 1_024;
/** The maximum that etcd recommends. */
const largestQuota = 8 * 1_024 * 1_024 * 1_024;

const portForm = { error: 'must be a whole number from 0 to 65535' };
const port = bare(z.int(portForm).min(0, portForm).max(65_535, portForm));
const raftAddress = z
  .string({ error: 'must be HOST:PORT' })
  .regex(/^(\[[0-9a-fA-F:.]+\]|[^\s:[\]]+):\d{1,5}$/, { error: 'must be HOST:PORT' })
  .refine((text) => isPort(text.slice(text.lastIndexOf(':') + 1)), {
    error: 'must have a port from 1 to 65535',
  });
const nodeName = z.string({ error: 'must be a string' }).refine(isNodeId, { error: nodeIdProblem });
const node = section(
  {
    id: nodeName.describe("the node's name in the cluster"),
    address: raftAddress.describe("the node's Raft address, as `HOST:PORT`"),
  },
  'must be {"id": "alpha", "address": "alpha.example:9888"}',
);
const peers = z.record(nodeName, raftAddress, {
  error: ({ code }) =>
    code === 'invalid_key'
      ? "is not a valid node ID. Use only letters, digits, '.', '_' and '-'."
      : 'must specify a Raft address for each node, such as {"node1": "host:9888", …}',
});
const clientAddress = trimmed.refine(
  (text) => /:\d{1,5}$/.test(text) && isOrigin(`http://${text.replace(/^https?:\/\//, '')}`),
  {
    error: ({ input }) => `must be HOST:PORT, not "${String(input)}"`,
  },
);
const addresses = z.array(clientAddress, { error: 'must be a list of addresses' });
const tls = section(
  {
    cert: filled.describe("PEM file with the server's certificate, followed by any intermediates"),
    key: filled.describe("PEM file with the certificate's private key, without a passphrase"),
    ca: filled.optional().meta({
      description: "PEM file of the certificate authority (CA) that signs the nodes' certificates",
      fallback: 'required in a cluster',
    }),
  },
  'must specify the certificate files, as in {"cert": "…", "key": "…", "ca": "…"}',
);

const retention = section(
  {
    max_age_days: bare(
      z
        .number({ error: 'must be a number of days' })
        .positive({ error: 'must be more than 0' })
        .max(36_500, { error: 'must be at most 36500' }),
    )
      .optional()
      .describe('delete messages older than this'),
    max_messages: bare(
      z.int({ error: 'must be a whole number of messages' }).min(1, { error: 'must be at least 1' }),
    )
      .optional()
      .describe('keep only this many of the newest messages in each conversation'),
  },
  'must be an object with "max_age_days", "max_messages" or both',
);

/**
 * The manual's tables list these keys in this order. Each key needs a description in Markdown, with links relative to
 * docs/admin. `KEY_file` shares the description of `KEY`. `fallback` says what applies if the schema has no default.
 */
export const fileSchema = section(
  {
    host: trimmed
      .default('localhost')
      .describe(
        'address to listen on. With `0.0.0.0` or `::`, clients get the host name, a name from `tls`, or the address of a node in a cluster with `url`',
      ),
    port: port.default(8_888).describe('gRPC port. Use 0 to pick a free port'),
    web_port: port.default(8_080).describe('web port. Use 0 to pick a free port'),
    server_data: filled
      .default('server_data')
      .describe(
        'data folder, created if it is missing. In a cluster, each node uses a subfolder named after its node ID',
      ),
    url: webAddress
      .transform((text) => new URL(text).origin)
      .optional()
      .meta({
        description: "the workspace's [public URL](public-url.md), without a path",
        fallback: "each node's own address",
      }),
    refuse_when_cut_off: flag.optional().meta({
      description:
        'whether a [node that cannot reach a majority](public-url.md#a-node-that-is-cut-off), or only partly works, closes its web port',
      fallback: 'depends on the DNS records of `url`',
    }),
    dns: dnsSchema.optional().meta({
      description: '`true`, or [settings](configuration.md#dns): the nodes answer DNS for the host of `url`',
      fallback: 'off',
    }),
    server_addresses: addresses
      .default([])
      .describe(
        'gRPC addresses to announce to clients, as `HOST:PORT`. If empty, the nodes announce their own addresses',
      ),
    web_addresses: z
      .array(webAddress, { error: 'must be a list of URLs' })
      .default([])
      .describe(
        'web addresses to announce to clients, as URLs without a path. If empty, the nodes announce their own addresses',
      ),
    acme: acmeSchema.optional().meta({
      description: '[public certificates](tls.md#public-certificates) for `url`, renewed automatically',
      fallback: 'off',
    }),
    tls: tls.optional().meta({
      description: '[certificates](tls.md#certificates) for client connections and for traffic between nodes',
      fallback: 'no encryption',
    }),
    raft_tls: tls.optional().meta({
      description: 'separate certificates for the ports that are only used between nodes',
      fallback: 'same as `tls`',
    }),
    insecure: flag
      .default(false)
      .describe('allow unencrypted connections on addresses that other machines can reach'),
    trusted_proxies: proxiesSchema
      .default([])
      .describe(
        'addresses or networks (`10.0.0.0/8`) of trusted [proxies](tls.md#reverse-proxy). Their `X-Forwarded-For` header is honored on both ports',
      ),
    distributed_mode: flag.optional().meta({
      description: 'run as a node in a [cluster](cluster.md). Required if `peers` is set',
      fallback: '`false`',
    }),
    node: node
      .optional()
      .describe(
        "[this node's ID and address](configuration.md#node), written by `init` or `join`. Replaces `peers`",
      ),
    peers: peers.optional().describe('the Raft address of every node, by node ID'),
    raft_host: trimmed
      .optional()
      .meta({ description: 'address that the Raft port listens on', fallback: 'the host in `peers`' }),
    peer_port: port.optional().meta({
      description: 'port for files and other requests [between nodes](cluster.md#between-the-nodes)',
      fallback: '9889 with `node`, otherwise same as `port`',
    }),
    site: siteSchema
      .optional()
      .describe(
        "this node's [site](cluster.md#sites), or a map from node IDs to sites. A name has up to 63 letters, digits, `.`, `_` and `-`, and is not case-sensitive",
      ),
    etcd_program: filled
      .optional()
      .meta({ description: 'path to the [etcd](install.md#etcd) binary', fallback: 'found automatically' }),
    store_quota_bytes: bare(
      z
        .int({ error: 'must be a whole number of bytes' })
        .min(smallestQuota, { error: `must be at least ${smallestQuota}` })
        .max(largestQuota, { error: `must be at most ${largestQuota}` }),
    )
      .default(largestQuota)
      .describe("[maximum size](storage.md#space) of a node's database, from 16 MiB to 8 GiB"),
    await_restore: flag.optional().meta({
      description:
        'never serve an empty database. A cluster node waits for a [restore](backup.md#restore) or import, and a single server refuses to start',
      fallback: '`false`',
    }),
    files: filesSchema.prefault({}).describe('[upload limits and S3 storage](file-storage.md)'),
    backup: backupSchema.optional().meta({
      description: '[scheduled backups](scheduled-backups.md), or `false` for none',
      fallback: '[daily snapshots](daily-snapshots.md)',
    }),
    search: flag
      .default(true)
      .describe('turn on search on this server and maintain a [search index](storage.md#search-index)'),
    retention: retention
      .default({})
      .meta({ description: '[how long messages are kept](storage.md#retention)', fallback: 'forever' }),
    packing: packingSchema
      .optional()
      .meta({ description: '[compression of old messages](storage.md#packing)', fallback: 'on' }),
    limits: limitsSchema
      .default(defaultLimits)
      .describe('[rate and connection limits](configuration.md#limits)'),
    sign_in: signInSchema
      .optional()
      .meta({ description: '[OpenID Connect](sign-in.md) and [LDAP](ldap.md)', fallback: 'local accounts' }),
    push: pushSchema
      .prefault({})
      .meta({ description: '[push notifications](notifications.md#push-notifications)', fallback: 'on' }),
    mail: mailSchema.optional().meta({
      description: 'the [mail server](notifications.md#in-the-configuration-file)',
      fallback: 'the one set in the browser',
    }),
    paging: pagingSchema.optional().meta({
      description: '[ntfy, Pushover, SMS and calls](paging.md) for urgent messages',
      fallback: 'the ones set in the browser',
    }),
    ...alertKeys,
    ...metricsKeys,
    calls: callsSchema.optional().meta({ description: '[voice and video calls](calls.md)', fallback: 'on' }),
    link_previews: previewsSchema
      .optional()
      .meta({ description: '[link previews](configuration.md#link-previews)', fallback: 'off' }),
    outgoing_proxy: proxySchema
      .optional()
      .describe('[a proxy for requests to outside services](configuration.md#outgoing-proxy)'),
    bots: botsSchema
      .optional()
      .meta({ description: '[outgoing requests from bots](configuration.md#bots)', fallback: 'on' }),
  },
  'must be a JSON object',
);

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads the configuration file and the environment, and makes this process use its proxy. `path`: undefined for the
 * defaults. `nodeId`: this node's id among the configured peers. `ignored`: top-level keys to leave out. Throws ConfigError.
 */
export function readConfig(
  path: string | undefined,
  env: Environment,
  nodeId?: string,
  ignored: readonly string[] = [],
): Config {
  const config = parseConfig(ConfigFile.read(path).without(ignored), env, nodeId);
  useProxy(config.outgoingProxy);
  return config;
}

/** Like `readConfig`, for a file that need not be written yet. */
export function parseConfig(source: ConfigFile, env: Environment, nodeId?: string): Config {
  const written = parseFile(source);
  const file = withRecoveredNode(written, nodeId);
  const chatPort = readPort('CHAT_PORT', env);
  const webPort = readPort('WEB_PORT', env);
  const raftPort = readPort('RAFT_PORT', env);
  const hasWebPort = valueAt(source.content, ['web_port']) !== undefined;
  const config = {
    url: file.url,
    refuseWhenCutOff: file.refuse_when_cut_off,
    dns: readDns(source, file),
    host: file.host,
    port: chatPort ?? file.port,
    webPort: webPort ?? (hasWebPort ? file.web_port : defaultWebPort(written, nodeId, chatPort)),
    peerPort: file.peer_port ?? (file.node && defaultPeerPort),
    serverData: resolve(file.server_data),
    serverAddresses: file.server_addresses,
    webAddresses: file.web_addresses,
    acme: readAcme(source, file, env),
    tls: file.tls && readTls(source, 'tls', file.tls, file.distributed_mode === true && !file.node),
    raftTls: file.node
      ? pkiFiles(resolve(file.server_data, file.node.id))
      : file.raft_tls && readTls(source, 'raft_tls', file.raft_tls, true),
    insecure: file.insecure,
    retention: readRetention(file.retention),
    limits: file.limits,
    files: readFiles(source, file.files, env),
    backup: file.backup && readBackup(source, file.backup, file, env),
    ...(isBackupOff(valueAt(source.content, ['backup'])) && { backupOff: true as const }),
    packing: file.packing && readPacking(file.packing),
    search: file.search,
    awaitRestore: file.await_restore,
    push: readPush(file.push, file),
    bots: file.bots && { outgoing: file.bots.outgoing, allowed: file.bots.allowed_addresses },
    calls: file.calls && readCalls(source, file.calls, env),
    linkPreviews: file.link_previews?.enabled ? { allowed: file.link_previews.allowed_addresses } : undefined,
    outgoingProxy: file.outgoing_proxy && readProxy(source, file.outgoing_proxy, env),
    mail: file.mail && readMail(source, file.mail, env),
    paging: file.paging && readPaging(source, file.paging, file.insecure, env),
    ...readAlerts(source, file, env),
    metricsToken: readMetricsToken(source, file, env),
    signIn: file.sign_in && readSignIn(source, file.sign_in, env),
    trustedProxies: file.trusted_proxies,
    cluster: file.node
      ? readManagedNode(source, file, file.node, nodeId, env)
      : readCluster(source, file, nodeId, raftPort, env),
  };
  if (config.port !== 0 && config.port === config.webPort) {
    throw source.error(['web_port'], `is the same as "port" (${config.port}). Choose a different port.`);
  }
  if (file.node && (config.peerPort === 0 || config.peerPort === config.port))
    throw source.error(['peer_port'], 'must be a fixed port that differs from "port"');
  return config;
}

/** Where the nodes of a cluster have their data, each in a subfolder. `ids`: empty for a single server. */
export function nodeFolders(
  path: string | undefined,
  ignored: readonly string[] = [],
): {
  readonly folder: string;
  readonly ids: readonly string[];
} {
  const { server_data, distributed_mode, peers = {} } = parseFile(ConfigFile.read(path).without(ignored));
  return { folder: resolve(server_data), ids: distributed_mode === true ? Object.keys(peers) : [] };
}

function readTls(
  source: ConfigFile,
  name: 'tls' | 'raft_tls',
  { cert, key, ca }: NonNullable<z.infer<typeof fileSchema>['tls']>,
  distributed: boolean,
): TlsConfig {
  if (distributed && ca === undefined) {
    throw source.error(
      [name, 'ca'],
      'is missing. The nodes in a cluster need it to authenticate each other.',
    );
  }
  return { cert: resolve(cert), key: resolve(key), ca: ca === undefined ? undefined : resolve(ca) };
}

/** The Raft port uses the files of `tls` unless it has its own. */
export function peerTlsOf({
  tls,
  raftTls,
  cluster,
}: Pick<Config, 'tls' | 'raftTls'> & Partial<Pick<Config, 'cluster'>>): PeerTls | undefined {
  const files = raftTls ?? tls;
  if (files?.ca === undefined) return undefined;
  const paths = { certFile: files.cert, keyFile: files.key, caFile: files.ca };
  return { ...paths, fromPlainText: raftTls !== undefined && !cluster?.managed };
}

function readManagedNode(
  source: ConfigFile,
  file: z.infer<typeof fileSchema>,
  { id, address }: z.infer<typeof node>,
  nodeId: string | undefined,
  env: Environment,
): ClusterConfig {
  for (const key of ['peers', 'raft_tls'] as const)
    if (file[key])
      throw source.error(
        [key],
        'cannot be used with "node", because the node gets its peers from the cluster. Remove one of the two.',
      );
  if (file.distributed_mode === false)
    throw source.error(['distributed_mode'], 'cannot be false if "node" is set');
  if (nodeId !== undefined && nodeId !== id)
    throw new ConfigError(`--node-id: this configuration is for ${id}, not ${nodeId}`);
  const own = { nodeId: id, peers: { [id]: address } };
  return {
    ...own,
    managed: true,
    joinSettings: JSON.stringify(pickJoinSettings(source.content)),
    sites: readSites(source, file.site, env, own),
    raftHost: file.raft_host,
    etcdProgram: file.etcd_program,
    quotaBytes: file.store_quota_bytes,
  };
}

function readCluster(
  source: ConfigFile,
  file: z.infer<typeof fileSchema>,
  nodeId: string | undefined,
  raftPort: number | undefined,
  env: Environment,
): ClusterConfig | undefined {
  if (file.distributed_mode !== true) {
    // A single server keeps acknowledged data on one disk only, so a forgotten key must not start one.
    if (file.peers && file.distributed_mode === undefined) {
      throw source.error(
        ['distributed_mode'],
        'is missing. Set it to true to run a cluster of the listed peers, or false to run a single server.',
      );
    }
    if (nodeId === undefined) return undefined;
    throw source.error(['distributed_mode'], `must be true to use --node-id ${nodeId}`);
  }
  const { peers } = file;
  if (!peers || Object.keys(peers).length === 0) {
    throw source.error(['peers'], 'is missing. It must specify a Raft address for each node.');
  }
  const known = Object.keys(peers).join(', ');
  if (nodeId === undefined)
    throw new ConfigError(
      `This configuration is for a cluster. Add --node-id with one of these IDs: ${known}`,
    );
  const own = peers[nodeId];
  if (own === undefined) throw new ConfigError(`--node-id: ${nodeId} is not one of the peers (${known})`);
  if (raftPort === 0)
    throw new ConfigError('the environment variable RAFT_PORT must be a whole number from 1 to 65535');
  const address = raftPort === undefined ? own : own.replace(/\d+$/, String(raftPort));
  const all = { ...peers, [nodeId]: address };
  const owners = new Map<string, string>();
  for (const [id, at] of Object.entries(all)) {
    const other = owners.get(at);
    if (other !== undefined) throw source.error(['peers'], `gives ${other} and ${id} the same address ${at}`);
    owners.set(at, id);
  }
  return {
    nodeId,
    peers: all,
    sites: readSites(source, file.site, env, { nodeId, peers }),
    raftHost: file.raft_host,
    etcdProgram: file.etcd_program,
    quotaBytes: file.store_quota_bytes,
  };
}

function readRetention({ max_age_days: days, max_messages }: z.infer<typeof retention>): RetentionLimits {
  return {
    ...(days !== undefined && { maxAge: days * 24 * 3_600_000 }),
    ...(max_messages !== undefined && { maxMessages: max_messages }),
  };
}

function isPort(text: string): boolean {
  return Number(text) >= 1 && Number(text) <= 65_535;
}

function parseFile(source: ConfigFile): z.infer<typeof fileSchema> {
  // Compiling a parser takes longer than parsing one file.
  const parsed = fileSchema.safeParse(source.content, { jitless: true });
  if (parsed.success) return parsed.data;
  const { path, message } = firstProblem(parsed.error.issues, []);
  const missing = valueAt(source.content, path) === undefined && message.startsWith('must ');
  throw source.error(path, missing ? `is missing. It ${withPeriod(message)}` : message);
}

function valueAt(content: unknown, path: KeyPath): unknown {
  let value = content;
  for (const key of path) value = (value as Readonly<Record<string, unknown>> | undefined)?.[key];
  return value;
}

function firstProblem(
  issues: readonly z.core.$ZodIssue[],
  above: KeyPath,
): { readonly path: KeyPath; readonly message: string } {
  // A misspelt key also makes the right one seem missing, so the misspelt one is reported first.
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0];
  const path = [...above, ...((issue?.path ?? []) as (string | number)[])];
  if (issue?.code === 'unrecognized_keys') path.push(...issue.keys.slice(0, 1));
  // If a value matches none of several forms, the message describes the first one.
  const [meant] = issue?.code === 'invalid_union' ? issue.errors : [];
  return meant ? firstProblem(meant, path) : { path, message: issue?.message ?? '' };
}

function readPort(name: string, env: Environment): number | undefined {
  const text = env[name];
  if (text === undefined || text === '') return undefined;
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535) {
    throw new ConfigError(`the environment variable ${name} must be a whole number from 0 to 65535`);
  }
  return Number(text);
}
