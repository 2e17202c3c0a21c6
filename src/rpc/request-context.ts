import type { CoreChat } from '../chat/chat.js';
import type { Caller } from '../chat/context/types.js';
import { ChatError } from '../chat/errors/chat-error.js';
import type { JobObserver } from '../platform/jobs/job.js';
import type { ScopeRunner } from '../storage/kv/read-barrier.js';
import { encodeRewind } from '../wire/generation.js';
import type { BackupSchedule } from '../model/types.js';
import type { RequestSource } from './local-access.js';
import type { Admission } from './limits/admission.js';
import { networkOf } from './limits/client-address.js';
import { RequestDeadline } from './limits/request-deadline.js';
import type { RequestLimits } from './limits/request-limits.js';
import type { RequestSize } from './limits/parsed-requests.js';
import type { NodeView } from './node-view.js';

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

/** What every request needs of the chat: the core, and the limits that authentication applies to bots. */
export type ServedChat = CoreChat & {
  readonly botGuard: {
    /** Throws BOT_TOO_FAST. */
    count(bot: Caller): void;
    /** Throws if the bot's message would continue a loop of bots. */
    requireNoLoop(bot: Caller, groupId: string, clientMessageId: string): Promise<void>;
  };
  readonly botCreators: {
    /** Adds `guest` or `postsOnly` if the token's creator is a guest or is gone. */
    limit(bot: Caller): Promise<Caller>;
    /** Like `limit`, but throws BOT_CREATOR_GONE in place of `postsOnly`. */
    require(bot: Caller): Promise<Caller>;
  };
  readonly botReads: {
    /** Tells the loop guard that the bot has read a group; by default, all of its groups. */
    note(bot: Caller, groupId?: string): Promise<void>;
    /** The same for a subscription. Returns a function to call when it ends. */
    follow(bot: Caller): () => void;
  };
};

/** What the server provides for every call. `Services`: those of features that its user needs. */
export interface ServerContext<Services = object> {
  /** Throws STORE_UNAVAILABLE until the store has been reached. */
  readonly chat: ServedChat & Services;
  readonly cluster: NodeView;
  readonly addresses: Addresses;
  /** Undefined: no call is refused for overload. */
  readonly admission?: Admission | undefined;
  /** Time limit of a call in milliseconds; undefined for none. */
  readonly requestTimeout?: number | undefined;
  readonly limits: RequestLimits;
  readonly jobObserver?: JobObserver;
  readonly scheduledBackups?: { readonly schedule: BackupSchedule | undefined } | undefined;
  /** Returns false for an invalid level. */
  readonly setLogLevel?: (level: string) => boolean;
  /** A shell command that backs up the data, to be run on this machine. */
  readonly backupCommand?: string | undefined;
  /** The date for responses, if the machine's clock shows another one. */
  readonly correctedDate?: string | undefined;
  /** Only its own machine can reach the server. */
  readonly isPrivate?: boolean;
  /** Whether the server is private and the request comes from its machine. Undefined: no request does. */
  readonly isLocal?: (source: RequestSource) => boolean;
}

/** The authentication of a large request before it was decoded. */
export type Screening = {
  readonly caller: Caller;
  /** The session was read from the store, not from a cache. */
  readonly current: boolean;
  /** Continues with the read barrier of that check. */
  readonly inScope: ScopeRunner;
};

/** A call in any protocol. `Server`: what a route above the features needs of the server, besides `ServerContext`. */
export class RequestContext<Services = object, Server = object> {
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
  /** The result of the server's `isLocal`, which only few calls need. */
  isLocal: () => boolean = () => false;

  constructor(
    readonly server: Server & ServerContext<Services>,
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
    this.time = new RequestDeadline(server.requestTimeout);
  }

  /** The address of the caller, or of the last untrusted proxy. */
  get address(): string {
    return this.findAddress();
  }

  /** Stands for the sender of a request that has no token. */
  get network(): string {
    return networkOf(this.address);
  }

  /** Runs `work`, which parses the request and handles it, once it is the sender's turn for memory. Throws SERVER_OVERLOADED. */
  whileParsed<T>(sender: string, size: RequestSize, work: () => Promise<T>): Promise<T> {
    return this.limits.parsed.run(sender, size, work, this.time);
  }

  get admission(): Admission | undefined {
    return this.server.admission;
  }

  get limits(): RequestLimits {
    return this.server.limits;
  }

  /** Also throws HISTORY_REWOUND or SERVER_SUPERSEDED, so that no request reaches another history than it was made for. */
  get chat(): ServedChat & Services {
    const { chat } = this.server;
    if (this.generation === undefined) return chat;
    const rewind = chat.rewind();
    if (this.generation > (rewind?.generation ?? 0)) throw new ChatError('SERVER_SUPERSEDED');
    if (rewind && this.generation < rewind.generation)
      throw new ChatError('HISTORY_REWOUND', { metadata: encodeRewind(rewind) });
    return chat;
  }

  get cluster(): NodeView {
    return this.server.cluster;
  }

  get addresses(): Addresses {
    return this.server.addresses;
  }
}
