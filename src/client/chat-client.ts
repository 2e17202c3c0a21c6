import type { Transport } from '@connectrpc/connect';
import { AccountService } from '../api/holdfast/v1/account_pb.js';
import { ClusterService } from '../api/holdfast/v1/cluster_pb.js';
import { ConversationService } from '../api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../api/holdfast/v1/message_pb.js';
import { SessionService, type LoginResponse, type LoginStep } from '../api/holdfast/v1/session_pb.js';
import { clientKinds } from '../wire/names.js';
import { systemClock, type Clock } from './async/clock.js';
import { systemRandom, type Random } from './async/random.js';
import { ClientError, hasReason } from './client-error.js';
import { decodeThread } from './codec/decode-thread.js';
import {
  decodeAccount,
  decodeConversation,
  decodeMessage,
  decodeSession,
  decodeStatus,
} from './codec/decode.js';
import { encodeExtras, encodeKinds, encodeTarget } from './codec/encode.js';
import { pickIfSet } from './codec/pick.js';
import { requiredField } from './codec/required-field.js';
import { EventStream, type StreamOptions } from './event-stream.js';
import { withoutExchange } from './exchange/exchange-transport.js';
import { webSocketTransport, type WebSocketClass } from './exchange/web-socket-transport.js';
import { GroupClient } from './rpc/group-client.js';
import { MessageChangeClient } from './rpc/message-change-client.js';
import { PeopleClient } from './rpc/people-client.js';
import { ServiceClient, unary } from './rpc/service-client.js';
import { ThreadClient } from './rpc/thread-client.js';
import type { EncryptionLoader } from './transport/encryption-gate.js';
import { Failover, type FailoverDependencies, type RequestOptions } from './transport/failover.js';
import { RewindTracker } from './transport/rewind-tracker.js';
import { usableAddresses, type AddressKind } from './transport/server-discovery.js';
import { ServerList } from './transport/server-list.js';
import type {
  Account,
  ClientKind,
  ClusterStatus,
  Conversation,
  ConversationKind,
  Message,
  MessageExtras,
  Notifications,
  Page,
  PageRequest,
  Rewind,
  SavedSession,
  Session,
  Target,
  Thread,
  ConversationPage,
} from './types.js';

export type ChatClientOptions = {
  /** At least one; the first one is used first. The client adds the servers that it learns of. */
  readonly servers: readonly string[];
  /** Called once for each server that is used. */
  readonly createTransport: (server: string) => Transport;
  /** The kind of addresses that `createTransport` takes: HOST:PORT for gRPC, or URLs. */
  readonly addresses: AddressKind;
  /** Whether a login's calls and events share one connection. If false, each is a request of the transport. Default: true. */
  readonly exchange?: boolean | undefined;
  /** That connection to URLs needs the browser's class, or that of `ws`. It bypasses the transport's interceptors. */
  readonly WebSocket?: WebSocketClass | undefined;
  /** Called with all known servers, the one in use first, so that they can be stored with the session. */
  readonly onServers?: ((servers: readonly string[]) => void) | undefined;
  /** What `onRewind` has reported last. The client uses no server with an older history. */
  readonly rewind?: Rewind | undefined;
  /** Called when the service turns out to be restored or recovered, so that this can be stored with the session. */
  readonly onRewind?: ((rewind: Rewind) => void) | undefined;
  /** Milliseconds during which a call is repeated. A hanging server can add a few seconds. Default: 15,000. */
  readonly patience?: number | undefined;
  /**
   * Whether the client moves to a clearly nearer node while events are connected. A list names the only servers that it
   * may move to. Default: true.
   */
  readonly preferNear?: boolean | readonly string[] | undefined;
  readonly clock?: Clock;
  readonly random?: Random;
};

export type Login = {
  readonly account: Account;
  /**
   * Everything that a client should store for the next start. `ChatSession.open` takes all of it,
   * `ChatClient.as` only the token.
   */
  readonly saved: SavedSession;
  /** To be kept on this device for its later logins (`LoginAttempt.remembered`); '': keep what there is. */
  readonly remembered: string;
  /** To be shown once, if the login has set up a second factor. */
  readonly recoveryCodes: readonly string[];
};

/** How a new session is listed, and recognised. */
export type DeviceInfo = {
  readonly deviceName: string;
  /** Default: the server finds it out. */
  readonly client?: ClientKind;
  /** A random text that a browser keeps after a logout. */
  readonly deviceId?: string;
};

/** A username and a password, a ticket with a second factor, or nothing but a passkey. */
export type LoginAttempt = DeviceInfo & {
  readonly username?: string;
  readonly password?: string;
  /** From `LoginStep`. */
  readonly ticket?: string;
  /** Of the authenticator app, or a recovery code. */
  readonly code?: string;
  /** The browser's answer, as JSON. */
  readonly passkey?: string;
  /** Do not ask for the second factor on this device for 30 days. */
  readonly remember?: boolean;
  readonly remembered?: string;
  readonly setup?: string;
  /** Host name in the page's address, for passkeys. */
  readonly pageHost?: string;
};

export type { LoginStep };

/** Whether an attempt to log in needs another step. */
export function isStep(outcome: Login | LoginStep): outcome is LoginStep {
  return 'ticket' in outcome;
}

type Kinds = readonly ConversationKind[];

const passwordDeadline = 15_000;
const deletionDeadline = 120_000;

const accounts = AccountService.method;
const sessions = SessionService.method;
const cluster = ClusterService.method;
const conversations = ConversationService.method;
const messages = MessageService.method;

/**
 * The API, with one method for each call. Idempotent calls are repeated on other servers until one answers, others only
 * if nothing was done. Methods throw ClientError with the server's reason (docs/api/errors.md), or with UNREACHABLE or
 * CONNECTION_LOST when `patience` is over.
 */
export class ChatClient extends ServiceClient {
  readonly groups: GroupClient;
  readonly people: PeopleClient;
  readonly changes: MessageChangeClient;
  readonly threads: ThreadClient;

  private constructor(
    private readonly options: ChatClientOptions,
    private readonly parts: FailoverDependencies,
    failover: Failover,
  ) {
    super(failover);
    this.groups = new GroupClient(failover);
    this.people = new PeopleClient(failover);
    this.changes = new MessageChangeClient(failover);
    this.threads = new ThreadClient(failover);
  }

  /** A client that is not logged in, for `signUp` and `logIn`. */
  static create(options: ChatClientOptions): ChatClient {
    const { servers, addresses, onServers, preferNear } = options;
    const createTransport = (server: string): Transport => {
      const transport = options.createTransport(server);
      if (options.exchange === false) return withoutExchange(transport);
      return addresses === 'web' ? webSocketTransport(server, transport, options.WebSocket) : transport;
    };
    const { clock = systemClock, random = systemRandom } = options;
    const list = new ServerList(servers, { clock, random, ...(onServers && { onChange: onServers }) });
    const { rewind, onRewind } = options;
    const rewinds = new RewindTracker(rewind, (rewind ?? onRewind) !== undefined);
    if (onRewind) rewinds.subscribe(onRewind);
    const parts = { servers: list, rewinds, createTransport, addresses, preferNear, clock, random };
    return new ChatClient(options, parts, new Failover(parts, { patience: options.patience }));
  }

  /**
   * A client for the same servers that uses a login's token. Calls `onSessionOver` when a server rejects the token, and
   * `onProofNeeded` when a sensitive change needs a new proof of who is there: return true once `SecurityClient.prove` has
   * succeeded.
   */
  as(
    token: string,
    onSessionOver?: (error: ClientError) => void,
    onProofNeeded?: () => Promise<boolean>,
  ): ChatClient {
    const { patience } = this.options;
    return new ChatClient(
      this.options,
      this.parts,
      new Failover(this.parts, { token, onSessionOver, onProofNeeded, patience }),
    );
  }

  /**
   * Adds calls that few programs need, such as `AdminClient`. They are separate from this class, so that only
   * those programs load them.
   */
  extend<T>(create: (failover: Failover) => T): T {
    return create(this.failover);
  }

  /** Lets this signed-in client read and send in encrypted conversations (docs/api/encryption.md). */
  useEncryption(loader: EncryptionLoader): void {
    this.failover.encryption.loader = loader;
  }

  /** A client for message numbers that are known by now. After a rewind, its writes with numbers throw MESSAGE_REWOUND. */
  pinGeneration(): ChatClient {
    return new ChatClient(this.options, this.parts, this.failover.pinGeneration());
  }

  get rewinds(): RewindTracker {
    return this.failover.rewinds;
  }

  get clock(): Clock {
    return this.parts.clock;
  }

  get random(): Random {
    return this.parts.random;
  }

  /** All known servers; the one in use comes first. */
  get servers(): readonly string[] {
    return this.parts.servers.all;
  }

  // Accounts and sessions

  /**
   * Creates an account and logs in. If an answer is lost, the call is repeated. If the name is taken by then, a login
   * shows whether the lost call has created the account. `onCreated` is called once the account exists; errors after
   * that concern the login.
   */
  async signUp(
    request: DeviceInfo & {
      readonly username: string;
      readonly password: string;
      /** A code or link for joining the service. Needed where accounts are not open to everybody. */
      readonly invitation?: string | undefined;
    },
    options: RequestOptions & { readonly onCreated?: () => void } = {},
  ): Promise<Login> {
    const { username, password, invitation = '', ...device } = request;
    let tries = 0;
    try {
      const rules = { ...options, deadline: passwordDeadline };
      const create = unary(accounts.createAccount, { username, password, invitation });
      await this.failover.repeat((server, call) => {
        tries += 1;
        return create(server, call);
      }, rules);
    } catch (error) {
      const taken = hasReason(error, 'USERNAME_TAKEN');
      if (!taken || tries === 1) throw error;
      return await this.logIn({ username, password, ...device }, options).catch((cause: unknown) => {
        const ours = !(cause instanceof ClientError) || cause.reason !== 'CREDENTIALS_WRONG';
        throw ours ? cause : error;
      });
    }
    options.onCreated?.();
    return this.logIn({ username, password, ...device }, options);
  }

  /**
   * If an answer is lost, a session that nobody uses remains until it expires. Throws SECOND_FACTOR_NEEDED for accounts with a
   * second factor: programs that ask for it use `attemptLogIn`.
   */
  async logIn(
    request: DeviceInfo & { readonly username: string; readonly password: string },
    options: RequestOptions = {},
  ): Promise<Login> {
    return this.loginOf(await this.sendLogin(request, options));
  }

  /** Logs in, or returns what is still needed. The next attempt then has the ticket of the step instead of the password. */
  async attemptLogIn(attempt: LoginAttempt, options: RequestOptions = {}): Promise<Login | LoginStep> {
    const reply = await this.sendLogin({ ...attempt, knowsSteps: true }, options);
    return reply.step ?? this.loginOf(reply);
  }

  private async sendLogin(
    request: LoginAttempt & { readonly knowsSteps?: boolean },
    options: RequestOptions,
  ) {
    const query = { ...request, client: request.client && clientKinds.valueOf(request.client) };
    return this.repeat(sessions.login, query, { ...options, deadline: passwordDeadline });
  }

  /** What a client needs of a login, however it was made. */
  loginOf(reply: LoginResponse): Login {
    this.parts.servers.learn(this.addressesIn(reply));
    const account = decodeAccount(requiredField(reply.account));
    const { id: accountId, username } = account;
    const { token, remembered, recoveryCodes } = reply;
    const { latest: rewind } = this.rewinds;
    return {
      account,
      remembered,
      recoveryCodes,
      saved: { username, accountId, token, servers: this.servers, ...(rewind && { rewind }) },
    };
  }

  /** Ends the session of this client, unless it has ended already. */
  async logOut(options: RequestOptions = {}): Promise<void> {
    try {
      await this.repeat(sessions.logout, {}, options);
    } catch (error) {
      if (!(error instanceof ClientError) || !error.sessionOver) throw error;
    }
  }

  async listSessions(options: RequestOptions = {}): Promise<readonly Session[]> {
    return (await this.repeat(sessions.listSessions, {}, options)).sessions.map(decodeSession);
  }

  /** The state of all nodes, as one of them sees it. The client also learns new addresses from it. */
  async status(options: RequestOptions = {}): Promise<ClusterStatus> {
    const reply = await this.repeat(cluster.getStatus, {}, options);
    const status = decodeStatus(reply);
    this.parts.servers.learn(usableAddresses(reply, this.options.addresses));
    return status;
  }

  async revokeSession(sessionId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(sessions.revokeSession, { sessionId }, options);
  }

  /** Ends all sessions of the account but this one. */
  async revokeOtherSessions(options: RequestOptions = {}): Promise<void> {
    await this.repeat(sessions.revokeOtherSessions, {}, options);
  }

  /** Names a device, or confirms that a new one is the user's. */
  async updateSession(
    request: { readonly sessionId: string; readonly deviceName?: string; readonly confirm?: boolean },
    options: RequestOptions = {},
  ): Promise<Session> {
    const { session } = await this.repeat(sessions.updateSession, request, options);
    return decodeSession(requiredField(session));
  }

  async getAccount(username: string, options: RequestOptions = {}): Promise<Account> {
    const { account } = await this.repeat(accounts.getAccount, { username }, options);
    return decodeAccount(requiredField(account));
  }

  /** Accounts whose username matches a pattern: '*' stands for any characters, '?' for one. */
  async listAccounts(
    request: PageRequest & { readonly pattern: string },
    options: RequestOptions = {},
  ): Promise<Page<Account>> {
    const reply = await this.repeat(accounts.listAccounts, request, options);
    return { items: reply.accounts.map(decodeAccount), nextPageToken: reply.nextPageToken };
  }

  /** Ends every other session. After CONNECTION_LOST, a login shows which password is valid. */
  async changePassword(
    request: { readonly oldPassword: string; readonly newPassword: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.once(accounts.changePassword, request, options);
  }

  /** Connects the account to the user's entry in the organisation's directory. */
  async connectDirectory(
    request: { readonly username: string; readonly password: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.once(accounts.connectDirectory, request, options);
  }

  /** Cannot be undone. After CONNECTION_LOST, the account may be deleted; then the session ends soon. */
  async deleteAccount(password: string, options: RequestOptions = {}): Promise<void> {
    await this.once(accounts.deleteAccount, { password }, { ...options, deadline: deletionDeadline });
  }

  // Conversations and messages

  /** Latest activity first, but after the pinned ones with `pinnedFirst`. `kinds` default: direct conversations only. */
  async listConversations(
    request: PageRequest & { readonly kinds?: Kinds; readonly pinnedFirst?: boolean } = {},
    options: RequestOptions = {},
  ): Promise<ConversationPage> {
    const query = { ...request, kinds: encodeKinds(request.kinds) };
    const reply = await this.repeat(conversations.listConversations, query, options);
    const items = reply.conversations.map(decodeConversation);
    return { items, nextPageToken: reply.nextPageToken, ...pickIfSet(reply, 'moreArchived') };
  }

  /** `handle`: handle of a group, without '#'. */
  async getConversation(
    target: Target | { readonly handle: string },
    { unopened = false, ...options }: RequestOptions & { readonly unopened?: boolean } = {},
  ): Promise<Conversation> {
    const named =
      'handle' in target ? { case: 'handle' as const, value: target.handle } : encodeTarget(target);
    const reply = await this.repeat(conversations.getConversation, { target: named, unopened }, options);
    return decodeConversation(requiredField(reply.conversation));
  }

  /** Tells the others in a conversation that the user is typing. `threadSeq`: in the thread with this root. */
  async signalTyping(
    conversationId: string,
    { threadSeq = 0, ...options }: RequestOptions & { readonly threadSeq?: number | undefined } = {},
  ): Promise<void> {
    await this.repeat(messages.signalTyping, { conversationId, threadSeq }, options);
  }

  /**
   * Sets the notifications of a conversation, on all devices. Undefined restores the default. `conversation`: its id, or the
   * whole, which needs no message yet.
   */
  async setNotifications(
    conversation: string | Pick<Conversation, 'id' | 'title' | 'group' | 'headSeq'>,
    notifications: Notifications | undefined,
    options: RequestOptions = {},
  ): Promise<void> {
    const { level, until } = notifications ?? {};
    const isUnopened = typeof conversation !== 'string' && conversation.headSeq === 0 && !conversation.group;
    const query = {
      ...(isUnopened
        ? { username: conversation.title }
        : { conversationId: typeof conversation === 'string' ? conversation : conversation.id }),
      level,
      until,
    };
    await this.repeat(conversations.setNotifications, query, options);
  }

  /**
   * Moves the read cursor forward, and returns its new position. `threads`: their read positions stay; otherwise answers
   * up to `seq` are read too.
   */
  async markRead(
    request: {
      readonly conversationId: string;
      readonly seq: number;
      readonly threads?: boolean;
      /** That of the conversation when the user read it. A newer mark as unread stays. */
      readonly markVersion?: number | undefined;
      /** The user is waiting for the response. */
      readonly atOnce?: boolean;
    },
    options: RequestOptions = {},
  ): Promise<number> {
    const query = { ...request, directThreads: request.threads };
    return Number((await this.repeat(conversations.markRead, query, options)).readSeq);
  }

  /** Newest first; with `afterSeq`, oldest first. `beforeSeq` and `afterSeq` exclude each other. `threads`: leaves out answers that are only in their threads, and returns the threads that begin on the page. */
  async listMessages(
    request: PageRequest & {
      readonly target: Target;
      readonly beforeSeq?: number | undefined;
      readonly afterSeq?: number | undefined;
      readonly threads?: boolean | undefined;
      /** Also reads a group that allows it before joining. No events follow for such messages. */
      readonly preview?: boolean | undefined;
    },
    options: RequestOptions = {},
  ): Promise<Page<Message> & { readonly threads?: readonly Thread[] }> {
    const query = { ...request, target: encodeTarget(request.target), directThreads: request.threads };
    const reply = await this.repeat(messages.listMessages, query, options);
    const page = { items: reply.messages.map(decodeMessage), nextPageToken: reply.nextPageToken };
    return request.threads ? { ...page, threads: reply.threads.map(decodeThread) } : page;
  }

  /**
   * Unread messages of all conversations, oldest first. `kinds`: as in `listConversations`. `threads`: answers count if
   * they are unread in a thread that the user follows.
   */
  async listUnread(
    request: PageRequest & { readonly kinds?: Kinds; readonly threads?: boolean } = {},
    options: RequestOptions = {},
  ): Promise<Page<Message>> {
    const query = { ...request, kinds: encodeKinds(request.kinds), directThreads: request.threads };
    const reply = await this.repeat(messages.listUnread, query, options);
    return { items: reply.messages.map(decodeMessage), nextPageToken: reply.nextPageToken };
  }

  /**
   * Hides messages from the user. With `forEveryone`, deletes them for all members: the user's own messages,
   * or any message in a group that the user moderates.
   */
  async deleteMessages(
    request: {
      readonly conversationId: string;
      readonly seqs: readonly number[];
      readonly forEveryone: boolean;
    },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(messages.deleteMessages, request, options);
  }

  /**
   * Stores a message once, even if it is sent several times with the same id. To keep messages when the process ends,
   * and to preserve their order, use the outbox.
   */
  async sendMessage(
    request: MessageExtras & {
      readonly target: Target;
      readonly text: string;
      readonly clientMessageId: string;
      /** The last known message number of the conversation before the first attempt with this id. */
      readonly knownSeq?: number | undefined;
    },
    options: RequestOptions = {},
  ): Promise<Message> {
    const { text, clientMessageId, knownSeq, forward } = request;
    const query = {
      target: encodeTarget(request.target),
      text: forward ? '' : text,
      clientMessageId,
      knownSeq,
      ...encodeExtras(request),
    };
    const reply = await this.repeat(messages.sendMessage, query, options);
    const message = decodeMessage(requiredField(reply.message));
    // For a repeated ID, the servers compare only the text, and return the ordinary message that has it.
    const isUrgent = request.content?.type === 'urgent' && !forward && !message.deleted;
    if (isUrgent && message.content?.type !== 'urgent') throw ClientError.idReused();
    return message;
  }

  /** Receives events from now on, or from the position of an earlier stream. */
  subscribe(options: StreamOptions = {}): EventStream {
    return new EventStream(this.failover, options);
  }

  private addressesIn({ servers, webServers }: LoginResponse): readonly string[] {
    return this.options.addresses === 'grpc' ? servers : webServers;
  }
}
