import type { CallbackReceiver } from '../adapters/phones/callback-receiver.js';
import type { CoreChat } from '../chat/chat.js';
import type { Caller } from '../chat/context/types.js';
import { ChatError } from '../chat/errors/chat-error.js';
import type { BotGuard } from '../features/integrations/bots/accounts/bot-guard.js';
import type { BotReads } from '../features/integrations/bots/accounts/bot-reads.js';
import type { JobObserver } from '../platform/jobs/job.js';
import type { ScopeRunner } from '../storage/kv/read-barrier.js';
import { encodeRewind } from '../wire/generation.js';
import type { Acme } from '../node/acme/acme.js';
import type { ConfiguredSecrets } from '../config/configured-secrets.js';
import type { ZoneSource } from '../node/dns/zone.js';
import type { Admission } from './limits/admission.js';
import { RequestDeadline } from './limits/request-deadline.js';
import type { RequestLimits } from './limits/request-limits.js';
import type { BackupScheduler } from '../node/status/backup-scheduler.js';
import type { Cluster } from '../node/status/cluster.js';

/** The addresses that clients are given. */
export type Addresses = {
  /** The public URL. If there is one, it is the first of `webServers`. */
  readonly url?: string;
  readonly servers: readonly string[];
  readonly webServers: readonly string[];
  /** With `url`: the other web addresses that do not come and go with nodes. */
  readonly configuredWebServers?: readonly string[];
  /** With `dns`: matches the own name of any node, as in `https://*.chat.example.org`. */
  readonly nodeOrigins?: string;
};

/** What only a running server can add to a support bundle. */
export type Diagnostics = { readonly logLines: string[]; readonly metrics: string };

/** What every request needs of the chat: the core, and the limits that authentication applies to bots. */
export type ServedChat = CoreChat & { readonly botGuard: BotGuard; readonly botReads: BotReads };

/** What the server provides for every call. `Services`: those of features that its user needs. */
export interface ServerContext<Services = object> {
  /** Throws STORE_UNAVAILABLE until the store has been reached. */
  readonly chat: ServedChat & Services;
  readonly cluster: Cluster;
  readonly addresses: Addresses;
  /** Undefined: no call is refused for overload. */
  readonly admission?: Admission | undefined;
  /** Time limit of a call in milliseconds; undefined for none. */
  readonly requestTimeout?: number | undefined;
  readonly limits: RequestLimits;
  readonly jobObserver?: JobObserver;
  /** Undefined without `acme` in the configuration. */
  readonly acme?: Acme | undefined;
  /** Undefined without `dns` in the configuration. */
  readonly zone?: ZoneSource | undefined;
  /** Undefined without `paging` in the configuration. */
  readonly pagingReceiver?: CallbackReceiver | undefined;
  readonly scheduledBackups?: BackupScheduler | undefined;
  /** Returns false for an invalid level. */
  readonly setLogLevel?: (level: string) => boolean;
  readonly diagnostics?: () => Promise<Diagnostics>;
  /** A shell command that backs up the data, to be run on this machine. */
  readonly backupCommand?: string | undefined;
  readonly configuredSecrets?: ConfiguredSecrets | undefined;
  /** The date for responses, if the machine's clock shows another one. */
  readonly correctedDate?: string | undefined;
}

/** The authentication of a large request before it was decoded. */
export type Screening = {
  readonly caller: Caller;
  /** The session was read from the store, not from a cache. */
  readonly current: boolean;
  /** Continues with the read barrier of that check. */
  readonly inScope: ScopeRunner;
};

/** A call in any protocol. */
export class RequestContext<Services = object> implements ServerContext<Services> {
  readonly time: RequestDeadline;
  /** Until `authenticate` has used it. */
  screening: Screening | undefined;
  /** Another node has sent the call, and has named a recipient that is not this node. */
  misdirected = false;
  /** The newest generation that the caller has seen. Undefined: it accepts any. */
  generation: number | undefined;
  /** The node id that the caller claims. */
  sender: string | undefined;
  /** Proves that the caller is the running node `sender`. */
  processToken: string | undefined;
  /** On the peer port of a managed node: the fingerprint of the caller's key, if the cluster's authority has signed it. */
  peerKey: string | undefined;

  constructor(
    private readonly base: ServerContext<Services>,
    /** The header `authorization`. */
    readonly authorization: string | undefined,
    /** Aborts when the caller has gone. Undefined for gRPC and exchanges, where the stream to the caller ends instead. */
    readonly signal: AbortSignal | undefined,
    private readonly findAddress: () => string,
    /**
     * Login name of an operator who calls through the socket in the data folder; undefined: the caller needs
     * a token.
     */
    readonly operator?: string,
    /** The header `user-agent`. */
    readonly userAgent = '',
  ) {
    this.time = new RequestDeadline(base.requestTimeout);
  }

  /** The address of the caller, or of the last untrusted proxy. */
  get address(): string {
    return this.findAddress();
  }

  setLogLevel(level: string): boolean {
    return this.base.setLogLevel?.(level) ?? false;
  }

  async diagnostics(): Promise<Diagnostics> {
    return this.base.diagnostics?.() ?? { logLines: [], metrics: '' };
  }

  get backupCommand(): string | undefined {
    return this.base.backupCommand;
  }

  get configuredSecrets(): ConfiguredSecrets | undefined {
    return this.base.configuredSecrets;
  }

  get scheduledBackups(): BackupScheduler | undefined {
    return this.base.scheduledBackups;
  }

  get acme(): Acme | undefined {
    return this.base.acme;
  }

  get admission(): Admission | undefined {
    return this.base.admission;
  }

  get limits(): RequestLimits {
    return this.base.limits;
  }

  /** Also throws HISTORY_REWOUND or SERVER_SUPERSEDED, so that no request reaches another history than it was made for. */
  get chat(): ServedChat & Services {
    const { chat } = this.base;
    if (this.generation === undefined) return chat;
    const rewind = chat.rewind();
    if (this.generation > (rewind?.generation ?? 0)) throw new ChatError('SERVER_SUPERSEDED');
    if (rewind && this.generation < rewind.generation)
      throw new ChatError('HISTORY_REWOUND', { metadata: encodeRewind(rewind) });
    return chat;
  }

  get cluster(): Cluster {
    return this.base.cluster;
  }

  get addresses(): Addresses {
    return this.base.addresses;
  }
}
