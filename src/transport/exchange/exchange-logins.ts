import { parseSessionToken } from '../../chat/auth/sessions/session-token.js';
import type { Caller, Time } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { tokenOf } from '../../rpc/auth/authenticate.js';
import { Refusal } from '../../rpc/refusal.js';
import type { RequestContext, ServerContext } from '../../rpc/request-context.js';
import { maxSessionExchanges, sweepInterval, unverifiedTimeout } from './exchange-limits.js';

export interface LoginHolder {
  /** With the generation that the client has named last. */
  createContext(): RequestContext;
  end(error: ChatError): void;
}

export type ExchangeLogin = Caller & {
  readonly holder: LoginHolder;
  /** 0: unknown. */
  expireTime: Time;
  checking: boolean;
  /** Milliseconds for which the session has been due to be read. */
  unverified: number;
};

/**
 * Ends exchanges with their logins. It grants nothing, since each call authenticates itself. It reads a session at the
 * start and at its expiry, and learns from the change feed in between.
 */
export class ExchangeLogins {
  private readonly bySession = new Map<string, readonly ExchangeLogin[]>();
  /** How often the feed has skipped changes. */
  private gaps = 0;

  constructor(private readonly base: ServerContext) {}

  /** Throws the errors of `tokenOf`, or EXCHANGES_TOO_MANY. */
  add(holder: LoginHolder): ExchangeLogin {
    const caller = parseSessionToken(tokenOf(holder.createContext()));
    if (!caller) throw new ChatError('TOKEN_MALFORMED');
    const { accountId, sessionId } = caller;
    const others = this.bySession.get(sessionId) ?? [];
    if (others.length >= maxSessionExchanges)
      throw new ChatError('EXCHANGES_TOO_MANY', { retryDelay: 10_000 });
    const login = { accountId, sessionId, holder, expireTime: 0, checking: false, unverified: 0 };
    this.bySession.set(sessionId, others.concat(login));
    void this.check(login);
    return login;
  }

  remove(login: ExchangeLogin): void {
    const others = this.bySession.get(login.sessionId)?.filter((other) => other !== login) ?? [];
    if (others.length > 0) this.bySession.set(login.sessionId, others);
    else this.bySession.delete(login.sessionId);
  }

  /** `sessionId`: undefined if any may have ended. */
  onSessionEnded(sessionId: string | undefined): void {
    if (sessionId === undefined) {
      this.gaps += 1;
      for (const logins of this.bySession.values()) for (const login of logins) login.expireTime = 0;
    } else
      for (const { holder } of this.bySession.get(sessionId) ?? [])
        holder.end(new ChatError('SESSION_ENDED'));
  }

  sweep(): void {
    const now = this.base.cluster.clock.now();
    for (const logins of this.bySession.values()) {
      for (const login of logins) {
        if (now < login.expireTime) continue;
        login.unverified += sweepInterval;
        if (!login.checking) void this.check(login);
      }
    }
  }

  private async check(login: ExchangeLogin): Promise<void> {
    const { holder } = login;
    const { gaps } = this;
    login.checking = true;
    try {
      const { sessions } = this.base.chat;
      sessions.watchEndings(this);
      // If the client has seen another history than this one, that error replaces the one about its session.
      const expireTime = await sessions.expiryOf(login).finally(() => holder.createContext().chat);
      if (gaps === this.gaps) login.expireTime = expireTime;
      login.unverified = 0;
    } catch (cause) {
      const { error } = Refusal.from(cause);
      if (error.code === 'UNAUTHENTICATED' || login.unverified >= unverifiedTimeout) holder.end(error);
    } finally {
      login.checking = false;
    }
  }
}
