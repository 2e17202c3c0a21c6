import { findBotHome } from '../../people/bot-homes.js';
import { lruCache } from '../../concurrency/lru-cache.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { Caller, Session, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { callerProfile } from '../../people/account-lookup.js';
import { tables } from '../../tables/tables.js';
import type { SignInLog } from '../../service/sign-in-log.js';
import { requireFinished, unknownToken } from '../../store-access/import-state.js';
import { read, readRow } from '../../store-access/read-rows.js';
import { deleteRows, transact } from '../../store-access/transaction.js';
import type { SessionRecord } from '../../tables/session-tables.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import { SecondFactorStore } from '../second-factor/second-factor-store.js';
import { KnownDevices } from './known-devices.js';
import type { DirectoryAuthenticator, LocalLoginRule } from './login-sources.js';
import { PasswordLogin } from './password-login.js';
import { PasswordlessLogin } from './passwordless-login.js';
import { PatientCallers } from './patient-callers.js';
import { SessionOpening, allSessions, type NewDevice } from './session-opening.js';
import { SessionReads, type SessionRow } from './session-reads.js';
import { SessionRenewal } from './session-renewal.js';
import { parseSessionToken } from './session-token.js';
import { callerOf, requireSessionId, viewOf } from './session-views.js';
import {
  requireDeviceName,
  type AuthenticateOptions,
  type LoginRequest,
  type SessionUpdate,
  type SessionWatcher,
} from './sessions.js';

/** Milliseconds for which this node may accept changes from a session that another node has ended (the exception in G6). */
const trustedFor = 1_000;
/**
 * A session that is used with less trust left than `from` is read again when the replica has `by` left, in milliseconds.
 * All sessions in use thus share one quorum read.
 */
const renewing = { from: 900, by: 300 };
/** Milliseconds for which a patient request on a cluster waits to share another request's quorum read. */
const sharedReadWait = 250;

/**
 * A running read of a session. `started`: on the monotonic clock. `endings`: the counter's value at the
 * start.
 */
type Check = { readonly started: number; readonly endings: number; readonly done: Promise<Caller> };

/** `until`: on the monotonic clock, so that a clock that is set back does not extend the trust. */
type Trusted = { readonly caller: Caller; readonly expireTime: Time; readonly until: number };

/** Creates, checks and ends sessions. Each login creates one. */
export class SessionStore {
  private readonly trusted = lruCache<string, Trusted>(50_000);
  /** The home groups of bots, which never change. */
  private readonly homes = lruCache<string, string>(10_000);
  private readonly checks = new Map<string, Check>();
  private readonly patientCallers = new PatientCallers();
  private readonly watchers = new Set<SessionWatcher>();
  /** Counts the sessions ended by this node, so that the result of an earlier read is not trusted. */
  private endings = 0;
  /** Until then, the node's replica is as recent as a trusted session. On the monotonic clock. */
  private replicaTrustedUntil = -Infinity;
  private readonly reads: SessionReads;
  private readonly renewal: SessionRenewal;
  /** Opens sessions, however somebody has proven who they are. */
  readonly opening: SessionOpening;
  readonly secondFactor: SecondFactorStore;
  private readonly passwords: PasswordLogin;
  private readonly devices: KnownDevices;
  /** Logins without a password. */
  readonly steps: PasswordlessLogin;

  constructor(
    private readonly context: ChatContext,
    guard: LoginGuard,
    log: Pick<SignInLog, 'note'>,
    private readonly passwordRule: LocalLoginRule,
    directory: () => DirectoryAuthenticator | undefined = () => undefined,
    /** Must not throw. */
    onNewDevice: (opened: NewDevice) => Promise<void> = () => Promise.resolve(),
    private readonly onBotRequest: (botId: string) => void = () => undefined,
    private readonly requireBotCreator: (bot: Caller) => Promise<void> = () => Promise.resolve(),
  ) {
    this.devices = new KnownDevices(context);
    this.secondFactor = new SecondFactorStore(context, guard, passwordRule);
    const { step, passkeys } = this.secondFactor;
    const ended = () => this.forget();
    this.opening = new SessionOpening(context, log, ended, step, this.devices, onNewDevice);
    this.passwords = new PasswordLogin(context, guard, log, this.opening, passwordRule, directory);
    this.steps = new PasswordlessLogin(context, guard, this.opening, step, passkeys, passwordRule);
    this.reads = new SessionReads(context.store, () => context.elapsed());
    this.renewal = new SessionRenewal(context);
  }

  /** Throws SecondStepNeeded if the first proof is right and there has to be another one. */
  async login(request: LoginRequest) {
    requireDeviceName(request.deviceName);
    const { ticket = '', username, password, second: { passkey = '' } = {} } = request;
    if (ticket !== '') return this.steps.withTicket(ticket, request);
    if (passkey !== '' && username === '' && password === '') return this.steps.withPasskey(passkey, request);
    return this.passwords.login(request);
  }

  /**
   * Returns the session's account. Throws TOKEN_MALFORMED, SESSION_ENDED, SESSION_EXPIRED or
   * IMPORT_UNFINISHED. `address`: IP address of the caller. `current`: without the cache of logins, so that a
   * session that another node has ended is refused at once. `patient`: that read may wait for others.
   */
  async authenticate(
    token: string,
    { patient = false, current = false, address = () => '' }: AuthenticateOptions = {},
  ): Promise<Caller> {
    const started = this.context.elapsed();
    const isStrict = current && !this.context.alone;
    // Otherwise a message could arrive long before the sign that its sender is typing.
    if (!current && !this.context.alone && this.patientCallers.isRecent(token, started)) this.reads.now();
    const known = isStrict ? undefined : this.trusted.get(token);
    // A session that seems to have expired may have been renewed, so read it again.
    if (known && started < known.until && this.context.now() < known.expireTime) {
      // Renew the trust early, so that frequent callers never wait for it.
      this.renewEarly(token, known.caller, known.until, address);
      return known.caller;
    }
    const parsed = parseSessionToken(token);
    if (!parsed) throw new ChatError('TOKEN_MALFORMED');
    if (!current && !this.context.alone && started < this.replicaTrustedUntil) {
      this.renewEarly(token, parsed, this.replicaTrustedUntil, address);
      const caller = await this.fromReplica(token, parsed, address);
      if (caller) return caller;
    }
    // A read that is already running may have begun before the session ended.
    const renewed = isStrict
      ? this.trust(token, parsed, address, sharedReadWait)
      : this.renew(token, parsed, address);
    if (!(isStrict && patient)) this.reads.now();
    return renewed;
  }

  /** For each use of an on-call token. Throws ON_CALL_TOKEN_PAUSED. */
  async requireTokenOwner({ accountId }: Caller): Promise<void> {
    await this.passwordRule.requireTokenOwner?.(accountId);
  }

  /** Call this once for each request that could wait for others. Returns whether it should. */
  notePatientRequest(token: string): boolean {
    return this.patientCallers.arrive(token, this.context.elapsed());
  }

  /**
   * People write less often than once a second, so their own sessions are rarely cached. But any session's read confirms
   * the replica for all. Undefined where a refusal is likely, because that needs the current state.
   */
  private async fromReplica(token: string, ids: Caller, address: () => string): Promise<Caller | undefined> {
    const { endings, replicaTrustedUntil: until } = this;
    const session = await this.reads.local(tables.session.key(ids.accountId, ids.sessionId));
    if (!session || session.record.silenced || this.context.now() >= session.record.expireTime)
      return undefined;
    const plain = callerOf(ids, session.record);
    const caller = plain.scope ? await this.withHome(plain) : plain;
    const expireTime = this.requireLive(caller, session, address());
    if (endings === this.endings && until > (this.trusted.get(token)?.until ?? -Infinity))
      this.trusted.set(token, { caller, expireTime, until });
    return caller;
  }

  private renewEarly(token: string, caller: Caller, until: number, address: () => string): void {
    const now = this.context.elapsed();
    if (until - now >= renewing.from || this.checks.has(token)) return;
    this.renew(token, caller, address, this.replicaTrustedUntil - renewing.by - now).catch(() => undefined);
  }

  /**
   * Reads a session and trusts it for a while. Calls of the same session share a running read, if it began
   * recently and no session has been ended here since.
   */
  private async renew(token: string, caller: Caller, address: () => string, spare?: number): Promise<Caller> {
    const now = this.context.elapsed();
    const running = this.checks.get(token);
    if (running?.endings === this.endings && now - running.started < trustedFor) return running.done;
    const check = { started: now, endings: this.endings, done: this.trust(token, caller, address, spare) };
    this.checks.set(token, check);
    try {
      return await check.done;
    } finally {
      if (this.checks.get(token) === check) this.checks.delete(token);
    }
  }

  private async trust(
    token: string,
    { accountId, sessionId }: Caller,
    address: () => string,
    spare?: number,
  ): Promise<Caller> {
    const { endings } = this;
    try {
      const { session, began } = await this.reads.later(tables.session.key(accountId, sessionId), spare);
      const expireTime = this.requireLive({ accountId, sessionId }, session, address());
      const plain = callerOf({ accountId, sessionId }, session?.record ?? {});
      const caller = plain.scope ? await this.withHome(plain) : plain;
      if (endings === this.endings) {
        this.trusted.set(token, { caller, expireTime, until: began + trustedFor });
        this.replicaTrustedUntil = Math.max(this.replicaTrustedUntil, began + trustedFor);
      }
      return caller;
    } catch (error) {
      if (error instanceof ChatError) this.trusted.delete(token);
      throw error;
    }
  }

  private async withHome(bot: Caller): Promise<Caller> {
    const { accountId } = bot;
    const homeId = this.homes.get(accountId) ?? (await findBotHome(this.context.store, accountId))?.groupId;
    if (homeId !== undefined) this.homes.set(accountId, homeId);
    return { ...bot, homeId: homeId ?? '' };
  }

  /** Reads the caller's session and returns when it expires. Throws SESSION_ENDED, SESSION_EXPIRED or IMPORT_UNFINISHED. */
  async check(caller: Caller): Promise<Time> {
    const [session, marker] = await read(this.context.store, [
      tables.session.at(caller.accountId, caller.sessionId),
      tables.importMarker.at(),
    ]);
    requireFinished(marker);
    return this.requireLive(caller, session, '');
  }

  /** Like `check`, for a read that outlasts its request. Also throws BOT_CREATOR_GONE. */
  async checkReader(caller: Caller): Promise<Time> {
    const expireTime = await this.check(caller);
    if (caller.scope) await this.requireBotCreator(caller);
    return expireTime;
  }

  /** Whether this node's own copy of the store has the token. That needs no majority, and is no authentication. */
  async isKnownHere(token: string): Promise<boolean> {
    const ids = parseSessionToken(token);
    return (
      ids !== undefined &&
      (await this.reads.local(tables.session.key(ids.accountId, ids.sessionId))) !== undefined
    );
  }

  /** The caller that a session's token would give now. Throws SESSION_ENDED or SESSION_EXPIRED. */
  async current(ids: Caller): Promise<Caller> {
    const session = await this.read(ids.accountId, ids.sessionId);
    this.assertLive(session);
    const caller = callerOf(ids, session.record);
    return caller.scope ? this.withHome(caller) : caller;
  }

  /** Reads a session within 0.1 s, without extending it. Throws SESSION_ENDED, SESSION_EXPIRED or IMPORT_UNFINISHED. */
  async expiryOf({ accountId, sessionId }: Caller): Promise<Time> {
    const { session } = await this.reads.later(tables.session.key(accountId, sessionId));
    this.assertLive(session);
    return session.record.expireTime;
  }

  /** Reports the sessions that any node ends from now on. Idempotent. */
  watchEndings(watcher: SessionWatcher): void {
    this.watchers.add(watcher);
  }

  /** For the change feed. `sessionId`: undefined if any may have ended. */
  noteEnding(sessionId: string | undefined): void {
    this.forget();
    for (const watcher of this.watchers) watcher.onSessionEnded(sessionId);
  }

  /** Checks that the session has not ended or expired, and extends it. */
  private requireLive(caller: Caller, session: SessionRow | undefined, address: string): Time {
    this.assertLive(session);
    this.renewal.use(caller, session, address);
    if (session.record.scope) this.onBotRequest(caller.accountId);
    return session.record.expireTime;
  }

  private assertLive(session: SessionRow | undefined): asserts session {
    if (!session) throw unknownToken(this.context, 'SESSION_ENDED');
    if (this.context.now() >= session.record.expireTime) throw new ChatError('SESSION_EXPIRED');
  }

  async logout(caller: Caller): Promise<void> {
    await this.end(caller.accountId, caller.sessionId);
  }

  async revoke(caller: Caller, sessionId: string): Promise<void> {
    requireSessionId(sessionId);
    const { accountId } = caller;
    const session = await this.read(accountId, sessionId);
    await this.end(accountId, sessionId);
    if (session?.record.isNew) await this.devices.change(accountId, [session.record.device]);
  }

  /** Ends all sessions of the account but the caller's. */
  async revokeOthers({ accountId, sessionId }: Caller): Promise<void> {
    await this.endAll(accountId, sessionId);
  }

  /** Names a device, or confirms that a new one is the caller's. */
  async update(caller: Caller, { sessionId, deviceName, confirm }: SessionUpdate): Promise<Session> {
    requireSessionId(sessionId);
    if (deviceName !== undefined) requireDeviceName(deviceName);
    const { accountId } = caller;
    const done = await transact(this.context.store, async (tx) => {
      const session = await tx.readRow(tables.session.at(accountId, sessionId));
      if (!session || this.context.now() >= session.record.expireTime)
        throw new ChatError('SESSION_ID_INVALID');
      const { record } = session;
      const isConfirmed = confirm && record.isNew && sessionId !== caller.sessionId;
      const changed = {
        ...record,
        deviceName: deviceName ?? record.deviceName,
        isNew: record.isNew && !isConfirmed,
      };
      tx.put(session, changed);
      tx.useReserve();
      return { changed, isConfirmed };
    });
    if (done.isConfirmed) await this.devices.change(accountId, []);
    return viewOf({ id: sessionId, ...done.changed }, caller);
  }

  async list(caller: Caller): Promise<readonly Session[]> {
    await callerProfile(this.context.store, caller.accountId);
    const now = this.context.now();
    const sessions = await this.all(caller.accountId);
    return sessions
      .filter((session) => session.expireTime > now)
      .map((session) => viewOf(session, caller))
      .sort((a, b) => b.createTime - a.createTime || (a.id < b.id ? -1 : 1));
  }

  /**
   * Ends every session of an account but one ('' keeps none). Idempotent. `isCurrent`: false once another node has
   * completed the work, so that a paused node doesn't end the sessions that began afterward.
   */
  async endAll(accountId: string, keep: string, isCurrent?: () => Promise<boolean>): Promise<void> {
    const strange: string[] = [];
    for (;;) {
      const ending = (await this.all(accountId)).filter(({ id }) => id !== keep).slice(0, 500);
      if (ending.length === 0 || (isCurrent && !(await isCurrent()))) break;
      strange.push(...ending.filter(({ isNew }) => isNew).map(({ device }) => device));
      await deleteRows(this.context.store, ending);
    }
    this.forget();
    if (strange.length > 0) await this.devices.change(accountId, strange);
  }

  /**
   * Updates the copies of an administrator's decisions in all sessions of an account. They apply within a
   * second on every node.
   */
  async mark(accountId: string, standing: Pick<SessionRecord, 'silenced' | 'guest'>): Promise<void> {
    for (const { id } of await this.all(accountId)) {
      await transact(this.context.store, async (tx) => {
        const session = await tx.readRow(tables.session.at(accountId, id));
        const { silenced, guest } = session?.record ?? standing;
        if (!session || (silenced === standing.silenced && guest === standing.guest)) return;
        tx.put(session, { ...session.record, ...standing });
        tx.useReserve();
      });
    }
    this.forget();
  }

  /** Forces every session to be read again before it is accepted. */
  forget(): void {
    this.endings += 1;
    this.trusted.clear();
    this.replicaTrustedUntil = -Infinity;
  }

  private async end(accountId: string, sessionId: string): Promise<void> {
    await deleteRows(this.context.store, [tables.session.at(accountId, sessionId)]);
    this.forget();
  }

  private async read(accountId: string, sessionId: string) {
    return readRow(this.context.store, tables.session.at(accountId, sessionId));
  }

  private async all(accountId: string) {
    return allSessions(this.context.store, accountId);
  }
}
