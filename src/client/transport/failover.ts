import { backOffDelay } from '../../platform/retry/back-off.js';
import { requestHeaders } from '../../wire/generation.js';
import { createClient, type CallOptions, type Client, type Transport } from '@connectrpc/connect';
import { AccountService } from '../../api/holdfast/v1/account_pb.js';
import { ClusterService } from '../../api/holdfast/v1/cluster_pb.js';
import { ConversationService } from '../../api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import { PeopleService } from '../../api/holdfast/v1/people_pb.js';
import { SessionService } from '../../api/holdfast/v1/session_pb.js';
import { askedDelay, backOff } from '../async/back-off.js';
import type { Clock } from '../async/clock.js';
import type { Random } from '../async/random.js';
import { withTimeout } from '../async/timeout.js';
import { ClientError, hasReason } from '../client-error.js';
import { EncryptionGate } from './encryption-gate.js';
import { refuseNumberedWrites } from './refuse-numbered-writes.js';
import { RewindTracker } from './rewind-tracker.js';
import { ServerDiscovery, type AddressKind } from './server-discovery.js';
import type { ServerList } from './server-list.js';
import { Watchdog } from './watchdog.js';

export type FailoverDependencies = {
  readonly servers: ServerList;
  readonly createTransport: (server: string) => Transport;
  /** The kind of addresses that `createTransport` takes. */
  readonly addresses: AddressKind;
  /** See `ChatClientOptions`. */
  readonly preferNear?: boolean | readonly string[] | undefined;
  readonly rewinds?: RewindTracker;
  readonly clock: Clock;
  readonly random: Random;
};

export type Services = {
  /** The server's address, as `createTransport` takes it. */
  readonly address: string;
  readonly accounts: Client<typeof AccountService>;
  readonly sessions: Client<typeof SessionService>;
  readonly conversations: Client<typeof ConversationService>;
  readonly messages: Client<typeof MessageService>;
  readonly people: Client<typeof PeopleService>;
  readonly cluster: Client<typeof ClusterService>;
  /** For services that only some programs use. */
  readonly transport: Transport;
};

/** A call on one server; the options carry the token and a signal. */
export type ServerRequest<T> = (services: Services, options: CallOptions) => Promise<T>;

export type RequestRules = {
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds after which no further attempt begins, unless on a server that was not tried yet. */
  readonly patience?: number | undefined;
  /** Milliseconds that one attempt may take. Before a long one, the server has to show that it is alive. */
  readonly deadline?: number | undefined;
  /** Chooses errors that are thrown at once, although a repeat may succeed. */
  readonly givesUp?: ((error: ClientError) => boolean) | undefined;
};

/** Methods of `ChatClient` take these as their last argument. */
export type RequestOptions = Pick<RequestRules, 'signal' | 'patience' | 'givesUp'>;

/** The part of `ChatClient` on which the clients of single services are built. */
export interface ExtensibleClient {
  extend<T>(create: (failover: Failover) => T): T;
}

const defaultPatience = 15_000;
/** For calls that can easily be repeated on another server. It grows with each round, which helps if all servers are slow. */
const quickDeadline = 3_000;
/** For calls that must not run twice. */
const slowDeadline = 30_000;
const probeDeadline = 2_000;
/** Milliseconds after an answer during which a server counts as alive. */
const alive = 5_000;
const pauses = { first: 100, longest: 2_000 };
/** Reasons of errors without an answer. */
const silent = new Set(['UNREACHABLE', 'CONNECTION_LOST']);

/** Makes calls on any server that answers. Methods throw ClientError, or the signal's reason if it aborts. */
export class Failover {
  /** Keeps the list of servers up to date. */
  readonly discovery = new ServerDiscovery(this);
  readonly watchdog = new Watchdog(this);
  readonly rewinds: RewindTracker;
  readonly encryption: EncryptionGate;
  private readonly services = new Map<string, Services>();
  /** Number of attempts in flight. */
  private running = 0;
  private onIdle: (() => void) | undefined;

  constructor(
    readonly parts: FailoverDependencies,
    private readonly options: {
      readonly token?: string | undefined;
      /** Called when a server rejects the token. */
      readonly onSessionOver?: ((error: ClientError) => void) | undefined;
      /** Asks the user for a proof (`SecurityClient.prove`), for calls that need a new one. They then run again if it returns true. */
      readonly onProofNeeded?: (() => Promise<boolean>) | undefined;
      /** Default: 15,000. */
      readonly patience?: number | undefined;
      /** Of the message numbers in all requests. Default: the one in which each request begins. */
      readonly generation?: number | undefined;
      readonly encryption?: EncryptionGate;
    } = {},
  ) {
    this.rewinds = parts.rewinds ?? new RewindTracker(undefined, false);
    this.encryption = options.encryption ?? new EncryptionGate(parts.clock);
  }

  /** See `ChatClient.pinGeneration`. */
  pinGeneration(): Failover {
    const { parts, options, rewinds, encryption } = this;
    // A transport of its own would be a connection that nothing closes.
    const shared = { ...parts, createTransport: (server: string) => this.on(server).transport };
    return new Failover(shared, { ...options, generation: rewinds.knownGeneration, encryption });
  }

  /** Whether the message numbers of this client's requests come from before a rewind. */
  get isRewound(): boolean {
    return (this.options.generation ?? this.rewinds.generation) !== this.rewinds.generation;
  }

  /** Makes an idempotent call. */
  async repeat<T>(request: ServerRequest<T>, rules: RequestRules = {}): Promise<T> {
    const call = this.guarded(request);
    const { deadline = quickDeadline, signal } = rules;
    const { servers } = this.parts;
    return this.proven(async () =>
      this.attempts(
        rules,
        async (server, round) => {
          // With a single server, an early check has no use.
          if (deadline > quickDeadline && servers.all.length > 1) await this.probe(server, signal);
          const timeout = backOffDelay(round, { first: deadline, longest: 4 * deadline });
          return this.watchedAttempt(server, timeout, signal, call);
        },
        (error) => error.worthRepeating,
      ),
    );
  }

  /** Makes any other call. It is repeated only if nothing was done. */
  async once<T>(request: ServerRequest<T>, rules: RequestRules = {}): Promise<T> {
    const call = this.guarded(request);
    const { deadline = slowDeadline, signal } = rules;
    let begun = false;
    return this.proven(async () =>
      this.attempts(
        rules,
        async (server) => {
          begun = false;
          await this.probe(server, signal);
          begun = true;
          return this.attempt(server, deadline, signal, call);
        },
        (error) => (begun ? error.nothingDone : error.worthRepeating),
      ),
    );
  }

  /** The typed clients of one server. */
  on(server: string): Services {
    const known = this.services.get(server);
    if (known) return known;
    const services = servicesOf(server, this.parts.createTransport(server));
    this.services.set(server, services);
    return services;
  }

  /** Runs the action once no request is in flight. It replaces an action that still waits. */
  whenIdle(action: () => void): void {
    this.onIdle = this.running > 0 ? action : undefined;
    if (this.running === 0) action();
  }

  /** Headers for a call. */
  get headers(): Record<string, string> {
    return requestHeaders(this.rewinds.generation, this.options.token);
  }

  /** Interprets an error, and records what it says about the server and the token. */
  judged(server: string, cause: unknown, signal: AbortSignal | undefined): ClientError {
    if (signal?.aborted) throw signal.reason;
    const error = ClientError.from(cause);
    this.rewinds.learn(error.rewind);
    if (error.serverFailed) this.parts.servers.failed(server);
    else this.parts.servers.answered(server);
    if (error.sessionOver && this.options.token !== undefined) this.options.onSessionOver?.(error);
    return error;
  }

  /** Keeps a request from carrying message numbers across a rewind, and discards responses from before one. */
  private guarded<T>(request: ServerRequest<T>): ServerRequest<T> {
    const { rewinds } = this;
    const origin = this.options.generation ?? rewinds.knownGeneration;
    return async (services, options) => {
      const { generation } = rewinds;
      const { address, transport } = services;
      const usable =
        (origin ?? generation) === generation
          ? services
          : servicesOf(address, refuseNumberedWrites(transport));
      const response = await request(usable, options).finally(() => {
        if (rewinds.generation !== generation) throw ClientError.ofConnection('HISTORY_REWOUND');
      });
      rewinds.isKnown = true;
      return response;
    };
  }

  /** Makes a call, again if it needed a new proof and the user has given one. Nothing was done before. */
  private async proven<T>(call: () => Promise<T>): Promise<T> {
    try {
      return await call();
    } catch (error) {
      const isAsked = hasReason(error, 'PROOF_NEEDED');
      if (!isAsked || !(await this.options.onProofNeeded?.())) throw error;
      return call();
    }
  }

  private async attempts<T>(
    { signal, givesUp, patience = this.options.patience ?? defaultPatience }: RequestRules,
    attempt: (server: string, round: number) => Promise<T>,
    mayRepeat: (error: ClientError) => boolean,
  ): Promise<T> {
    const { servers, clock, random } = this.parts;
    const end = clock.now() + patience;
    /** Refusals, by server: they say more than that other servers cannot be reached. */
    const refusals = new Map<string, ClientError>();
    for (let round = 0, left = servers.all.length; ;) {
      const server = servers.pick();
      const began = clock.now();
      const { generation } = this.rewinds;
      try {
        const result = await this.counted(attempt(server, round));
        servers.answered(server);
        return result;
      } catch (cause) {
        // A server that answers other calls is alive but slow. The others are probably no faster, and to leave it ends the
        // event stream as well. So it gets one longer attempt.
        const isSlow =
          isLate(cause) &&
          round === 0 &&
          !signal?.aborted &&
          servers.hasAnswered(server, clock.now() - began - 1);
        const error = isSlow ? cause : this.judged(server, cause, signal);
        if (!mayRepeat(error) || givesUp?.(error)) throw error;
        if (this.rewinds.generation !== generation) continue;
        if (isSlow) {
          if (clock.now() > end) throw error;
          round += 1;
          continue;
        }
        refusals.delete(server);
        if (!silent.has(error.reason)) refusals.set(server, error);
        left -= 1;
        if (error.serverFailed && servers.hope && left > 0) continue;
        const pause =
          error.retryDelay === undefined
            ? backOff(round, pauses, random)
            : askedDelay(error.retryDelay, random);
        if (clock.now() + pause > end) throw [...refusals.values()].at(-1) ?? error;
        await clock.wait(pause, signal);
        signal?.throwIfAborted();
        round += 1;
        left = servers.all.length;
      }
    }
  }

  private async counted<T>(attempt: Promise<T>): Promise<T> {
    this.running += 1;
    try {
      return await attempt;
    } finally {
      this.running -= 1;
      if (this.onIdle) this.whenIdle(this.onIdle);
    }
  }

  private async attempt<T>(
    server: string,
    limit: number,
    outer: AbortSignal | undefined,
    call: ServerRequest<T>,
  ): Promise<T> {
    return withTimeout(this.parts.clock, limit, outer, (signal) =>
      call(this.on(server), { headers: this.headers, signal }),
    );
  }

  /** Ends early if the server turns out to be silent, so only for calls that can be repeated. */
  private async watchedAttempt<T>(
    server: string,
    limit: number,
    outer: AbortSignal | undefined,
    call: ServerRequest<T>,
  ): Promise<T> {
    const { clock, servers } = this.parts;
    if (servers.all.length === 1 && limit <= quickDeadline) return this.attempt(server, limit, outer, call);
    return withTimeout(clock, limit, outer, (inner) =>
      this.watchdog.during(server, inner, (signal) =>
        call(this.on(server), { headers: this.headers, signal }),
      ),
    );
  }

  /**
   * Makes a quick call first, unless the server has answered lately: a long call would notice a hanging server late.
   * Throws if the server does not answer or cannot serve.
   */
  private async probe(server: string, signal: AbortSignal | undefined): Promise<void> {
    if (this.parts.servers.hasAnswered(server, alive)) return;
    try {
      await this.watchedAttempt(server, probeDeadline, signal, ({ sessions }, options) =>
        sessions.listSessions({}, options),
      );
    } catch (cause) {
      if (signal?.aborted || ClientError.from(cause).serverFailed) throw cause;
      // Any other error shows that the server answers.
    }
  }
}

/** The time was up. If a connection breaks, the error has a cause. */
function isLate(error: unknown): error is ClientError {
  return error instanceof ClientError && !error.cause;
}

function servicesOf(server: string, transport: Transport): Services {
  return {
    address: server,
    accounts: createClient(AccountService, transport),
    sessions: createClient(SessionService, transport),
    conversations: createClient(ConversationService, transport),
    messages: createClient(MessageService, transport),
    people: createClient(PeopleService, transport),
    cluster: createClient(ClusterService, transport),
    transport,
  };
}
