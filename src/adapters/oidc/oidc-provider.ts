import { ChatError } from '../../chat/errors/chat-error.js';
import type { GroupSyncRules } from '../../features/identity/single-sign-on/identities/group-sync.js';
import type {
  LogoutNotice,
  ExternalPerson,
  ProviderRequest,
  SignInProvider,
  TokenCheck,
} from '../../features/identity/single-sign-on/identities/sign-in-provider.js';
import { signOnReasons } from '../../features/identity/single-sign-on/reasons.js';
import { boundedFetch, outageIn } from './bounded-fetch.js';
import type { OidcConnection } from './oidc-connection.js';
import type { OidcSettings } from './oidc-settings.js';
import { OutageProbe } from './outage-probe.js';
import { ProviderHealth, type ProviderLogger } from './provider-health.js';

/** Milliseconds after which the provider is asked again what it offers. */
const freshFor = 3_600_000;
const limits = { time: 8_000, bytes: 1_024 * 1_024 };

/** `time`: on the monotonic clock. */
type Known = { readonly connection: OidcConnection; readonly time: number };

/**
 * Signs people in with OpenID Connect: the code flow with PKCE. Connects when somebody needs it, not before, and loads the
 * libraries then.
 */
export class OidcProvider implements SignInProvider {
  readonly health: ProviderHealth;
  private connecting: Promise<Known> | undefined;
  private readonly probe: OutageProbe;
  private last: Known | undefined;
  /** A provider can offer a scope, but forbid it to this client. That must cost one sign-in, not all of them. */
  private hasRefusedScope = false;

  constructor(
    private readonly settings: OidcSettings,
    logger: ProviderLogger,
    /** Milliseconds since 1970, by which tokens are validated. */
    private readonly now: () => number = Date.now,
    private readonly fetch = boundedFetch(limits),
  ) {
    this.health = new ProviderHealth(settings.id, logger);
    this.probe = new OutageProbe({
      health: this.health,
      now,
      fetchDiscovery: async () =>
        fetch(`${settings.issuer.replace(/\/$/, '')}/.well-known/openid-configuration`, {
          headers: { 'cache-control': 'no-cache' },
        }),
      refresh: async (token) => {
        const { isAboutToken } = await import('./oidc-connection.js');
        await (await this.connect()).check(token).catch((error: unknown) => {
          if (!isAboutToken(error)) throw error;
        });
      },
    });
  }

  get id(): string {
    return this.settings.id;
  }

  get name(): string {
    return this.settings.name;
  }

  get rules(): GroupSyncRules {
    return this.settings.rules;
  }

  get admits(): readonly string[] {
    return this.settings.admits;
  }

  get newAccounts(): boolean {
    return this.settings.newAccounts;
  }

  get isExclusive(): boolean {
    return this.settings.isExclusive;
  }

  get suspends(): boolean {
    return this.settings.suspends;
  }

  get mostLeavers(): number {
    return this.settings.mostLeavers;
  }

  async begin(request: ProviderRequest): Promise<string> {
    const addsOfflineAccess = this.settings.addsOfflineAccess === true && !this.hasRefusedScope;
    return this.watched(async (connection) => connection.begin(request, addsOfflineAccess));
  }

  async finish(request: ProviderRequest, answer: URLSearchParams): Promise<ExternalPerson> {
    const onMissing = (error: unknown) => this.health.note('failed', error);
    return this.watched(async (connection) => connection.finish(request, answer, onMissing));
  }

  async check(refreshToken: string, subject?: string): Promise<TokenCheck> {
    try {
      const answer = await (await this.connect()).check(refreshToken, subject);
      this.health.note('ok');
      return answer;
    } catch (error) {
      const { isAboutToken } = await import('./oidc-connection.js');
      this.health.note(isAboutToken(error) ? 'denied' : 'down', error);
      return { result: 'unknown' };
    }
  }

  async probeOutage(): Promise<boolean> {
    return this.probe.run();
  }

  async readNotice(message: string): Promise<LogoutNotice> {
    return this.watched(async (connection) => connection.readNotice(message));
  }

  /** Runs one step of a sign-in, and says what an error of it means. */
  private async watched<T>(act: (connection: OidcConnection) => Promise<T>): Promise<T> {
    try {
      const result = await act(await this.connect());
      this.health.note('ok');
      return result;
    } catch (cause) {
      const { isDenial, isScopeRefusal } = await import('./oidc-connection.js');
      this.hasRefusedScope ||= isScopeRefusal(cause);
      if (outageIn(cause)) {
        this.health.note('down', cause);
        throw new ChatError(signOnReasons.SIGN_IN_PROVIDER_DOWN, { cause });
      }
      if (isDenial(cause)) {
        this.health.note('denied');
        throw new ChatError(signOnReasons.SIGN_IN_DENIED, { cause });
      }
      this.health.note('failed', cause);
      throw new ChatError(signOnReasons.SIGN_IN_FAILED, { cause });
    }
  }

  /** Asks the provider what it offers, and again after an hour. Goes on with the last answer if it is down. */
  private async connect(): Promise<OidcConnection> {
    const { last } = this;
    if (last && performance.now() - last.time < freshFor && !last.connection.hasDrifted)
      return last.connection;
    this.connecting ??= this.discover().finally(() => (this.connecting = undefined));
    try {
      this.last = await this.connecting;
      return this.last.connection;
    } catch (error) {
      if (!last) throw error;
      this.health.note('down', error);
      return last.connection;
    }
  }

  private async discover(): Promise<Known> {
    const { OidcConnection: Connection } = await import('./oidc-connection.js');
    const connection = await Connection.open(this.settings, this.fetch, this.now);
    return { connection, time: performance.now() };
  }
}
