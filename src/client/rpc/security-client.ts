import { SecurityService } from '../../api/holdfast/v1/security_pb.js';
import type * as api from '../../api/holdfast/v1/security_pb.js';
import { SessionService, type CodeSetup } from '../../api/holdfast/v1/session_pb.js';
import { decodeSession } from '../codec/decode.js';
import { pick, pickIfSet } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Session, Time } from '../types.js';
import { ServiceClient } from './service-client.js';

export type { CodeSetup };

export type Passkey = {
  readonly id: string;
  readonly name: string;
  /** Browsers offer the passkey on pages of this domain. */
  readonly domain: string;
  readonly createTime: Time;
  readonly useTime: Time;
  readonly synced: boolean;
};

export type Security = {
  /** When the authenticator app was set up. Missing: there is none. */
  readonly codesTime?: Time;
  readonly passkeys: readonly Passkey[];
  /** Number of recovery codes that are left. */
  readonly recoveryCodes: number;
  /** The service requires a second factor for logins from this time on. Missing: it is optional. */
  readonly requiredTime?: Time;
  /** When an administrator has removed the second factor. Missing: never, or the person has read it. */
  readonly resetTime?: Time;
  /** When this break-glass session ends at the latest. Missing: an ordinary session. */
  readonly breakGlassEndTime?: Time;
  /** The user is named for break-glass access, and has yet to test a passkey. Missing: no. */
  readonly passkeyTestNeeded?: true;
};

/** How the user can prove who they are. */
export type ProofWays = Pick<api.StartProofResponse, 'password' | 'codes' | 'passkey' | 'loginOnly'>;

export type Proof = { readonly password: string } | { readonly code: string } | { readonly passkey: string };

/** Milliseconds for calls that check a password. */
const longDeadline = 15_000;

const rpc = SecurityService.method;

/**
 * The API's methods for second factors. They throw the same errors as the methods of `ChatClient`. After PROOF_NEEDED, the call
 * succeeds once `prove` has. `host`: the host name in the page's address; '' for programs without a page.
 */
export class SecurityClient extends ServiceClient {
  static of(client: ExtensibleClient): SecurityClient {
    return client.extend((failover) => new SecurityClient(failover));
  }

  /** A session that can only manage the on-call setup. The token can't be shown again. Not idempotent. */
  async createOnCallToken(
    name: string,
    options: RequestOptions = {},
  ): Promise<{ readonly token: string; readonly session: Session }> {
    const { token, session } = await this.once(SessionService.method.createOnCallToken, { name }, options);
    return { token, session: decodeSession(requiredField(session)) };
  }

  async get(options: RequestOptions = {}): Promise<Security> {
    const reply = await this.repeat(rpc.getSecurity, {}, options);
    return {
      recoveryCodes: reply.recoveryCodes,
      passkeys: reply.passkeys.map((key) =>
        pick(key, 'id', 'name', 'domain', 'synced', 'createTime', 'useTime'),
      ),
      ...pickIfSet(reply, 'codesTime', 'requiredTime', 'breakGlassEndTime', 'passkeyTestNeeded', 'resetTime'),
    };
  }

  async startProof(host: string, options: RequestOptions = {}): Promise<ProofWays> {
    return this.repeat(rpc.startProof, { pageHost: host }, options);
  }

  async prove(proof: Proof, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.prove, { proof: proofOf(proof) }, { ...options, deadline: longDeadline });
  }

  async startCodes(host: string, options: RequestOptions = {}): Promise<CodeSetup> {
    return requiredField((await this.repeat(rpc.startCodes, { pageHost: host }, options)).setup);
  }

  /** Returns new recovery codes, or none if there are some already. */
  async confirmCodes(
    answer: { readonly setup: string; readonly code: string },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    return (await this.once(rpc.confirmCodes, answer, options)).recoveryCodes;
  }

  async removeCodes(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removeCodes, {}, options);
  }

  /** Voids the earlier ones. */
  async renewRecoveryCodes(options: RequestOptions = {}): Promise<readonly string[]> {
    return (await this.repeat(rpc.renewRecoveryCodes, {}, options)).recoveryCodes;
  }

  /** Options for the browser, as JSON. */
  async startPasskey(host: string, options: RequestOptions = {}): Promise<string> {
    return (await this.repeat(rpc.startPasskey, { pageHost: host }, options)).options;
  }

  /** Returns new recovery codes, or none if there are some already. */
  async addPasskey(
    answer: { readonly passkey: string; readonly name: string },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    return (await this.once(rpc.addPasskey, answer, options)).recoveryCodes;
  }

  async renamePasskey(
    passkey: { readonly id: string; readonly name: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.renamePasskey, passkey, options);
  }

  async removePasskey(id: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removePasskey, { id }, options);
  }

  async forgetDevices(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.forgetDevices, {}, options);
  }

  async dismissReset(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.dismissReset, {}, options);
  }

  /** Options for a login with nothing but a passkey. Works without a login. */
  async startPasskeyLogin(host: string, options: RequestOptions = {}): Promise<string> {
    return (await this.repeat(rpc.startPasskeyLogin, { pageHost: host }, options)).options;
  }
}

function proofOf(proof: Proof) {
  if ('password' in proof) return { case: 'password' as const, value: proof.password };
  if ('code' in proof) return { case: 'code' as const, value: proof.code };
  return { case: 'passkey' as const, value: proof.passkey };
}
