import type { AuthenticationResponseJSON, RegistrationResponseJSON } from '@simplewebauthn/server';
import type { ChatContext } from '../../context/chat-context.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { PasskeyRecord } from '../../tables/factor-tables.js';
import type { SharedSecret } from '../secrets/shared-secret.js';
import { fitsHost } from './passkey-domain.js';

/** Milliseconds for which a browser's answer is accepted. */
const lifetime = 10 * 60_000;
/** Algorithms that browsers know: Ed25519, ES256 and RS256. */
const algorithms = [-8, -7, -257];
/** Maximum length of an answer. With the longest allowed id it has some 6,000 characters. */
const maxAnswer = 16_384;
const maxKey = 1_000;

/** What a challenge is for. An answer to one is refused for another purpose. */
export type PasskeyUse = 'sign in' | 'second step' | 'prove' | 'add';

export type UsedChallenge = { readonly id: string; readonly expireTime: Time };

type Answer = { readonly id: string; readonly response: { readonly clientDataJSON: string } };

/**
 * Makes what browsers need for passkeys, and checks their answers. A challenge is signed instead of stored, so that strangers
 * can't fill the store; whoever accepts an answer stores that its challenge is used.
 */
export class Passkeys {
  constructor(
    private readonly context: Pick<ChatContext, 'now' | 'random' | 'logger'>,
    private readonly secret: SharedSecret,
  ) {}

  /** Options for `navigator.credentials.create`, as JSON. */
  async creation(
    { accountId, username }: { readonly accountId: string; readonly username: string },
    domain: string,
    known: readonly PasskeyRecord[],
  ): Promise<string> {
    return JSON.stringify({
      challenge: await this.challenge('add', accountId, domain),
      rp: { name: 'Holdfast', id: domain },
      user: {
        id: Buffer.from(accountId).toString('base64url'),
        name: username,
        displayName: username,
      },
      pubKeyCredParams: algorithms.map((alg) => ({ alg, type: 'public-key' })),
      timeout: lifetime,
      attestation: 'none',
      excludeCredentials: known.map(descriptor),
      // Old security keys can neither be found without a username nor ask for a PIN. They still serve as a second factor.
      authenticatorSelection: { residentKey: 'preferred', userVerification: 'preferred' },
    });
  }

  /**
   * Options for `navigator.credentials.get`, as JSON. `known`: the passkeys of an account; undefined: the browser offers all that
   * it has. For signing in with nothing else, the device must check that it is its owner.
   */
  async request(
    use: PasskeyUse,
    accountId: string,
    domain: string,
    known?: readonly PasskeyRecord[],
  ): Promise<string> {
    return JSON.stringify({
      challenge: await this.challenge(use, accountId, domain),
      rpId: domain,
      timeout: lifetime,
      allowCredentials: (known ?? []).map(descriptor),
      userVerification: userVerification(use),
    });
  }

  /** The new passkey in an answer to `creation`. Throws PASSKEY_REFUSED. */
  async register(accountId: string, text: string) {
    const answer = parse(text);
    const { domain, used } = await this.requireChallenge(answer, 'add', accountId);
    return this.checked(async () => {
      const { verifyRegistrationResponse, withoutAttestation } = await import('./webauthn.js');
      const { registrationInfo } = await verifyRegistrationResponse({
        response: withoutAttestation(answer as unknown as RegistrationResponseJSON),
        ...expected(answer, domain),
        requireUserVerification: false,
        supportedAlgorithmIDs: algorithms,
      });
      if (!registrationInfo || registrationInfo.credential.publicKey.length > maxKey) return undefined;
      const { credential, credentialBackedUp } = registrationInfo;
      const { id, publicKey, counter, transports = [] } = credential;
      return {
        passkey: {
          id,
          counter,
          domain,
          synced: credentialBackedUp,
          publicKey: Buffer.from(publicKey).toString('base64url'),
          transports: transports.filter((one) => /^[a-z-]{1,20}$/.test(one)).slice(0, 8),
        },
        used,
      };
    });
  }

  /** Whose passkey signs in, as the browser says. Check the answer against the passkeys of this account. */
  ownerIn(text: string): string {
    const { response } = parse(text) as Answer & { response: { userHandle?: unknown } };
    const { userHandle } = response;
    return typeof userHandle === 'string' ? Buffer.from(userHandle, 'base64url').toString() : '';
  }

  /** The passkey that has answered, with its new counter. Throws PASSKEY_REFUSED. */
  async verify(
    { use, accountId }: { readonly use: PasskeyUse; readonly accountId: string },
    text: string,
    known: readonly PasskeyRecord[],
  ): Promise<{ readonly passkey: PasskeyRecord; readonly used: UsedChallenge }> {
    const answer = parse(text);
    const { used } = await this.requireChallenge(answer, use, use === 'sign in' ? '' : accountId);
    const passkey = known.find(({ id }) => id === answer.id);
    if (!passkey) throw new ChatError('PASSKEY_REFUSED');
    return this.checked(async () => {
      const { verifyAuthenticationResponse } = await import('./webauthn.js');
      const { id, publicKey, counter } = passkey;
      const { verified, authenticationInfo } = await verifyAuthenticationResponse({
        response: answer as unknown as AuthenticationResponseJSON,
        ...expected(answer, passkey.domain),
        credential: { id, publicKey: new Uint8Array(Buffer.from(publicKey, 'base64url')), counter },
        requireUserVerification: userVerification(use) === 'required',
      });
      const { newCounter, credentialBackedUp: synced } = authenticationInfo;
      const now = this.context.now();
      return verified
        ? { passkey: { ...passkey, counter: newCounter, useTime: now, synced }, used }
        : undefined;
    });
  }

  private async challenge(use: PasskeyUse, accountId: string, domain: string): Promise<string> {
    const { now, random } = this.context;
    const id = Buffer.from(random(16)).toString('base64url');
    const sealed = await this.secret.seal('passkey', [use, accountId, domain, id, now() + lifetime]);
    return Buffer.from(sealed).toString('base64url');
  }

  private async requireChallenge(answer: Answer, use: PasskeyUse, accountId: string) {
    const { challenge } = clientData(answer);
    const values = await this.secret.open('passkey', Buffer.from(challenge, 'base64url').toString());
    const [forUse, forAccount, domain, id, expireTime] = (values ?? []) as [
      string,
      string,
      string,
      string,
      Time,
    ];
    const isValid = values && forUse === use && forAccount === accountId && expireTime > this.context.now();
    if (!isValid) throw new ChatError('PASSKEY_REFUSED');
    return { domain, used: { id, expireTime } };
  }

  /** The library throws errors of many kinds for answers that are wrong. */
  private async checked<T>(check: () => Promise<T | undefined>): Promise<T> {
    let cause: unknown;
    const found = await check().catch((error: unknown) => void (cause = error));
    if (found) return found;
    this.context.logger.info({ err: cause }, 'a passkey response was rejected');
    throw new ChatError('PASSKEY_REFUSED', { cause });
  }
}

/** The options ask for what the check needs, or security keys without a PIN would be asked and then refused. */
function userVerification(use: PasskeyUse): 'required' | 'preferred' {
  return use === 'sign in' ? 'required' : 'preferred';
}

function descriptor({ id, transports }: PasskeyRecord) {
  return { id, type: 'public-key', transports };
}

/** Throws PASSKEY_REFUSED. */
function parse(text: string): Answer {
  try {
    const answer = JSON.parse(text.length > maxAnswer ? '' : text) as Partial<Answer> | null;
    const { id, response } = answer ?? {};
    if (typeof id === 'string' && typeof response?.clientDataJSON === 'string')
      return { ...answer, id, response };
  } catch {
    // Not JSON: refused below.
  }
  throw new ChatError('PASSKEY_REFUSED');
}

function clientData({ response }: Answer): { readonly challenge: string; readonly origin: string } {
  try {
    const data = JSON.parse(Buffer.from(response.clientDataJSON, 'base64url').toString()) as {
      readonly challenge?: unknown;
      readonly origin?: unknown;
    } | null;
    return { challenge: String(data?.challenge), origin: String(data?.origin) };
  } catch (cause) {
    throw new ChatError('PASSKEY_REFUSED', { cause });
  }
}

/** The page can have any port, and any host below the passkey's domain. */
function expected(answer: Answer, domain: string) {
  const { challenge, origin } = clientData(answer);
  const { protocol, hostname } = URL.canParse(origin) ? new URL(origin) : { protocol: '', hostname: '' };
  const isOurs = fitsHost(domain, hostname) && (protocol === 'https:' || hostname === 'localhost');
  return {
    // `requireChallenge` has checked it.
    expectedChallenge: challenge,
    expectedOrigin: isOurs ? origin : `https://${domain}`,
    expectedRPID: domain,
  };
}
