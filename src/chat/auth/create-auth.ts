import type { ChatContext } from '../context/chat-context.js';
import type { SignInLog } from '../service/sign-in-log.js';
import { LoginGuard } from './passwords/login-guard.js';
import type { DirectoryAuthenticator, LocalLoginRule } from './sessions/login-sources.js';
import type { NewDevice } from './sessions/session-opening.js';
import { SessionStore } from './sessions/session-store.js';

export type AuthHooks = {
  readonly loginRule: LocalLoginRule;
  /** Returns undefined if there is no directory. */
  readonly directoryLogin: () => DirectoryAuthenticator | undefined;
  /** Must not throw. */
  readonly onNewDevice: (opened: NewDevice) => void;
  /** A bot has used one of its tokens. Must not throw. */
  readonly onBotRequest: (botId: string) => void;
};

type AuthDependencies = {
  readonly context: ChatContext;
  readonly signInLog: SignInLog;
};

export type AuthModule = {
  readonly guard: LoginGuard;
  readonly sessions: SessionStore;
};

export function createAuth(
  { context, signInLog }: AuthDependencies,
  { loginRule, directoryLogin, onNewDevice, onBotRequest }: AuthHooks,
): AuthModule {
  const guard = new LoginGuard(context);
  const sessions = new SessionStore(
    context,
    guard,
    signInLog,
    loginRule,
    directoryLogin,
    onNewDevice,
    onBotRequest,
  );
  return { guard, sessions };
}
