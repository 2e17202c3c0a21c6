import {
  createRemoteJWKSet,
  customFetch,
  errors,
  jwtVerify,
  type JWTVerifyOptions,
  type JWTVerifyResult,
} from 'jose';
import type { Claims } from './claims.js';

/** Milliseconds before unknown keys make it ask again, so that nobody can make it ask all the time. */
const pause = 10_000;
/** Milliseconds after which the keys are loaded again, so that withdrawn ones stop working. */
const maxAge = 600_000;
/** Seconds after which a message is too old, if it does not say so itself. */
const oldest = 600;

/** Those with keys of the provider, not with a secret that others know, too. */
const algorithms = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
  'Ed25519',
];

/** The keys with which a provider signs. When it signs with a new one, they are loaded again. */
export class ProviderKeys {
  private readonly find: ReturnType<typeof createRemoteJWKSet>;
  /** On the monotonic clock. */
  private loadedAt = -Infinity;

  constructor(
    url: URL,
    fetch: (url: string, options: RequestInit) => Promise<Response>,
    private readonly now: () => number = Date.now,
  ) {
    this.find = createRemoteJWKSet(url, {
      // The library would measure both with the machine's clock.
      cooldownDuration: Infinity,
      cacheMaxAge: Infinity,
      [customFetch]: async (address, options) => fetch(address, options),
    });
  }

  /**
   * Returns what a signed text says. Throws if the provider has not signed it, or not for this client, or too long ago.
   * `fromProvider`: the text came from the provider itself, so an unknown key is a new one for certain.
   */
  async verify(text: string, options: JWTVerifyOptions, fromProvider: boolean): Promise<Claims> {
    const rules = { ...options, algorithms, requiredClaims: ['iat'], currentDate: new Date(this.now()) };
    if (performance.now() - this.loadedAt >= maxAge) await this.load();
    const verify = async (more: JWTVerifyOptions = {}) => this.withAnyKey(text, { ...rules, ...more });
    const { payload } = await verify().catch(async (error: unknown) => {
      if (!isOtherKey(error) || (!fromProvider && performance.now() - this.loadedAt < pause)) throw error;
      await this.load();
      return verify();
    });
    if (payload.exp === undefined) await verify({ maxTokenAge: oldest });
    return payload;
  }

  private async load(): Promise<void> {
    await this.find.reload();
    this.loadedAt = performance.now();
  }

  /** If the text names no key, or an id that several have, the library leaves it to its caller to try them. */
  private async withAnyKey(text: string, options: JWTVerifyOptions): Promise<JWTVerifyResult> {
    try {
      return await jwtVerify(text, this.find, options);
    } catch (error) {
      if (!(error instanceof errors.JWKSMultipleMatchingKeys)) throw error;
      for await (const key of error) {
        try {
          return await jwtVerify(text, key, options);
        } catch (failure) {
          if (!isOtherKey(failure)) throw failure;
        }
      }
      throw new errors.JWSSignatureVerificationFailed();
    }
  }
}

/** A new key can have the id of the one that it replaces, or none. Then only the signature tells. */
function isOtherKey(error: unknown): boolean {
  return error instanceof errors.JWKSNoMatchingKey || error instanceof errors.JWSSignatureVerificationFailed;
}
