import { KeyedSemaphore } from '../../chat/concurrency/keyed-semaphore.js';
import { RateLimit, type Rate } from '../../chat/concurrency/rate-limit.js';
import { yieldToEventLoop } from '../../chat/concurrency/yield-to-event-loop.js';
import type { Caller, Time } from '../../chat/context/types.js';
import { ChatError, isRefusal, type Reason } from '../../chat/errors/chat-error.js';
import { networkOf, sourceNetwork } from './client-address.js';
import { ParsedRequests } from './parsed-requests.js';
import { ReceiveWindows } from './receive-windows.js';
import { RequestMemory } from './request-memory.js';

/** Milliseconds after which a refused subscription may be tried again. */
const streamsRetry = 10_000;
/**
 * The maximum of lists that one account requests at a time, and the milliseconds after which a refused one may be tried
 * again.
 */
const maxLists = 8;
const listRetry = 1_000;
/** Pages of messages that are read for one account at a time. Each can have 3 MiB of text. */
const maxPages = 16;
const pageWait = { most: 30_000, error: new ChatError('CALLS_TOO_MANY', { retryDelay: listRetry }) };

/** Refusals of logins that count as failed ones. */
const wrongLogins: ReadonlySet<Reason> = new Set(['CREDENTIALS_WRONG', 'CODE_WRONG', 'PASSKEY_REFUSED']);
const begunSignIns = {
  address: { burst: 2_000, perMinute: 120 },
  /** Of each of the node's two budgets. A row stays for up to 20 minutes, so both together store at most 44,000. */
  node: { burst: 10_000, perMinute: 600 },
  networkInFlood: { burst: 50, perMinute: 10 },
} satisfies Record<string, Rate>;
const botAccesses: Rate = { burst: 200, perMinute: 1 };

/** The configured limits. `false` switches a limit off, which is undefined here. */
export type LimitsConfig = {
  /** Accounts created from one address. */
  readonly accountCreations: Rate | undefined;
  /** Wrong names or passwords from one address. */
  readonly failedLogins: Rate | undefined;
  /** Calls of one session. */
  readonly calls: Rate | undefined;
  /** Messages sent by one session. */
  readonly sends: Rate | undefined;
  /** Bytes of text sent by one account. */
  readonly sentBytes: Rate | undefined;
  /** People whom one account lets into groups, itself among them. */
  readonly groupAdditions: Rate | undefined;
  /** Open subscriptions, of one session and in total. */
  readonly sessionStreams: number | undefined;
  readonly streams: number | undefined;
  /** Connections on both ports, from one address and in total. */
  readonly addressConnections: number | undefined;
  readonly connections: number | undefined;
  /** Milliseconds that most calls may take before the node counts as overloaded. */
  readonly overloadDelay: number | undefined;
  /** Milliseconds after which a subscriber that does not read is disconnected. */
  readonly slowReader: number;
};

/** Enforces the configured limits. Methods throw a ChatError with status RESOURCE_EXHAUSTED and a delay. */
export class RequestLimits {
  private readonly calls: RateLimit | undefined;
  private readonly sends: RateLimit | undefined;
  private readonly sentBytes: RateLimit | undefined;
  private readonly additions: RateLimit | undefined;
  private readonly creations: RateLimit | undefined;
  private readonly logins: RateLimit | undefined;
  private readonly signIns: RateLimit | undefined;
  private readonly allSignIns: RateLimit | undefined;
  private readonly floodSignIns: RateLimit | undefined;
  private readonly botAccesses: RateLimit | undefined;
  private readonly lists = new Open();
  private readonly streams = new Open();
  private readonly connections = new Open();
  private readonly pages = new KeyedSemaphore(maxPages);
  readonly windows: ReceiveWindows;

  constructor(
    private readonly config: LimitsConfig,
    now: () => Time,
    /** The buffers of all requests and responses. */
    readonly memory = new RequestMemory(),
    readonly parsed = new ParsedRequests(),
  ) {
    this.windows = new ReceiveWindows(memory);
    const limit = (rate: Rate | undefined) => rate && new RateLimit(rate, now);
    this.calls = limit(config.calls);
    this.sends = limit(config.sends);
    this.sentBytes = limit(config.sentBytes);
    this.additions = limit(config.groupAdditions);
    this.creations = limit(config.accountCreations);
    this.logins = limit(config.failedLogins);
    this.signIns = limit(config.failedLogins && begunSignIns.address);
    this.allSignIns = limit(config.failedLogins && begunSignIns.node);
    this.floodSignIns = limit(config.failedLogins && begunSignIns.networkInFlood);
    this.botAccesses = limit(config.calls && botAccesses);
  }

  /** Milliseconds after which a subscriber that does not read is disconnected. */
  get slowReader(): number {
    return this.config.slowReader;
  }

  /** Numbers for the whole server. */
  get open(): { readonly subscriptions: number; readonly connections: number } {
    return { subscriptions: this.streams.total, connections: this.connections.total };
  }

  /** Throws CALLS_TOO_MANY. */
  call(sessionId: string): void {
    take(this.calls, sessionId, 'CALLS_TOO_MANY');
  }

  /** `bytes`: length of the text. A single message may exceed the rest of the budget. Throws SENDS_TOO_MANY. */
  send({ sessionId, accountId }: Pick<Caller, 'sessionId' | 'accountId'>, bytes: number): void {
    require(this.sentBytes, accountId, 'SENDS_TOO_MANY');
    take(this.sends, sessionId, 'SENDS_TOO_MANY');
    this.sentBytes?.take(accountId, bytes);
  }

  /** Like `send`, for a sender whose messages are counted elsewhere. */
  text({ accountId }: Pick<Caller, 'accountId'>, bytes: number): void {
    require(this.sentBytes, accountId, 'SENDS_TOO_MANY');
    this.sentBytes?.take(accountId, bytes);
  }

  /**
   * `people`: number of people to add to groups. Each costs two commits, and sees the group in its list. A
   * single call may exceed the rest of the budget. Throws ADDITIONS_TOO_MANY.
   */
  addition({ accountId }: Pick<Caller, 'accountId'>, people: number): void {
    require(this.additions, accountId, 'ADDITIONS_TOO_MANY');
    this.additions?.take(accountId, people);
  }

  /** For a new token or hook, which stays in the audit log. Throws CALLS_TOO_MANY. */
  botAccess({ accountId }: Pick<Caller, 'accountId'>): void {
    take(this.botAccesses, accountId, 'CALLS_TOO_MANY');
  }

  /** Throws ACCOUNTS_TOO_MANY. */
  creation(address: string): void {
    take(this.creations, networkOf(address), 'ACCOUNTS_TOO_MANY');
  }

  /**
   * Limits how many lists an account requests at a time, because lists of names and of all conversations are expensive.
   * Throws CALLS_TOO_MANY.
   */
  async list<T>(accountId: string, act: () => Promise<T>): Promise<T> {
    if (this.lists.of(accountId) >= maxLists)
      throw new ChatError('CALLS_TOO_MANY', { retryDelay: listRetry });
    const end = this.lists.add(accountId);
    try {
      return await act();
    } finally {
      end();
    }
  }

  /** Further pages wait for their turn, because a client that catches up asks for many. Throws CALLS_TOO_MANY. */
  async page<T>(accountId: string, read: () => Promise<T>): Promise<T> {
    if (!this.calls) return read();
    const inTurn = async (): Promise<T> => {
      // LMDB never waits, so all pages would be read before the first is sent.
      if (this.pages.of(accountId)?.waiting) await yieldToEventLoop();
      return read();
    };
    return this.pages.run(accountId, inTurn, pageWait);
  }

  /** Counts only failed logins, because many people can share an address. Throws LOGINS_TOO_MANY. */
  async login<T>(address: string, act: () => Promise<T>): Promise<T> {
    const network = networkOf(address);
    require(this.logins, network, 'LOGINS_TOO_MANY');
    try {
      return await act();
    } catch (error) {
      if (isRefusal(error, ...wrongLogins)) this.logins?.take(network);
      throw error;
    }
  }

  /**
   * Limits how many sign-ins through a provider begin in a network, because each is stored for some minutes. A whole
   * organization can share an address. Once a flood from many addresses has used up the node's budget, each network gets a
   * small share of a second one, so that the flood keeps nobody else out. Throws LOGINS_TOO_MANY.
   */
  signIn(address: string): void {
    take(this.signIns, networkOf(address), 'LOGINS_TOO_MANY');
    const isFlood = Boolean(this.allSignIns?.delay('usual'));
    if (isFlood) take(this.floodSignIns, sourceNetwork(address), 'LOGINS_TOO_MANY');
    take(this.allSignIns, isFlood ? 'flood' : 'usual', 'LOGINS_TOO_MANY');
  }

  /**
   * Returns a function to call when the connection ends, or undefined if there are too many. `network`: undefined for a
   * proxy, which stands for many clients.
   */
  connection(network: string | undefined): (() => void) | undefined {
    const { addressConnections = Infinity, connections = Infinity } = this.config;
    if (this.connections.total >= connections) return undefined;
    if (network === undefined) return this.connections.add('');
    return this.connections.of(network) < addressConnections ? this.connections.add(network) : undefined;
  }

  /** Returns a function to call when the subscription ends. Throws STREAMS_TOO_MANY or SUBSCRIPTIONS_TOO_MANY. */
  subscription(sessionId: string): () => void {
    const { sessionStreams = Infinity, streams = Infinity } = this.config;
    const own = this.streams.of(sessionId) >= sessionStreams;
    if (own) throw new ChatError('STREAMS_TOO_MANY', { retryDelay: streamsRetry });
    if (this.streams.total >= streams) {
      throw new ChatError('SUBSCRIPTIONS_TOO_MANY', { retryDelay: streamsRetry });
    }
    return this.streams.add(sessionId);
  }
}

/** Counts open connections or streams by owner. */
class Open {
  private readonly counts = new Map<string, number>();
  total = 0;

  of(name: string): number {
    return this.counts.get(name) ?? 0;
  }

  /** Returns a function that removes the entry. Call it once. */
  add(name: string): () => void {
    this.counts.set(name, this.of(name) + 1);
    this.total += 1;
    return () => {
      const left = this.of(name) - 1;
      if (left > 0) this.counts.set(name, left);
      else this.counts.delete(name);
      this.total -= 1;
    };
  }
}

function take(limit: RateLimit | undefined, name: string, reason: Reason): void {
  require(limit, name, reason);
  limit?.take(name);
}

function require(limit: RateLimit | undefined, name: string, reason: Reason): void {
  const retryDelay = Math.ceil(limit?.delay(name) ?? 0);
  if (retryDelay > 0) throw new ChatError(reason, { retryDelay });
}
